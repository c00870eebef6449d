<script lang="ts">
  import type { RoomProtocolName } from '#protocols/registry.ts';
  import { ownLieId } from '#protocols/shared/checking/behaviour.ts';
  import { failureInWords } from '#protocols/shared/contract/sandbox.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { FaultBudgetView, LiarView } from './forensics.ts';
  import { loadLieTitles } from './lie-and-bug-menus.ts';
  import LieLog from './LieLog.svelte';
  import { getLieEditorOpener } from './lie-editor-context.ts';

  /** How this tab's replica lies now, and the lies that it has told. */
  interface Props {
    readonly protocol: RoomProtocolName;
    readonly liar: LiarView;
    readonly budget: FaultBudgetView;
    readonly onAdd: () => void;
  }
  const { protocol, liar, budget, onAdd }: Props = $props();
  // A plain value: the props are new with each drawing of the room, and the titles must load only once.
  const name = $derived(protocol);
  const loading = $derived(loadLieTitles(name));
  const isLying = $derived(liar.lying.length > 0);
  const title = $derived.by(() => {
    if (!isLying) return 'Your replica is honest again';
    if (liar.isLoading) return 'Your replica loads its lie…';
    return liar.isDeclared ? 'Your replica lies' : 'Your lie has changed nothing yet';
  });
  const write = getLieEditorOpener();
</script>

<section class="surface stack tight small" class:lying={liar.isDeclared} aria-label="Your lies">
  <div class="row spread">
    <h2><Text value={title} /></h2>
    {#if isLying}<button class="quiet" type="button" onclick={onAdd}>Add a lie</button>{/if}
  </div>
  {#each liar.lying as { what }, i (i)}
    <p>
      {#if what === ownLieId}
        <Text value="Your own lie" />
      {:else}
        {#await loading then titles}<Text value={titles.get(what)} />{:catch}<Text
            value="A lie"
          />{/await}
      {/if}
      <span class="soft" translate="no">({what})</span>
    </p>
  {/each}
  {#if liar.own?.failure}
    <p class="tone-fail" role="alert">
      <Text value="Your own lie has ended." />
      <span translate="no">{failureInWords(liar.own.failure)}</span>
    </p>
  {/if}
  {#if liar.own && write}
    <p>
      <button class="quiet" type="button" onclick={write}>Edit it, and see its messages</button>
    </p>
  {/if}
  {#if liar.receivers.length > 0}
    <ul aria-label="Who got what">
      {#each liar.receivers as { names, got, isVerbatim }, i (i)}
        <li>
          <Text value="To {names}:" />
          <strong class:mono={isVerbatim} translate={isVerbatim ? 'no' : undefined}>
            <Text value={got} />
          </strong>
        </li>
      {/each}
    </ul>
  {/if}
  {#if liar.isDeclared}
    <p class="soft">
      <Text
        value="Everybody sees that you lie ({budget.text}), but not to whom. {budget.warning}"
      />
    </p>
  {/if}
  {#if liar.lies.length > 0}
    <LieLog lies={liar.lies} />
  {:else if isLying}
    <p class="soft">
      It has had no chance to lie yet. Most lies need a command or an input, and some need an
      election.
    </p>
  {/if}
</section>

<style>
  section {
    grid-template-columns: minmax(0, 1fr);
    padding: var(--s1) var(--s3) var(--s2);
  }

  .lying {
    background: var(--fail-wash);
    border-color: transparent;
  }

  h2 {
    padding-block: var(--s1);
    font-size: var(--t-m);
  }

  .lying h2 {
    color: var(--fail);
  }

  ul {
    padding: var(--s1) var(--s2);
    background: var(--surface);
    border-radius: var(--radius);
    overflow-wrap: anywhere;
  }

  button {
    margin-right: calc(-1 * var(--s2));
    padding-inline: var(--s2);
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }

  p button {
    margin-left: calc(-1 * var(--s2));
  }
</style>
