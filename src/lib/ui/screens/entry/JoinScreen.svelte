<script lang="ts">
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import NameForm from './NameForm.svelte';

  /** The page on which a guest types a name to join a room. It fits above the keyboard of a phone. */
  interface Props {
    readonly room: string;
    readonly problem: string;
    readonly busy: boolean;
    readonly onJoin: (name: string) => void;
  }
  const { room, problem, busy, onJoin }: Props = $props();
</script>

<Page title="Join {room}" section="rooms">
  {#snippet heading()}
    <div class="stack loose">
      <h1><Text value={room} /></h1>
      <NameForm id="guest" button={busy ? 'Joining…' : 'Join'} {busy} isPage onName={onJoin} />
      {#if problem !== ''}<p class="tone-fail" role="alert"><Text value={problem} /></p>{/if}
    </div>
  {/snippet}
</Page>

<style>
  div {
    --touch: 52px;
    grid-template-columns: minmax(0, 1fr);
    max-width: 25rem;
    margin-inline: auto;
    font-size: var(--t-l);
  }

  div :global(:is(label, input)) {
    font-size: inherit;
  }

  h1 {
    font-size: clamp(1.75rem, 1.4rem + 1.5vw, var(--t-2xl));
  }

  @media (--not-phone) {
    div {
      margin-top: 8dvh;
    }
  }
</style>
