<script lang="ts">
  import { tick, untrack } from 'svelte';
  import {
    type Behaviour,
    lieWordCharactersMax,
    type LieWords,
  } from '#protocols/shared/checking/behaviour.ts';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { paletteOf } from '#ui/cluster/model/value-labels.ts';
  import type { LiarView } from '../evidence/forensics.ts';
  import { type LieMenuItem, lyingWith } from './lie-and-bug-menus.ts';
  import { lieWordsBesides, twoWordsProblem, wordRowsMax, wordTellingText } from './two-words.ts';

  /** The sheet of the first lie: who is told which of two words. It is filled in, so one press starts the lie. */
  interface Props {
    readonly lie: LieMenuItem;
    readonly liar: LiarView;
    /** The protocol's word for its leader. */
    readonly leader: string;
    readonly onBehave: (behaviours: readonly Behaviour[]) => void;
    readonly onOtherLies: () => void;
  }
  const { lie, liar, leader, onBehave, onOtherLies }: Props = $props();
  const id = $props.id();
  const both = [0, 1] as const;

  // The words and their receivers do not change by themselves while somebody reads them.
  const first = untrack(() => ({
    typed: lieWordsBesides(liar.presentWords),
    victims: lyingWith(liar, lie).at(-1)?.to ?? [],
  }));
  const draft = new SheetDraft(
    'two-words',
    () => first,
    () => [lie.id, liar.others.map(({ place, name }) => [place, name])],
  );
  const { typed, victims } = $derived(draft.fields);
  let isTyping = $state(false);
  let form: HTMLElement;

  const words: LieWords = $derived([typed[0].trim(), typed[1].trim()]);
  const colourOf = $derived(paletteOf(words.toSorted()));
  const wordIndexOf = ({ place }: { place: number }) => (victims.includes(place) ? 1 : 0);
  const problem = $derived(
    liar.refusedBecause ?? twoWordsProblem(words, liar.others.map(wordIndexOf)),
  );

  function tell(place: number, index: 0 | 1) {
    const others = victims.filter((one) => one !== place);
    draft.change({ victims: index === 1 ? [...others, place].sort((a, b) => a - b) : others });
  }

  function type(index: 0 | 1, word: string) {
    draft.change({ typed: index === 0 ? [word, typed[1]] : [typed[0], word] });
  }

  async function startTyping() {
    isTyping = true;
    await tick();
    form.querySelector('input')?.select();
    form.querySelector('input')?.focus();
  }

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    if (problem !== null) return;
    const behaviours = lyingWith(liar, lie, { victims, accomplices: [], words });
    draft.clear();
    onBehave(behaviours);
  }
</script>

<form bind:this={form} class="stack tight" aria-label="What do you tell whom?" {onsubmit}>
  {#if isTyping}
    <div class="line">
      <span class="who">Your words</span>
      {#each both as index (index)}
        <input
          bind:value={() => typed[index], (word) => type(index, word)}
          aria-label={index === 0 ? 'First word' : 'Second word'}
          maxlength={lieWordCharactersMax}
          autocomplete="off"
          autocapitalize="off"
        />
      {/each}
    </div>
  {/if}
  {#if liar.others.length <= wordRowsMax}
    {#each liar.others as other (other.place)}
      <div class="line" role="radiogroup" aria-labelledby="{id}-{other.place}">
        <span id="{id}-{other.place}" class="who ellipsis"><Text value="Tell {other.name}" /></span>
        {#each both as index (index)}
          <label class="word" style:--colour={colourOf(words[index])}>
            <input
              type="radio"
              name="{id}-{other.place}"
              checked={wordIndexOf(other) === index}
              onchange={() => tell(other.place, index)}
            />
            <span class="ellipsis" translate="no">{words[index] || '…'}</span>
          </label>
        {/each}
      </div>
    {/each}
  {:else}
    {#each both as index (index)}
      {const names = $derived(
        liar.others.flatMap((one) => (wordIndexOf(one) === index ? one.name : [])),
      )}
      <p class="line">
        <span class="who half"><Text value="Tell {formatShortList(names, 3)}" /></span>
        <b class="word told" style:--colour={colourOf(words[index])}>
          <span class="ellipsis" translate="no">{words[index] || '…'}</span>
        </b>
      </p>
    {/each}
  {/if}
  <p class="forecast small soft"><Text value={lie.forecast} /></p>
  <div class="start stack tight">
    <p id="{id}-note" class="small tone-unknown" role="status">
      <Text value={problem ?? wordTellingText(lie.tellsWords ?? 'at once', leader)} />
    </p>
    <div class="row tight">
      <button class="primary" aria-disabled={problem !== null} aria-describedby="{id}-note">
        Start lying
      </button>
      {#if !isTyping}<button type="button" onclick={startTyping}>Own words</button>{/if}
      <button type="button" onclick={onOtherLies}>Other lies</button>
    </div>
  </div>
</form>

<style>
  form {
    grid-template-columns: minmax(0, 1fr);
  }

  .line {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: var(--s1);
    align-items: center;
  }

  .who {
    font-weight: var(--semibold);
  }

  .half {
    grid-column: span 2;
    line-height: 1.2;
  }

  .word {
    display: flex;
    gap: var(--s1);
    align-items: center;
    justify-content: center;
    min-height: 40px;
    padding-inline: var(--s2);
    color: var(--ink-soft);
    font-size: var(--t-m);
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }

  .told,
  .word:has(:checked) {
    color: var(--on-term);
    font-weight: var(--bold);
    background: var(--colour);
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1px var(--ink);
  }

  .word input {
    flex: none;
    accent-color: var(--on-term);
  }

  /* The buttons stay visible while the rows scroll, and cover the padding of the scrolling container. */
  .start {
    position: sticky;
    bottom: calc(-1 * var(--s3));
    margin-bottom: calc(-1 * var(--s3));
    padding-bottom: var(--s3);
    line-height: 1.25;
    background: var(--surface);
  }

  button {
    padding-inline: var(--s2);
  }

  .primary {
    flex: 1;
  }

  /* A phone needs the room for the ring. */
  @media (--phone) {
    .forecast {
      display: none;
    }
  }
</style>
