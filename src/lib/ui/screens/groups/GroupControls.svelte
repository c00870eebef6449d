<script lang="ts">
  import { roomFamilies, protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import ProtocolPicker from '#ui/panels/epoch/ProtocolPicker.svelte';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import InstructionField from './InstructionField.svelte';
  import type { RoomSplitView } from './room-split-view.ts';

  /** The facilitator's buttons that affect all groups. Both the wall and the remote control show them. */
  interface Props {
    readonly plan: NonNullable<RoomSplitView['plan']>;
    readonly allowsLies: boolean;
    readonly actions: FacilitatorActions;
    readonly quiet?: boolean;
  }
  const { plan, allowsLies, actions, quiet = false }: Props = $props();
  /** The drafts in the instruction sheet and the protocol sheet. Each is `null` while its sheet is closed. */
  let instruction = $state<string | null>(null);
  let protocol = $state<RoomProtocolName | null>(null);

  function instruct(event: SubmitEvent) {
    event.preventDefault();
    void actions.instructGroups(instruction ?? '');
    instruction = null;
  }

  function changeProtocol() {
    if (protocol) void actions.setGroupProtocol(protocol);
    protocol = null;
  }
</script>

{#if plan.isGathering}
  <!-- svelte-ignore a11y_autofocus (it follows the sheet's button, which had the focus and is gone) -->
  <button class="primary" type="button" autofocus onclick={() => actions.split(plan)}>
    <Icon name="play" />Start the clusters
  </button>
{:else if plan.experiment}
  <button
    class:quiet
    type="button"
    title="All groups start again, and people get all controls. Nothing is counted"
    onclick={actions.playFreely}
  >
    <Icon name="sliders" />Free play
  </button>
{:else}
  <button
    class:quiet
    type="button"
    title="Ends all faults and lies. A broken group starts again, with an empty store"
    onclick={actions.healGroups}
  >
    <Icon name="heal" />Heal all groups
  </button>
{/if}
{#if !plan.experiment}
  <button
    class:quiet
    type="button"
    aria-haspopup="dialog"
    onclick={() => (instruction = plan.instruction)}
  >
    <Icon name="letter" />Instruction…
  </button>
  <button
    class:quiet
    type="button"
    aria-haspopup="dialog"
    onclick={() => (protocol = plan.protocol)}
  >
    <Icon name="epoch" />Protocol…
  </button>
  <button class:quiet type="button" onclick={() => actions.allowLies(!allowsLies)}>
    <Icon name="mask" /><Text value={allowsLies ? 'Forbid lies' : 'Allow lies'} />
  </button>
{/if}

{#if instruction !== null}
  <Sheet title="Instruction" onClose={() => (instruction = null)}>
    <form class="stack loose" onsubmit={instruct}>
      <InstructionField bind:value={instruction} protocol={plan.protocol} {allowsLies} />
      <button class="primary" type="submit">
        <Text value={instruction.trim() === '' ? 'Show no instruction' : 'Show on all phones'} />
      </button>
    </form>
  </Sheet>
{:else if protocol !== null}
  {@const { title } = protocolNamed(protocol)}
  <Sheet title="Protocol of all groups" onClose={() => (protocol = null)}>
    <ProtocolPicker
      families={roomFamilies}
      chosen={protocol}
      onChoose={(name) => (protocol = name)}
    />
    <p>With another protocol, each group keeps its people and loses its keys and values.</p>
    <button class="primary" type="button" onclick={changeProtocol}>
      <Text value={protocol === plan.protocol ? `Keep ${title}` : `Start ${title} in all groups`} />
    </button>
  </Sheet>
{/if}
