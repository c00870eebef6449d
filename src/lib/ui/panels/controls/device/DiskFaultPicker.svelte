<script lang="ts">
  import { lyingDisk, slowDisk } from '#protocols/shared/contract/disk-fault.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { formatDiskWriteTime } from '#ui/cluster/model/seat-text.ts';
  import { diskForecast } from './disk-forecast.ts';
  import type { DeviceFaultPickerProps } from '../controls-view.ts';

  /** Lets the user make the disk slow, make it lie about fsync, or wipe it, and predicts the effect (DK1). */
  const { view, seat, perform }: DeviceFaultPickerProps = $props();
  const kinds = ['Lying', 'Slow', 'Wiped'] as const;
  const times = [200, 1_000, 5_000];

  const draft = new SheetDraft('disk', () => ({
    kind: 'Lying' as (typeof kinds)[number],
    writeMs: 1_000,
  }));
  const { kind, writeMs } = $derived(draft.fields);
  const disk = $derived(kind === 'Slow' ? slowDisk(writeMs) : lyingDisk);
  const refusal = $derived.by(() => {
    if (kind === 'Wiped') return view.replica?.wipeDisabledBecause ?? null;
    if (kind === 'Slow' || view.header.lies) return null;
    return 'The facilitator does not allow lies, and a lying disk is one.';
  });

  function setDisk() {
    const device = { disk };
    draft.clear();
    perform({ type: 'setDevice', device });
  }

  function wipe() {
    draft.clear();
    perform({ type: 'crash' });
    perform({ type: 'restartWiped' });
  }
</script>

<SegmentedControl
  label="My disk is"
  options={kinds}
  chosen={kinds.indexOf(kind)}
  onChoose={(i) => draft.change({ kind: kinds[i] ?? kind })}
/>
<div class="chosen stack">
  {#if kind === 'Slow'}
    <SegmentedControl
      label="Time for a write"
      options={times.map(formatDiskWriteTime)}
      chosen={times.indexOf(writeMs)}
      onChoose={(i) => draft.change({ writeMs: times[i] ?? writeMs })}
    />
  {/if}
  <p class="small" role="status">
    {#if refusal !== null}
      <Text value={kind === 'Wiped' ? `This disk cannot be wiped. ${refusal}` : refusal} />
    {:else if kind === 'Wiped'}
      <Text
        value="Your replica stops, and loses its log and its key. With the old key, it could vote
        twice."
      />
      <strong>You come back as a newcomer, and watch until the cluster is changed.</strong>
    {:else}
      {const { effect, outcome, isSafe } = $derived(diskForecast(disk, view, seat))}
      <Explained text={effect} />
      <strong class={{ 'tone-unknown': !isSafe }}><Explained text={outcome} /></strong>
    {/if}
  </p>
  {#if refusal === null && kind === 'Wiped'}
    <ConfirmButton
      label="Wipe the disk and come back"
      confirm="Really wipe the disk?"
      onConfirm={wipe}
    />
  {:else if refusal === null}
    <button class="primary" type="button" onclick={setDisk}>
      <Text value={kind === 'Slow' ? 'Make my disk slow' : 'Make my disk lie'} />
    </button>
  {/if}
</div>

<style>
  p {
    line-height: 1.3;
  }

  /* On a phone the picker is anchored at the bottom. One height for all kinds keeps its buttons from moving. */
  @media (--phone) {
    .chosen {
      min-height: 11.5rem;
      align-content: space-between;
    }
  }
</style>
