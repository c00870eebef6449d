<script lang="ts">
  import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
  import type { SpaceTimePoint } from '#ui/cluster/model/events/space-time-chart.ts';
  import type { RecordedStepFinder } from './recorded-steps.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { formatLatency } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { timeBarMomentOf } from '#ui/cluster/model/events/event-log.ts';
  import { getMomentShower, getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import FromRecording from './FromRecording.svelte';
  import StateDiff from './StateDiff.svelte';
  import { firstReceivingPointOf } from './keyboard-navigation.ts';
  import { loadRuleText } from './rule-text.ts';
  import { describeStep, type StepTextContext } from './step-text.ts';

  /** The chosen step: what happened, the message that caused it, and the messages that it sent. */
  interface Props {
    readonly point: SpaceTimePoint;
    readonly context: StepTextContext;
    readonly findStep: RecordedStepFinder;
    readonly onChoose: (point: SpaceTimePoint) => void;
    readonly onClose: () => void;
  }
  const { point, context, findStep, onChoose, onClose }: Props = $props();
  const showMoment = getMomentShower();
  const timeTravel = getTimeTravel();
  const room = getRoomProtocol();
  const received = $derived(point.event?.cause.type === 'receive' ? point.event.cause : null);
  const effect = $derived(firstReceivingPointOf(point));
  const sentences = $derived(describeStep(point, context));
  const rules = $derived(new Set(sentences.flatMap(({ rule }) => rule ?? [])));

  let found: ReturnType<RecordedStepFinder> | undefined;
  const find = () => (found ??= findStep(point));

  const meaning = (message: MessageSummary) =>
    room.screen.terms.letters.find((one) => one.messageType === context.filterText(message.name))
      ?.meaning ??
    room.screen.terms.dotLegend.find(
      (dot) => dot.shape === message.shape && dot.heavy === message.heavy,
    )?.meaning ??
    '';
  const about = ({ name, term }: MessageSummary) =>
    context.filterText(term === null ? name : `${name}, ${room.screen.terms.era} ${term}`);
  const outcome = (sentMessage: SpaceTimePoint['sent'][number]) => {
    const { arrived } = sentMessage;
    if (!arrived || arrived.shownAt > timeTravel().shownAt) return 'no receipt is known here';
    return `arrived after ${formatLatency(arrived.at - point.at)}`;
  };
</script>

<aside class="stack loose" aria-label="The chosen step">
  {#each sentences as { text }, i (i)}
    <h3><Text value={text} /></h3>
  {/each}
  {#if received}
    <section>
      <h4 class="small soft">Caused by</h4>
      <p><Text value="{about(received.message)} from {context.nameOf(received.from)}" /></p>
      <p class="small soft"><Text value={meaning(received.message)} /></p>
    </section>
  {/if}
  {#if point.event?.cause.type === 'edit'}
    <section>
      <h4 class="small soft">Caused by</h4>
      <p>A person at the message desk. The replica’s protocol took no part in it.</p>
    </section>
  {/if}
  {#if point.sent.length > 0}
    <section>
      <h4 class="small soft">Sent</h4>
      <ul>
        {#each point.sent as sentMessage, i (i)}
          <li>
            <Text value="{about(sentMessage.message)} to {context.nameOf(sentMessage.to)}:" />
            <span class="soft"><Text value={outcome(sentMessage)} /></span>
          </li>
        {/each}
      </ul>
    </section>
  {/if}
  {#if received || point.sent.length > 0}
    <FromRecording label="Whole messages" {find}>
      {#snippet children(step)}
        {#await import('./StepMessages.svelte') then { default: StepMessages }}
          <StepMessages {step} {context} />
        {:catch}
          <p class="soft" role="status">The view of messages could not be loaded.</p>
        {/await}
      {/snippet}
    </FromRecording>
  {/if}
  {#each rules as rule (rule)}
    {#await loadRuleText(rule) then text}
      <section>
        <h4 class="small soft">The rule that decided</h4>
        <p><Text value="{rule}: {text}" /></p>
      </section>
    {/await}
  {/each}
  {#if point.event}
    <FromRecording label="State before and after" {find}>
      {#snippet children(step)}<StateDiff {step} {context} />{/snippet}
    </FromRecording>
  {/if}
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
      onClose();
      showMoment(timeBarMomentOf(point));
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
