<script lang="ts">
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import ContactedHosts from './ContactedHosts.svelte';
  import EntryProblem from './EntryProblem.svelte';
  import NameForm from './NameForm.svelte';

  /** The page on which a guest types a name to join a room. It fits above the keyboard of a phone. */
  interface Props {
    readonly room: string;
    /** The third parties that joining contacts. */
    readonly hosts: readonly string[];
    readonly problem: string;
    /** Whether the check of the device can say more about `problem`. */
    readonly offersCheck: boolean;
    readonly busy: boolean;
    readonly onJoin: (name: string) => void;
  }
  const { room, hosts, problem, offersCheck, busy, onJoin }: Props = $props();
</script>

<Page title="Join {room}" section="rooms">
  {#snippet heading()}
    <div class="stack loose">
      <h1><Text value={room} /></h1>
      <NameForm id="guest" button={busy ? 'Joining…' : 'Join'} {busy} isPage onName={onJoin} />
      {#if problem !== ''}
        <p class="tone-fail" role="alert"><EntryProblem text={problem} {offersCheck} /></p>
      {/if}
      {#if hosts.length > 0}<ContactedHosts {hosts} />{/if}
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
