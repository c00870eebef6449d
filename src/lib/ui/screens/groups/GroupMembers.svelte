<script lang="ts">
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import type { RoomSplitView } from './room-split-view.ts';

  /** The facilitator's controls for one group. The list of members starts collapsed, because the audience may see it. */
  interface Props {
    readonly number: number;
    readonly split: RoomSplitView;
    readonly actions: Pick<FacilitatorActions, 'formGroupAnew' | 'remove'>;
  }
  const { number, split, actions }: Props = $props();
  const people = getPeopleDirectory();
  const id = $props.id();
</script>

<div class="with-button">
  <span {id} class="soft">
    A group that is stuck can start again, with the same people and an empty store.
  </span>
  <ConfirmButton
    label="Form anew"
    confirm="Empty its store?"
    describedBy={id}
    onConfirm={() => actions.formGroupAnew(number)}
  />
</div>
<Disclosure look="boxed" title="Members" summary="remove a person">
  <ul>
    {#each split.groups[number - 1] ?? [] as member (member)}
      <li class="listed">
        <div><bdi id="{id}-{member}" translate="no">{people.nameOf(member)}</bdi></div>
        <ConfirmButton
          label="Remove"
          confirm="Remove from the room?"
          describedBy="{id}-{member}"
          onConfirm={() => actions.remove(member)}
        />
      </li>
    {/each}
  </ul>
</Disclosure>
