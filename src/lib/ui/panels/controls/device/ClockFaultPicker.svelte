<script lang="ts">
  import {
    clockOffsetsMs,
    clockRates,
    type ClockSetting,
  } from '#protocols/shared/contract/device-clock.ts';
  import { protocolNamed } from '#protocols/registry.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import { formatClockTime as timeOfDay } from '#ui/base/kit/text/durations.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { formatClockOffset, formatClockRate } from '#ui/cluster/model/seat-text.ts';
  import { clockForecast } from './clock-forecast.ts';
  import type { DeviceFaultPickerProps } from '../controls-view.ts';

  /** Lets the user set the rate and the offset of the device's clock, and predicts the effect (CK1). */
  const { view, perform }: DeviceFaultPickerProps = $props();
  const openedAt = Date.now();

  /** The initial setting is one with a visible effect: an offset for protocols without consensus, otherwise a rate. */
  const first = (): ClockSetting =>
    protocolNamed(view.header.protocol).isUnordered
      ? { rate: 1, offsetMs: 10_000 }
      : { rate: clockRates[0], offsetMs: 0 };
  const draft = new SheetDraft('clock', first, () => view.header.protocol);
  const clock = $derived(draft.fields);
  const { rate, offsetMs } = $derived(clock);
  const { effect, outcome, isSafe } = $derived(
    clockForecast(rate, protocolNamed(view.header.protocol), view.header.switches),
  );
  const shown = $derived.by(() => {
    if (offsetMs === 0) return '';
    const example = `At ${timeOfDay(openedAt)} your clock says ${timeOfDay(openedAt + offsetMs)}`;
    return rate === 1 ? `${example}.` : `${example}; no timer reads that.`;
  });
  const label = $derived.by(() => {
    if (rate !== 1) return `Run my clock at ${formatClockRate(rate)}`;
    return offsetMs === 0 ? 'Keep my clock correct' : `Set my clock ${formatClockOffset(offsetMs)}`;
  });

  function setClock() {
    const device = { clock };
    draft.clear();
    perform({ type: 'setDevice', device });
  }
</script>

<div class="dials small">
  <span class="soft" aria-hidden="true">Speed</span>
  <SegmentedControl
    label="Speed"
    options={clockRates.map(formatClockRate)}
    chosen={clockRates.indexOf(rate)}
    onChoose={(i) => draft.change({ rate: clockRates[i] ?? rate })}
  />
  <span class="soft" aria-hidden="true">Time of day</span>
  <SegmentedControl
    label="Time of day"
    options={clockOffsetsMs.map((ms) =>
      ms === 0 ? 'Correct' : `${ms < 0 ? '−' : '+'}${Math.abs(ms) / 1_000} s`,
    )}
    chosen={clockOffsetsMs.indexOf(offsetMs)}
    onChoose={(i) => draft.change({ offsetMs: clockOffsetsMs[i] ?? offsetMs })}
  />
</div>
<p class="small" role="status">
  <Explained text={`${shown} ${effect}`.trim()} />
  <strong class={{ 'tone-unknown': !isSafe }}><Explained text={outcome} /></strong>
</p>
<button class="primary" type="button" onclick={setClock}>
  <Text value={label} />
</button>

<style>
  .dials {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s1) var(--s2);
    align-items: center;
  }

  /* Reserve four lines for the forecast, so that the buttons do not move when its length changes. */
  p {
    min-height: 4lh;
    line-height: 1.3;
  }
</style>
