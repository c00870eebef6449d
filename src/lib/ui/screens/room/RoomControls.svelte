<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { RoomView, RoomActions } from './room-view.ts';
  import PairingCodeForm from '#ui/panels/people/PairingCodeForm.svelte';
  import Panel from '#ui/base/kit/Panel.svelte';
  import SpaceTimeDiagram from '#ui/cluster/diagram/SpaceTimeDiagram.svelte';
  import Controls from '#ui/panels/controls/Controls.svelte';
  import SaveRun from '#ui/screens/saved-run/SaveRun.svelte';
  import { facilitatorNames } from '#ui/cluster/status/status-text.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';

  /** The controls in a room: those of this tab's replica, the diagram, and the recording. */
  interface Props {
    readonly view: RoomView;
    readonly actions: RoomActions;
    readonly files: Snippet;
  }
  const { view, actions, files }: Props = $props();
  const timeTravel = getTimeTravel();
  const past = $derived(timeTravel().picture);
</script>

<Controls {view} controls={actions} {past} {files}>
  {#snippet last()}
    {#if view.steps}
      <div data-panel="events">
        <Panel title="Diagram" summary="steps and messages" open={false}>
          <SpaceTimeDiagram steps={view.steps} {view} findStep={actions.findStep} />
        </Panel>
      </div>
    {/if}
    <div data-panel="mine">
      <Panel title="Recording" summary={view.header.recorded ? 'on' : 'off'}>
        <SaveRun
          recorded={view.header.recorded}
          isFacilitator={view.header.facilitator}
          onSave={actions.saveRun}
        />
        {#if view.forensics?.exports}
          <button type="button" onclick={actions.saveTranscript}>Save what was signed</button>
        {/if}
      </Panel>
    </div>
    {#if !view.header.facilitator}
      <div data-panel="mine">
        <Panel
          title="Facilitators"
          summary={facilitatorNames(view.header.facilitation)}
          open={false}
        >
          <PairingCodeForm onCode={actions.askPairing} />
        </Panel>
      </div>
    {/if}
  {/snippet}
</Controls>
