<script lang="ts">
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import WhyButton from '#ui/base/kit/glossary/WhyButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { duplicateCommandExplanation } from '#ui/cluster/model/explanations.ts';
  import { notStoredReasonAt, findDuplicateCommand } from './log-rows.ts';

  /** Notes below the logs that explain surprising entries: no-ops, duplicates, and entries that are not on disk. */
  const { seats }: { readonly seats: readonly SeatView[] } = $props();
  const room = getRoomProtocol();
  const twice = $derived(findDuplicateCommand(seats));
  const hasNoop = $derived(
    seats.some(({ summary }) => summary?.log.some(({ kind }) => kind === 'noop')),
  );
  const hasUnstored = $derived(
    seats.some((seat) => notStoredReasonAt(seat, seat.summary?.lastIndex ?? 0) !== null),
  );
</script>

{#if hasUnstored}
  <p class="small tone-unknown">
    “Not on disk” or “lost”: the disk said “stored”, and that was a lie.
  </p>
{/if}
{#if hasNoop || twice}
  <p class="small soft">
    {#if hasNoop}
      <Explained text="The {room.screen.terms.noop} is an entry without a command." />
    {/if}
    {#if twice}
      {const about = $derived(`“${twice}” stands here more than once`)}
      <Text value="{about}." />
      <WhyButton {about} why={duplicateCommandExplanation} />
    {/if}
  </p>
{/if}
