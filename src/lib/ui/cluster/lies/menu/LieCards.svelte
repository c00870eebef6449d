<script lang="ts">
  import { untrack } from 'svelte';
  import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LiarView } from '../evidence/forensics.ts';
  import {
    frontLiesCount,
    type LieMenu,
    type LieMenuItem,
    lyingWith,
  } from './lie-and-bug-menus.ts';
  import LieGroups from './LieGroups.svelte';

  /** Offers three lies, with the first preselected. *More lies* shows the others in groups, with victims and accomplices. */
  interface Props {
    readonly menu: LieMenu;
    readonly liar: LiarView;
    readonly isLeader: boolean;
    /** A warning shown below the cards, whichever lie is selected. It may be empty. */
    readonly note: string;
    readonly onBehave: (behaviours: readonly Behaviour[]) => void;
    /** Opens the editor in which users write their own lie. Absent if this screen has no editor. */
    readonly onWrite: (() => void) | undefined;
  }
  const { menu, liar, isLeader, note, onBehave, onWrite }: Props = $props();
  const group = $props.id();

  // The cards keep their order if the leader changes while somebody reads them.
  const role = { isLeader: untrack(() => isLeader) };
  const lies = $derived(menu({ n: liar.n, f: liar.f, liarCount: liar.otherLiars + 1, ...role }));
  const first = untrack(() => ({
    what: lies[0]?.id ?? '',
    showsAll: false,
    victims: [] as number[],
    accomplices: [] as number[],
  }));
  const draft = new SheetDraft(
    'lie',
    () => first,
    () => [lies.map(({ id }) => id).sort(), liar.others.map(({ place, name }) => [place, name])],
  );
  const { what, showsAll, ...picked } = $derived(draft.fields);
  const shown = $derived(
    lies.filter(({ id }, i) => i < frontLiesCount || (!showsAll && id === what)),
  );
  const parties = [
    ['victims', 'Lie to (mark nobody to let the lie choose)'],
    ['accomplices', 'Lie together with'],
  ] as const;

  function start() {
    const chosen = lies.find(({ id }) => id === what);
    if (!chosen) return;
    const behaviours = lyingWith(liar, chosen, picked);
    draft.clear();
    onBehave(behaviours);
  }

  function mark(party: keyof typeof picked, place: number, isOn: boolean) {
    const others = picked[party].filter((one) => one !== place);
    draft.change({ [party]: isOn ? [...others, place].sort((a, b) => a - b) : others });
  }
</script>

{#snippet card({ id, title, forecast, isProvable }: LieMenuItem, radioName: string)}
  <label class={{ chosen: id === what }}>
    <input
      type="radio"
      name={radioName}
      value={id}
      checked={id === what}
      onchange={() => draft.change({ what: id })}
    />
    <span class="words">
      <strong><Text value={title} /></strong>
      {#if liar.lying.some((lie) => lie.what === id)}<span class="tone-fail">on</span>{/if}
      {#if id === what}
        <span id="{group}-forecast" class="forecast small soft">
          <Text value={forecast} />
          {#if showsAll && isProvable}<Text value="Your signatures may prove this lie." />{/if}
        </span>
      {/if}
    </span>
  </label>
  {#if showsAll && id === what}
    {#each parties as [party, words] (party)}
      <fieldset class="party wrap small">
        <legend><Text value={words} /></legend>
        {#each liar.others as { place, name, lies } (place)}
          <label class="checkable">
            <input
              type="checkbox"
              value={place}
              bind:checked={() => picked[party].includes(place), (isOn) => mark(party, place, isOn)}
            />
            <span>
              <span translate="no">{name}</span><Text value={lies ? ', who lies too' : ''} />
            </span>
          </label>
        {/each}
      </fieldset>
    {/each}
  {/if}
{/snippet}

<div class="picker stack tight">
  <fieldset class="cards" aria-label="The lie">
    {#each shown as lie (lie.id)}{@render card(lie, group)}{/each}
    {#if showsAll && lies.length > frontLiesCount}
      <LieGroups lies={lies.slice(frontLiesCount)} chosen={what} {card} />
    {/if}
  </fieldset>
  {#if onWrite}
    <button class="write quiet compact" type="button" onclick={onWrite}>Write your own lie…</button>
  {/if}
  {#if note !== ''}
    <p class="small tone-unknown"><Text value={note} /></p>
  {/if}
  <div class="start row">
    {#if liar.refusedBecause === null}
      <button class="primary" type="button" aria-describedby="{group}-forecast" onclick={start}>
        Start lying
      </button>
    {:else}
      <p class="small tone-unknown" role="status"><Text value={liar.refusedBecause} /></p>
    {/if}
    <button
      type="button"
      aria-expanded={showsAll}
      onclick={() => draft.change({ showsAll: !showsAll })}
    >
      <Text value={showsAll ? 'Fewer lies' : 'More lies'} />
    </button>
  </div>
</div>

<style>
  .picker {
    grid-template-columns: minmax(0, 1fr);
  }

  /* The buttons stay visible while the list scrolls, and cover the padding of the scrolling container. */
  .start {
    position: sticky;
    bottom: calc(-1 * var(--s3));
    margin-bottom: calc(-1 * var(--s3));
    padding-block: var(--s1) var(--s3);
    background: var(--surface);
  }

  label:has([type='radio']) {
    gap: var(--s2);
    padding: var(--s1) var(--s2);
    line-height: 1.3;
  }

  .write {
    justify-self: start;
    padding-inline: var(--s2);
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }

  .words,
  .start > :first-child {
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
</style>
