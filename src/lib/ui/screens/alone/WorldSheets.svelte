<script lang="ts" module>
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { SheetKind } from '#ui/panels/layout/RoomTools.svelte';

  export type WorldSheet =
    | SheetKind
    | 'link'
    | 'epoch'
    | 'compare'
    | 'decided'
    | { readonly seat: ReplicaId };
</script>

<script lang="ts">
  import type { LinearizabilityView } from '#ui/cluster/measure/measured.ts';
  import { countsAt, startLinearizabilityCheck } from './measures.ts';
  import type { World } from './world.svelte.ts';
  import AnswersCheck from '#ui/cluster/measure/AnswersCheck.svelte';
  import MessageCounts from '#ui/cluster/measure/MessageCounts.svelte';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import Legend from '#ui/cluster/stage/legend/Legend.svelte';
  import SeatSheet from '#ui/cluster/stage/SeatSheet.svelte';
  import SpaceTime from '#ui/cluster/diagram/SpaceTime.svelte';
  import Compare from './branches/Compare.svelte';
  import Decided from './branches/Decided.svelte';
  import NewEpoch from './NewEpoch.svelte';
  import ShareRun from './ShareRun.svelte';

  /** The sheet that is open over a simulated cluster. */
  const { world, sheet, onClose }: { world: World; sheet: WorldSheet; onClose: () => void } =
    $props();
  const { timeline, frame, picture, machines } = $derived(world);
  const seat = $derived(typeof sheet === 'object' && machines.find(({ id }) => id === sheet.seat));
  let linearizability = $state.raw<LinearizabilityView>({ state: 'idle' });
</script>

{#if seat}
  <SeatSheet {seat} seats={machines} quorum={picture.header.quorum} {onClose} />
{:else if sheet === 'legend'}
  <Legend {onClose} />
{:else if sheet === 'steps'}
  <Sheet title="Steps and messages" {onClose} full>
    <SpaceTime
      steps={timeline.story.fold.steps}
      view={picture}
      findStep={timeline.findStep}
      {onClose}
    />
  </Sheet>
{:else if sheet === 'measured' || sheet === 'answers'}
  {@const counts = sheet === 'measured' && countsAt(timeline, frame)}
  <Sheet title="Measured in this run" {onClose} wide>
    {#if counts}<MessageCounts {counts} />{/if}
    {#if !timeline.harness.protocol.instances}<AnswersCheck
        {linearizability}
        hasLocalReads={timeline.harness.protocol.reads(timeline.genesis.switches).includes('local')}
        onShow={(moment) => {
          world.lookBack.show(moment);
          onClose();
        }}
        onInquire={(local) =>
          startLinearizabilityCheck(timeline, local, (view) => (linearizability = view))}
      />{/if}
  </Sheet>
{:else if sheet === 'epoch'}
  <Sheet title="Epoch {world.epochs.length + 1}" {onClose}><NewEpoch {world} {onClose} /></Sheet>
{:else if sheet === 'compare'}
  <Sheet title="Two branches" {onClose} full><Compare {world} {onClose} /></Sheet>
{:else if sheet === 'decided'}
  <Sheet title="What decided it?" {onClose}>
    <Decided {world} branch={world.branch.number} {timeline} other={null} {onClose} />
  </Sheet>
{:else if sheet === 'link'}
  <Sheet title="Share" {onClose}><ShareRun {world} /></Sheet>
{/if}
