<script lang="ts" module>
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { SheetKind } from '#ui/panels/layout/RoomTools.svelte';

  export type OpenSheet =
    | { readonly kind: SheetKind }
    | { readonly kind: 'seat'; readonly seat: ReplicaId };
</script>

<script lang="ts">
  import LinearizabilityPanel from '#ui/cluster/measure/LinearizabilityPanel.svelte';
  import Invite from '#ui/screens/lobby/Invite.svelte';
  import Legend from '#ui/cluster/stage/legend/Legend.svelte';
  import MessageCounts from '#ui/cluster/measure/MessageCounts.svelte';
  import type { RoomView, RoomActions } from './room-view.ts';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import SeatSheet from '#ui/cluster/stage/SeatSheet.svelte';
  import SpaceTimeDiagram from '#ui/cluster/diagram/SpaceTimeDiagram.svelte';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import TabHealthSheet from '#ui/cluster/measure/TabHealthSheet.svelte';

  /** The sheet that is open over the room, if any. */
  interface Props {
    readonly sheet: OpenSheet | null;
    readonly view: RoomView;
    /** As the stage shows them, now or in the past. */
    readonly seats: readonly SeatView[];
    readonly actions: Pick<RoomActions, 'startLinearizabilityCheck' | 'findStep'>;
    readonly onClose: () => void;
  }
  const { sheet, view, seats, actions, onClose }: Props = $props();
  const seat = $derived(
    sheet?.kind === 'seat' ? seats.find((one) => one.id === sheet.seat) : undefined,
  );
  const room = getRoomProtocol();
  const timeTravel = getTimeTravel();

  function show(moment: number) {
    timeTravel().show(moment);
    onClose();
  }
</script>

{#if sheet?.kind === 'invite'}
  <Sheet title="Invite" {onClose}>
    <Invite code={view.header.code} url={view.header.inviteUrl} tabUrl={view.header.tabUrl} />
  </Sheet>
{:else if sheet?.kind === 'legend'}
  <Legend {onClose} />
{:else if sheet?.kind === 'measured' || sheet?.kind === 'answers'}
  <Sheet title="Measured in this room" {onClose} wide>
    {#if view.counts && sheet.kind === 'measured'}<MessageCounts counts={view.counts} />{/if}
    {#if !room.screen.instances}<LinearizabilityPanel
        linearizability={view.linearizability}
        hasLocalReads={view.header.ways.includes('local')}
        onCheck={actions.startLinearizabilityCheck}
        onShow={show}
      />{/if}
  </Sheet>
{:else if sheet?.kind === 'steps' && view.steps}
  <Sheet title="Steps and messages" {onClose} full>
    <SpaceTimeDiagram steps={view.steps} {view} findStep={actions.findStep} {onClose} />
  </Sheet>
{:else if sheet?.kind === 'vitals'}
  <TabHealthSheet
    vitals={view.vitals}
    seats={view.seats}
    signaling={view.header.signaling}
    {onClose}
  />
{:else if seat}
  <SeatSheet {seat} {seats} quorum={view.header.quorum} {onClose} />
{/if}
