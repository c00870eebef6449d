<script lang="ts">
  import { roomFamilies, protocolNamed } from '#protocols/registry.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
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
  let sheet = $state<'instruction' | 'protocol' | null>(null);
  const instructionDraft = new SheetDraft(
    'instruction',
    () => ({ instruction: plan.instruction }),
    () => [plan.id, plan.instruction],
  );
  const protocolDraft = new SheetDraft(
    'group-protocol',
    () => ({ protocol: plan.protocol }),
    () => [plan.id, plan.protocol],
  );
  const { instruction } = $derived(instructionDraft.fields);
  const { protocol } = $derived(protocolDraft.fields);

  function instruct(event: SubmitEvent) {
    event.preventDefault();
    void actions.instructGroups(instruction);
    instructionDraft.clear();
    sheet = null;
  }

  function changeProtocol() {
    void actions.setGroupProtocol(protocol);
    protocolDraft.clear();
    sheet = null;
  }
</script>

{#if plan.isGathering}
  <!-- svelte-ignore a11y_autofocus (it follows the sheet's button, which had the focus and is gone) -->
  <button class="primary" type="button" autofocus onclick={() => actions.split(plan)}>
    <Icon name="play" />Start the clusters
  </button>
{:else if plan.experiment}
  <button
    class={{ quiet }}
    type="button"
    title="All groups start again, and people get all controls. Nothing is counted"
    onclick={actions.playFreely}
  >
    <Icon name="sliders" />Free play
  </button>
{:else}
  <button
    class={{ quiet }}
    type="button"
    title="Ends all faults and lies. A broken group starts again, with an empty store"
    onclick={actions.healGroups}
  >
    <Icon name="heal" />Heal all groups
  </button>
{/if}
{#if !plan.experiment}
  <button
    class={{ quiet }}
    type="button"
    aria-haspopup="dialog"
    onclick={() => (sheet = 'instruction')}
  >
    <Icon name="letter" />Instruction…
  </button>
  <button
    class={{ quiet }}
    type="button"
    aria-haspopup="dialog"
    onclick={() => (sheet = 'protocol')}
  >
    <Icon name="epoch" />Protocol…
  </button>
  <button class={{ quiet }} type="button" onclick={() => actions.allowLies(!allowsLies)}>
    <Icon name="mask" /><Text value={allowsLies ? 'Forbid lies' : 'Allow lies'} />
  </button>
{/if}

{#if sheet === 'instruction'}
  <Sheet title="Instruction" onClose={() => (sheet = null)}>
    <form class="stack loose" onsubmit={instruct}>
      <InstructionField
        bind:value={() => instruction, (typed) => instructionDraft.change({ instruction: typed })}
        protocol={plan.protocol}
        {allowsLies}
      />
      <button class="primary" type="submit">
        <Text value={instruction.trim() === '' ? 'Show no instruction' : 'Show on all phones'} />
      </button>
    </form>
  </Sheet>
{:else if sheet === 'protocol'}
  {const { title } = $derived(protocolNamed(protocol))}
  <Sheet title="Protocol of all groups" onClose={() => (sheet = null)}>
    <ProtocolPicker
      families={roomFamilies}
      chosen={protocol}
      onChoose={(name) => protocolDraft.change({ protocol: name })}
    />
    <p>With another protocol, each group keeps its people and loses its keys and values.</p>
    <button class="primary" type="button" onclick={changeProtocol}>
      <Text value={protocol === plan.protocol ? `Keep ${title}` : `Start ${title} in all groups`} />
    </button>
  </Sheet>
{/if}
