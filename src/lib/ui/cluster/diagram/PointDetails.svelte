<script lang="ts">
  import type { MessageSummary } from '#protocols/shared/contract/summary.ts';
  import type { ChartPoint } from '#ui/cluster/model/story/chart.ts';
  import type { FindStep } from './recorded-steps.ts';
  import { roomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { latency } from '#ui/base/kit/words/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getLookBack } from '#ui/cluster/time/context.ts';
  import BeforeAfter from './BeforeAfter.svelte';
  import { effectOf } from './moves.ts';
  import { ruleText } from './rule-text.ts';
  import { sentencesOf, type SentenceContext } from './words.ts';

  /** The chosen step: what happened, the message that caused it, and the messages that it sent. */
  interface Props {
    readonly point: ChartPoint;
    readonly scene: SentenceContext;
    readonly findStep: FindStep;
    readonly onChoose: (point: ChartPoint) => void;
    readonly onClose: () => void;
  }
  const { point, scene, findStep, onChoose, onClose }: Props = $props();
  const lookBack = getLookBack();
  const room = roomProtocol();
  const received = $derived(point.event?.cause.type === 'receive' ? point.event.cause : null);
  const effect = $derived(effectOf(point));
  const sentences = $derived(sentencesOf(point, scene));
  const rules = $derived(new Set(sentences.flatMap(({ rule }) => rule ?? [])));

  const meaning = (message: MessageSummary) =>
    room.screen.terms.letters.find((one) => one.message === scene.shown(message.name))?.means ??
    room.screen.terms.dots.find((dot) => dot.shape === message.shape && dot.heavy === message.heavy)
      ?.means ??
    '';
  const about = ({ name, term }: MessageSummary) =>
    scene.shown(term === null ? name : `${name}, ${room.screen.terms.era} ${term}`);
  const outcome = (sending: ChartPoint['sent'][number]) => {
    if (!sending.arrived) return 'no receipt is known here';
    return `arrived after ${latency(sending.arrived.at - point.at)}`;
  };
</script>

<aside class="stack loose" aria-label="The chosen step">
  {#each sentences as { text }, i (i)}<h3><Text value={text} /></h3>{/each}
  {#if received}
    <section>
      <h4 class="small soft">Caused by</h4>
      <p><Text value="{about(received.message)} from {scene.nameOf(received.from)}" /></p>
      <p class="small soft"><Text value={meaning(received.message)} /></p>
    </section>
  {/if}
  {#if point.sent.length > 0}
    <section>
      <h4 class="small soft">Sent</h4>
      <ul>
        {#each point.sent as sending, i (i)}
          <li>
            <Text value="{about(sending.message)} to {scene.nameOf(sending.to)}:" />
            <span class="soft"><Text value={outcome(sending)} /></span>
          </li>
        {/each}
      </ul>
    </section>
  {/if}
  {#each rules as rule (rule)}
    {#await ruleText(rule) then text}
      <section>
        <h4 class="small soft">The rule that decided</h4>
        <p><Text value="{rule}: {text}" /></p>
      </section>
    {/await}
  {/each}
  {#if point.event}<BeforeAfter {point} {scene} {findStep} />{/if}
  <div class="go">
    <button
      type="button"
      disabled={!point.cause}
      onclick={() => point.cause && onChoose(point.cause)}
    >
      Its cause
    </button>
    <button type="button" disabled={!effect} onclick={() => effect && onChoose(effect)}>
      Its effect
    </button>
  </div>
  <button
    type="button"
    onclick={() => {
      lookBack().show(point.at);
      onClose();
    }}
  >
    See the room at this moment
  </button>
  <p class="small soft">
    Strong lines above it: possible causes. Blue: possible effects. Pale: no known influence. This
    follows from the messages alone, not from clocks.
  </p>
</aside>

<style>
  aside {
    align-content: start;
    min-height: 0;
    overflow: auto;
  }

  h3 {
    font-size: var(--t-l);
  }

  h4 {
    margin: 0 0 var(--s1);
  }

  li {
    padding: 2px 0;
  }

  .go {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s2);
  }
</style>
