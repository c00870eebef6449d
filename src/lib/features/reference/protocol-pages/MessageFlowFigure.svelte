<script lang="ts">
  import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
  import type { Guide } from '#protocols/shared/contract/display/guide.ts';
  import { seconds } from '#protocols/shared/contract/display/words.ts';
  import { scriptLinkOf } from '#runtime/simulator/scripts/script-link.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import MessageFlowDiagram from '#ui/cluster/diagram/MessageFlowDiagram.svelte';
  import {
    flowFaultsOf,
    recordMessageFlow,
    type FlowFault,
    type FlowParticipant,
  } from './message-flow.ts';
  import {
    describeFlowStep,
    flowFaultTitle,
    flowLanesOf,
    messageCountsIn,
    messageMeaningsIn,
  } from './message-flow-text.ts';

  /** Simulates one decision of the protocol under the selected fault, and draws its messages. */
  const { harness, guide }: { harness: AnyHarness; guide: Guide } = $props();
  const { protocol } = $derived(harness);
  const faults = $derived(flowFaultsOf(protocol));

  let fault = $state<FlowFault>('none');
  const flow = $derived(recordMessageFlow(harness, guide, fault));
  const value = $derived(protocol.instances?.values[1]);
  const lanes = $derived(
    flowLanesOf(flow, protocol).map((lane) => {
      return { ...lane, isClient: lane.party === 'client', isDown: lane.party === flow.crashed };
    }),
  );
  const laneOf = (party: FlowParticipant): number =>
    lanes.findIndex((lane) => lane.party === party);
  const steps = $derived(
    flow.steps.map((step) => ({
      names: messageCountsIn(step).map(({ name, count }) => ({ name, aside: `×${count}` })),
      remark: step.waitedTicks > 0 ? `${seconds(step.waitedTicks)} later` : '',
      description: describeFlowStep(step, flow),
      arrows: step.messages.map(({ from, to }) => {
        return { from: laneOf(from), to: laneOf(to), isLost: to === flow.crashed };
      }),
      checked: step.deciders.map(laneOf),
    })),
  );
</script>

<section class="surface" aria-labelledby="flow">
  <div class="head row wrap">
    <h2 id="flow">
      <Text value="{value ? 'One decision' : 'One command'}, {flow.names.length} replicas" />
    </h2>
    <SegmentedControl
      label="Fault"
      options={faults.map((one) => flowFaultTitle(one, protocol))}
      chosen={faults.indexOf(fault)}
      onChoose={(index) => (fault = faults[index] ?? 'none')}
    />
    <a class="button compact" href={scriptLinkOf(flow.script)}>
      <Icon name="play" size={16} /><span>Play<span class="unseen">&nbsp;this run</span></span>
    </a>
  </div>
  {#key flow}
    <MessageFlowDiagram {lanes} {steps} />
    <dl class="small">
      {#each messageMeaningsIn(flow, protocol, guide) as { name, meaning } (name)}
        <div>
          <dt translate="no">{name}</dt>
          <dd class="soft"><Text value={meaning} /></dd>
        </div>
      {/each}
    </dl>
  {/key}
  <p class="small soft">
    <Text
      value="This page has just simulated the run. Each step takes one message delay.
      {value
        ? `Every input is ${value}. A tick marks the moment at which a replica decides.`
        : 'A tick marks the moment at which a replica executes the command. Heartbeats are left out.'}
      {flow.crashed !== null ? 'Dashed messages are lost, because their receiver is down.' : ''}"
    />
  </p>
</section>

<style>
  .head {
    padding: var(--s2) var(--s2) var(--s2) var(--s4);
    border-bottom: 1px solid var(--line);
  }

  h2 {
    flex: 1 0 auto;
    font-size: var(--t-m);
  }

  dl {
    columns: 2 20rem;
    column-gap: var(--s5);
    padding: var(--s3) var(--s4) var(--s2);
    border-top: 1px solid var(--line);
  }

  dl div {
    padding-bottom: var(--s1);
    break-inside: avoid;
  }

  dt,
  dd {
    display: inline;
  }

  dt {
    margin-right: var(--s1);
    font-weight: var(--semibold);
  }

  p {
    padding: 0 var(--s4) var(--s3);
  }

  @media (--narrow) {
    .head {
      padding-left: var(--s2);
    }

    h2 {
      padding-left: var(--s1);
    }

    .head > :global([role='radiogroup']) {
      flex-basis: 100%;
      flex-wrap: nowrap;
      order: 1;
      line-height: 1.15;
    }

    .head :global([role='radio']) {
      flex: auto;
      padding-inline: 6px;
    }
  }
</style>
