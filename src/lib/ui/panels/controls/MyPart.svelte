<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
  import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
  import type { ReplicaControls } from '#runtime/controls/actions.ts';
  import type { PopoverFocus } from '#ui/base/kit/overlays/popover.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { isReplicaDown } from '#runtime/cluster/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { ControlsView } from './controls-view.ts';
  import DockCard from './DockCard.svelte';
  import { closedLine } from './dock-line.ts';
  import DockLineText from './DockLineText.svelte';
  import DockPopover from './DockPopover.svelte';
  import { givesInputs, inputLineOf } from './input-line.ts';
  import MyReplicaDetail from './MyReplicaDetail.svelte';

  /** The card *My part*, for protocols without a log: the user's input, and the state of the user's replica. */
  interface Props {
    readonly view: ControlsView;
    readonly instances: InstanceSpec;
    readonly controls: ReplicaControls;
    /** Whether the controls are disabled because the user is viewing the past. */
    readonly isClosed: boolean;
    readonly inputHint: string;
    readonly keepWriting: Snippet;
  }
  const { view, instances, controls, isClosed, inputHint, keepWriting }: Props = $props();
  const room = getRoomProtocol();
  const seat = $derived(view.seats.find(({ mine }) => mine));
  const open = $derived(seat?.summary?.instances?.open);
  const mayGive = $derived(
    seat !== undefined && givesInputs(seat, instances) && !isReplicaDown(seat) && open?.wantsInput,
  );
  const line = $derived.by(() => {
    if (isClosed) return closedLine;
    const own = inputLineOf(view.seats, instances, room.screen.terms);
    return mayGive ? { ...own, after: `${own.after} ${inputHint}` } : own;
  });
  const detailTitle = $derived(open?.wantsToss ? 'My coin' : 'What I know');
  const operate = (operation: OperatorRequest) => controls.perform({ type: 'operate', operation });

  let opener: HTMLElement | undefined = $state();
  let isDetailOpen = $state(false);

  function close(focus: PopoverFocus) {
    if (focus === 'inside') opener?.focus();
    isDetailOpen = false;
  }
</script>

<DockCard title="My part" {line} isAnnounced>
  {#if seat && givesInputs(seat, instances)}
    <div class={['values', { idle: !mayGive }]} role="group" aria-label="My input">
      {#each [0, 1] as const as value (value)}
        <button
          type="button"
          class={{ primary: mayGive }}
          disabled={isClosed}
          aria-disabled={!mayGive}
          onclick={() =>
            mayGive && open && operate({ type: 'propose', instance: open.instance, value })
          }
        >
          <Text value={instances.values[value]} />
        </button>
      {/each}
    </div>
  {/if}
  {#if seat && room.screen.mine}
    <button
      bind:this={opener}
      class={['detail', { idle: mayGive, primary: open?.wantsToss }]}
      type="button"
      disabled={isClosed}
      aria-expanded={isDetailOpen}
      onclick={() => (isDetailOpen = !isDetailOpen)}
    >
      <Icon name="up" size={18} /><Text value={detailTitle} />
    </button>
  {/if}
  {@render keepWriting()}
</DockCard>
{#if isDetailOpen && !isClosed}
  <DockPopover title={detailTitle} isOpen side="right" takesFocus onClose={close}>
    <div><MyReplicaDetail {view} {operate} /></div>
    <DockLineText {line} />
  </DockPopover>
{/if}

<style>
  .values {
    display: flex;
    flex: 2 1 0;
    gap: inherit;
  }

  button {
    flex: 1 1 0;
    min-height: 0;
    padding-inline: var(--s2);
    white-space: nowrap;
  }

  .values button {
    text-transform: capitalize;
  }

  /* A phone shows either the input buttons or the details button, whichever is useful now. */
  @media (--phone) {
    .values.idle:has(+ .detail),
    .detail.idle {
      display: none;
    }
  }
</style>
