<script lang="ts">
  import { untrack } from 'svelte';
  import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LiarView } from './forensics.ts';
  import type { LieMenu } from './lie-and-bug-menus.ts';

  /** A few lies as cards, of which one is chosen from the start. “More” shows all lies, victims and accomplices. */
  interface Props {
    readonly menu: LieMenu;
    readonly liar: LiarView;
    readonly isLeader: boolean;
    readonly onBehave: (behaviours: readonly Behaviour[]) => void;
    /** Opens the editor for an own lie; missing where there is none. */
    readonly onWrite: (() => void) | undefined;
  }
  const { menu, liar, isLeader, onBehave, onWrite }: Props = $props();
  const group = $props.id();

  // The cards keep their order if the leader changes while somebody reads them.
  const role = { isLeader: untrack(() => isLeader) };
  const lies = $derived(menu({ n: liar.n, f: liar.f, liars: liar.otherLiars + 1, ...role }));
  let what = $state(untrack(() => lies[0]?.id ?? ''));
  let showsAll = $state(false);
  const shown = $derived(lies.filter(({ id }, i) => showsAll || i < 3 || id === what));
  /** Places on the roster. */
  const picked = $state({ to: [] as number[], along: [] as number[] });
  const parties = [
    ['to', 'Lie to (mark nobody to let the lie choose)'],
    ['along', 'Lie together with'],
  ] as const;

  function start() {
    const to = picked.to.length > 0 ? [...picked.to] : null;
    const others = liar.lying.filter((other) => other.what !== what);
    onBehave([...others, { what, to, with: [...picked.along], when: null }]);
  }
</script>

<fieldset class="cards" aria-label="The lie">
  {#each shown as { id, title, forecast, isProvable } (id)}
    <label class:chosen={id === what}>
      <input type="radio" name={group} value={id} bind:group={what} />
      <span class="words">
        <strong><Text value={title} /></strong>
        {#if liar.lying.some((lie) => lie.what === id)}<span class="tone-fail">on</span>{/if}
        {#if id === what}
          <span id="{group}-forecast" class="forecast soft">
            <Text value="{forecast} {isProvable ? 'Your signatures may prove this lie.' : ''}" />
          </span>
        {/if}
      </span>
      {#if showsAll}<span class="soft" translate="no">{id}</span>{/if}
    </label>
    {#if showsAll && id === what}
      {#each parties as [party, words] (party)}
        <fieldset class="party wrap small">
          <legend><Text value={words} /></legend>
          {#each liar.others as { place, name, lies } (place)}
            <label class="checkable">
              <input type="checkbox" value={place} bind:group={picked[party]} />
              <span>
                <span translate="no">{name}</span><Text value={lies ? ', who lies too' : ''} />
              </span>
            </label>
          {/each}
        </fieldset>
      {/each}
    {/if}
  {/each}
  {#if onWrite}<button class="write" type="button" onclick={onWrite}>
      Write your own lie…
    </button>{/if}
</fieldset>
<div class="start wrap">
  {#if liar.refusedBecause === null}
    <button class="primary" type="button" aria-describedby="{group}-forecast" onclick={start}>
      Start lying
    </button>
  {:else}
    <p class="small tone-unknown" role="status"><Text value={liar.refusedBecause} /></p>
  {/if}
  <button type="button" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
    <Text value={showsAll ? 'Fewer lies' : 'More lies'} />
  </button>
</div>

<style>
  .cards > label {
    gap: var(--s2);
    padding: var(--s1) var(--s2);
    line-height: 1.3;
  }

  .write {
    justify-content: start;
    padding-inline: var(--s2);
  }

  .words {
    flex: 1;
  }

  strong {
    font-weight: var(--semibold);
  }

  .forecast {
    display: block;
  }

  .party {
    gap: 0 var(--s3);
    padding-inline: var(--s2);
  }

  .party label {
    color: var(--ink);
  }

  /* It stays in sight while the long list scrolls. */
  .start {
    position: sticky;
    bottom: calc(-1 * var(--s3));
    margin-block: calc(-1 * var(--s2)) calc(-1 * var(--s3));
    padding-block: var(--s2) var(--s3);
    background: var(--surface);
    border-radius: 0 0 var(--radius-l) var(--radius-l);
  }

  .start > :first-child {
    flex: 1;
  }
</style>
