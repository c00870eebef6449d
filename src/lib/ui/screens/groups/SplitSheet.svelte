<script lang="ts">
  import { roomFamilies } from '#protocols/registry.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import ProtocolPicker from '#ui/panels/epoch/ProtocolPicker.svelte';
  import type { GroupActions } from '#ui/panels/facilitator/group-actions.ts';
  import InstructionField from './InstructionField.svelte';
  import type { RoomSplitView } from './room-split-view.ts';
  import { describeGroupSizes } from './split-text.ts';

  /**
   * The sheet *Split into groups*. All fields have defaults and the button has the focus, so one more press splits the
   * room.
   */
  interface Props {
    readonly header: RoomHeader;
    readonly split: RoomSplitView;
    readonly onGather: GroupActions['gather'];
    readonly onClose: () => void;
  }
  const { header, split, onGather, onClose }: Props = $props();
  const draft = new SheetDraft(
    'split',
    () => ({ protocol: header.protocol, instruction: '' }),
    () => header.code,
  );
  const { protocol, instruction } = $derived(draft.fields);

  const preview = $derived(
    split.hadGroups
      ? 'People keep the groups that they had. They can change them.'
      : describeGroupSizes(split.people, protocol),
  );

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    void onGather({ protocol, instruction });
    draft.clear();
    onClose();
  }
</script>

<Sheet title="Split into groups" {onClose}>
  <form class="stack loose" {onsubmit}>
    <p class="soft">
      Neighbours form groups on their phones. Then you start the clusters, and the rest are drawn at
      random. This room waits until you bring everybody back.
    </p>
    <ProtocolPicker
      families={roomFamilies}
      chosen={protocol}
      onChoose={(name) => draft.change({ protocol: name })}
    />
    <InstructionField
      bind:value={() => instruction, (typed) => draft.change({ instruction: typed })}
      {protocol}
      allowsLies={header.lies}
    />
    <div class="go stack">
      <p class={['number', { 'tone-unknown': split.disabledBecause }]} role="status">
        <Text value={split.disabledBecause ?? preview} />
      </p>
      <!-- svelte-ignore a11y_autofocus (a dialog takes the focus in any case) -->
      <button class="primary" type="submit" autofocus disabled={split.disabledBecause !== null}>
        Form the groups
      </button>
    </div>
  </form>
</Sheet>

<style>
  form {
    grid-template-columns: minmax(0, 1fr);
    margin-bottom: calc(-1 * var(--s3));
  }

  .go {
    position: sticky;
    bottom: 0;
    padding-block: var(--s3);
    background: var(--surface);
    border-top: 1px solid var(--line);
  }

  button {
    min-height: 52px;
  }
</style>
