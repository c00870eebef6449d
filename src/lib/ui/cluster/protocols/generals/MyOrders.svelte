<script lang="ts">
  import { sendersNeeded } from '#protocols/generals/rules.ts';
  import { settingOf } from '#protocols/generals/setting.ts';
  import { detailOf } from '#protocols/generals/summary.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { OwnReplicaProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import ReceivedOrders from './ReceivedOrders.svelte';

  /** Shows the messages that this lieutenant received about the newest order. The user works out the majority. */
  const { seat, seats, switches }: OwnReplicaProps = $props();
  const { isSigned, m } = $derived(settingOf(switches));
  const all = $derived(detailOf(seat.summary).heard.filter(({ path }) => path !== ''));
  const heard = $derived(
    all
      .filter(({ path }) => isSigned || path.length <= 2)
      .toSorted((a, b) => a.path.localeCompare(b.path)),
  );
  const needed = $derived(sendersNeeded({ self: seat.index, n: seats.length, m }));
  const spoken = $derived(1 + heard.filter(({ order }) => order !== null).length);
  const isWaiting = $derived(
    !isSigned && heard.length > 0 && seat.summary?.instances?.open.phase === 2 && spoken < needed,
  );
</script>

{#if heard.length > 0}
  <ReceivedOrders {heard} {isSigned} names={seats.map(({ name }) => name)} />
{/if}
{#if isWaiting}
  <p class="small">
    <Text
      value="Your clock starts when {needed} generals have spoken, you included. If the commander
      told only you, that never happens: the others cannot tell you from a liar who invents an
      order."
    />
  </p>
{/if}
{#if all.length > heard.length}
  <p class="small soft">
    <Text value="And {all.length - heard.length} reports about these reports." />
  </p>
{/if}
