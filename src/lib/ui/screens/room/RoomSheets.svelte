<script lang="ts" module>
  export type RoomSheet = 'invite' | 'legend' | 'picture' | 'epoch' | 'recording' | 'facilitators';
</script>

<script lang="ts">
  import { parseRoomCode } from '#signaling/rules/messages.ts';
  import AddressChangeNote from '#ui/base/addresses/AddressChangeNote.svelte';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Legend from '#ui/cluster/stage/legend/Legend.svelte';
  import SignalingNote from '#ui/cluster/status/SignalingNote.svelte';
  import { facilitatorNames } from '#ui/cluster/status/status-text.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import EpochSheet from '#ui/panels/epoch/EpochSheet.svelte';
  import type { InspectorTab } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import PictureLoader from '#ui/panels/picture/PictureLoader.svelte';
  import PairingCodeForm from '#ui/panels/people/PairingCodeForm.svelte';
  import Invite from '#ui/screens/lobby/Invite.svelte';
  import SaveRun from '#ui/screens/saved-run/SaveRun.svelte';
  import AddPhoneSheet from './guests/AddPhoneSheet.svelte';
  import { addsPhones } from './guests/guest-view.ts';
  import { shownMomentOf, type RoomView, type RoomActions } from './room-view.ts';

  /** The sheet that is open over the room, if any. */
  interface Props {
    readonly sheet: RoomSheet | null;
    readonly view: RoomView;
    readonly actions: RoomActions;
    /** The inspector's open tab, if any. */
    readonly tab?: InspectorTab | undefined;
    readonly onClose: () => void;
  }
  const { sheet, view, actions, tab, onClose }: Props = $props();
  const { header, members, seats } = $derived(view);
  const timeTravel = getTimeTravel();
  /** In a group, the invitation uses the code of the main room. */
  const code = $derived(parseRoomCode(header.tabUrl) ?? header.code);
</script>

{#if sheet === 'invite' && addsPhones(header)}
  <AddPhoneSheet {view} {actions} {onClose} />
{:else if sheet === 'invite'}
  <Sheet title="Invite" {onClose}>
    {#if header.signaling.text !== ''}
      <p><SignalingNote signaling={header.signaling} /></p>
    {/if}
    <Invite {code} url={header.inviteUrl} tabUrl={header.tabUrl} />
    <AddressChangeNote />
  </Sheet>
{:else if sheet === 'legend'}
  <Legend {onClose} />
{:else if sheet === 'picture'}
  <PictureLoader moment={shownMomentOf(view, timeTravel())} {tab} {onClose} />
{:else if sheet === 'epoch' && header.facilitator}
  <EpochSheet
    {header}
    {members}
    {seats}
    {onClose}
    onPlan={(plan) => {
      onClose();
      void actions.changeCluster(plan);
    }}
  />
{:else if sheet === 'recording'}
  <Sheet title="Recording" {onClose}>
    <SaveRun
      recorded={header.recorded}
      isRunKept={header.isRunKept}
      isFacilitator={header.facilitator}
      onSave={actions.saveRun}
    />
    {#if view.forensics?.exports}
      <button type="button" onclick={() => actions.saveTranscript() || onClose()}>
        Save what was signed
      </button>
    {/if}
    {#if header.facilitator}
      <div class="with-button">
        <span class="small soft">
          <Text
            value={
              header.recorded
                ? 'If you stop, the tabs keep the run until you delete it.'
                : 'Each replica is recorded from its next start.'
            }
          />
        </span>
        <button type="button" onclick={() => actions.record(!header.recorded)}>
          <Text value={header.recorded ? 'Stop recording' : 'Record again'} />
        </button>
      </div>
      {#if header.isRunKept && !header.recorded}
        <div class="with-button">
          <span class="small soft">All tabs delete what they have recorded. Saved files stay.</span>
          <ConfirmButton
            label="Delete the run"
            confirm="Delete it in all tabs?"
            onConfirm={actions.deleteRun}
          />
        </div>
      {/if}
    {/if}
  </Sheet>
{:else if sheet === 'facilitators'}
  <Sheet title="Facilitators" {onClose}>
    <p><Text value={facilitatorNames(header.facilitation)} /></p>
    <PairingCodeForm
      onCode={(code) => {
        onClose();
        actions.askPairing(code);
      }}
    />
  </Sheet>
{/if}
