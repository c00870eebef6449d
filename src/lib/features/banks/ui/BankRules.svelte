<script lang="ts">
  import type { BankSwitches } from '#features/banks/program/ledger.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import { formatDuration } from '#ui/base/kit/text/durations.ts';

  /** The controls for both banks' settings: who decides a transfer, commit wait, and clock uncertainty. */
  interface Props {
    switches: BankSwitches;
  }
  let { switches = $bindable() }: Props = $props();

  const epsilonsMs = [100, 1_000, 5_000];
  const { epsilonMs, hasRecord, hasCommitWait } = $derived(switches);
  const set = (change: Partial<BankSwitches>) => (switches = { ...switches, ...change });
</script>

<label class="checkable">
  <input type="checkbox" checked={!hasRecord} onchange={() => set({ hasRecord: !hasRecord })} />
  The teller alone decides
</label>
<label class="checkable">
  <input
    type="checkbox"
    checked={hasCommitWait}
    onchange={() => set({ hasCommitWait: !hasCommitWait })}
  />
  Commit wait
</label>
<div class="row wrap">
  <span class="soft">Clocks promise</span>
  <SegmentedControl
    label="Clocks promise"
    options={epsilonsMs.map((ms) => `± ${formatDuration(ms)}`)}
    chosen={epsilonsMs.indexOf(epsilonMs)}
    onChoose={(i) => set({ epsilonMs: epsilonsMs[i] ?? epsilonMs })}
  />
</div>
