<script lang="ts">
  import type { Instances } from '#protocols/shared/contract/instances.ts';
  import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
  import { startedInstancesOf, botsOnlyInputHint } from '#ui/cluster/model/consensus-instances.ts';
  import MyReplicaDetail from './MyReplicaDetail.svelte';
  import type { ControlsView } from './controls-view.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { isReplicaDown } from '#ui/cluster/model/seat-view.ts';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** A person's part in a protocol without a log: the own input, and what the own replica makes of it. */
  interface Props {
    readonly view: ControlsView;
    readonly instances: Instances;
    readonly operate: (operation: OperatorRequest) => void;
  }
  const { view, instances, operate }: Props = $props();
  const { seats } = $derived(view);
  const room = getRoomProtocol();
  const { terms } = $derived(room.screen);
  const seat = $derived(seats.find((one) => one.mine));
  const open = $derived(seat?.summary?.instances?.open);
  const isAsked = $derived(instances.inputs === 'all' || seat?.index === 0);
  const mayGive = $derived(seat && !isReplicaDown(seat) && open?.wantsInput);
  const last = $derived(
    startedInstancesOf(seat?.summary ?? null).findLast((one) => one.decision !== null),
  );

  const status = $derived.by(() => {
    const hint = botsOnlyInputHint(seats, instances);
    if (!seat) return `You have no seat, so you give no input. ${hint}`;
    if (!open || isReplicaDown(seat)) return 'Your replica does not run.';
    if (!isAsked)
      return `${seats[0]?.name} is the ${terms.roles.leader}. You give no input. ${hint}`;
    const which = `${terms.entry} ${open.instance}`;
    if (open.wantsInput) return `Choose your input for ${which}.`;
    const missing = seats.filter(({ id }) => open.waitsFor.includes(id)).map(({ name }) => name);
    const waits = missing.length === 0 ? '' : ` Not heard yet: ${formatShortList(missing)}.`;
    return `Your replica works on ${which}.${waits}`;
  });
</script>

<p role="status">
  {#if last && last.decision !== null}
    <Text value="Your replica decided" />
    <strong><Text value={instances.values[last.decision]} /></strong>
    <Text value="in {terms.entry} {last.instance}." />
  {/if}
  <Explained text={status} />
</p>
{#if seat && isAsked}
  <div class="values" role="group" aria-label="My input">
    {#each [0, 1] as const as value (value)}
      <button
        type="button"
        class:primary={mayGive}
        aria-disabled={!mayGive}
        onclick={() =>
          mayGive && open && operate({ type: 'propose', instance: open.instance, value })}
      >
        <Text value={instances.values[value]} />
      </button>
    {/each}
  </div>
{/if}
<MyReplicaDetail {view} {operate} />

<style>
  .values {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s2);
    margin: var(--s2) 0;
  }

  button {
    min-height: 52px;
    font-size: var(--t-l);
    text-transform: capitalize;
  }
</style>
