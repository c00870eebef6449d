<script lang="ts">
  import { settingOf } from '#protocols/generals/setting.ts';
  import { detailOf } from '#protocols/generals/summary.ts';
  import type { MineProps } from '../protocol-screen.ts';
  import Hearsay from './Hearsay.svelte';

  /** What this lieutenant heard about the newest order. Nobody counts the majority for the person. */
  const { seat, seats, switches }: MineProps = $props();
  const { isSigned } = $derived(settingOf(switches));
  const all = $derived(detailOf(seat.summary).heard.filter(({ path }) => path !== ''));
  const heard = $derived(
    all
      .filter(({ path }) => isSigned || path.length <= 2)
      .toSorted((a, b) => a.path.localeCompare(b.path)),
  );
</script>

{#if heard.length > 0}<Hearsay {heard} {isSigned} names={seats.map(({ name }) => name)} />{/if}
{#if all.length > heard.length}
  <p class="small soft">And {all.length - heard.length} reports about these reports.</p>
{/if}
