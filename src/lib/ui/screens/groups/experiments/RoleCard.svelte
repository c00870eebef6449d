<script lang="ts">
  import { joinNames } from '#protocols/shared/contract/display/words.ts';
  import { offeredWords } from '#runtime/controls/sample-commands.ts';
  import type { OwnRole } from '#runtime/groups/experiments/role-player.ts';
  import type { Deal, WordPair } from '#runtime/hall/experiment-messages.ts';
  import { valueColour } from '#ui/base/kit/graphics/colours.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The one large button of a person's role. A liar first sees who is told which word, and may change the words. */
  interface Props {
    readonly role: OwnRole;
    readonly deal: Deal;
    /** By seat. */
    readonly names: readonly string[];
    /** Whether the acting replica is a bot of this device. */
    readonly isBot: boolean;
    readonly onWords: (words: WordPair) => void;
    readonly onPress: () => void;
  }
  const { role, deal, names, isBot, onWords, onPress }: Props = $props();
  const { act, seat, words, secondsLeft } = $derived(role);
  const id = $props.id();

  const namesAt = (seats: readonly number[]) => joinNames(seats.map((one) => names[one] ?? ''));
  const receivers = $derived.by(() => {
    const taken = [seat, ...deal.accomplices, ...deal.victims, ...deal.away];
    return [
      namesAt([...names.keys()].filter((one) => !taken.includes(one))),
      namesAt(deal.victims),
    ];
  });
  const heading = $derived.by(() => {
    if (act === 'join the lie') return `You help ${names[deal.actor ?? -1]} to lie.`;
    return isBot ? `${names[seat]} leads, and your device runs it.` : 'You are the leader.';
  });
  const label = $derived(
    { crash: 'Crash the leader', lie: 'Tell the lie', 'join the lie': 'Vote for both words' }[act],
  );

  /** If the other side has the chosen word, the two sides swap. */
  function choose(side: number, word: number) {
    const [own, other] = side === 0 ? words : [words[1], words[0]];
    const kept = other === word ? own : other;
    onWords(side === 0 ? [word, kept] : [kept, word]);
  }

  $effect(() => {
    if (navigator.userActivation?.hasBeenActive) navigator.vibrate?.(60);
  });
</script>

<div class="stack tight">
  <h1 aria-live="polite"><Text value={heading} /></h1>
  {#if act === 'lie'}
    {#each receivers as who, side (side)}
      <div class="line" role="radiogroup" aria-labelledby="{id}-{side}">
        <span id="{id}-{side}" class="who"><Text value="Tell {who}" /></span>
        {#each offeredWords as word, index (word)}
          <label style:--colour={valueColour(word)}>
            <input
              class="unseen"
              type="radio"
              name="{id}-{side}"
              checked={words[side] === index}
              onchange={() => choose(side, index)}
            />
            <span translate="no">{word}</span>
          </label>
        {/each}
      </div>
    {/each}
  {/if}
  <button class="primary" type="button" onclick={onPress}>
    <Icon name={act === 'crash' ? 'crash' : 'mask'} size="1.2em" /><Text value={label} />
  </button>
  <p class="small soft number">
    <Text
      value="{act === 'crash'
        ? 'Your device itself is safe.'
        : ''} In {secondsLeft} s, it happens by itself."
    />
  </p>
</div>

<style>
  h1 {
    font-size: 1.15em;
  }

  .line {
    display: grid;
    grid-template-columns: minmax(0, 1fr) repeat(3, 3.9em);
    gap: var(--s1);
    align-items: center;
    font-size: var(--t-m);
  }

  .who {
    max-height: 2.3em;
    overflow: hidden;
    font-size: var(--t-s);
    font-weight: var(--semibold);
    line-height: 1.15;
  }

  label {
    display: grid;
    place-items: center;
    min-height: var(--touch);
    color: var(--ink-soft);
    font-size: inherit;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    cursor: pointer;
  }

  label:has(:checked) {
    color: var(--on-term);
    font-weight: var(--bold);
    background: var(--colour);
    border: 2px solid var(--ink);
  }

  label:has(:focus-visible) {
    outline: 2px solid var(--ink);
    outline-offset: 2px;
  }

  button {
    min-height: 3.6rem;
    font-size: var(--t-xl);
  }

  p {
    text-align: center;
  }
</style>
