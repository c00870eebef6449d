<script lang="ts">
  import type { ReplicaControls } from '#runtime/controls/actions.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ControlsView } from '#ui/panels/controls/controls-view.ts';
  import LeaderActions from '#ui/panels/controls/LeaderActions.svelte';
  import InspectorSection from './InspectorSection.svelte';

  /** The inspector sections with the leader's actions, and with the result of the user's last request. */
  interface Props {
    readonly view: ControlsView;
    readonly controls: ReplicaControls;
  }
  const { view, controls }: Props = $props();
</script>

{#if view.requestStatus !== ''}
  <InspectorSection title="You asked">
    <p class="small" role="status"><Text value={view.requestStatus} /></p>
  </InspectorSection>
{/if}
{#if view.leadership !== null}
  <InspectorSection title="You lead" summary={pluralize(view.header.voters, 'replica')}>
    <div class="stack">
      <LeaderActions
        members={view.leadership}
        onAct={(operation) => controls.perform({ type: 'operate', operation })}
      />
    </div>
  </InspectorSection>
{/if}
