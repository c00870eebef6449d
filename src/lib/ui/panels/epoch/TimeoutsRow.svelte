<script lang="ts">
  import { clusterTiming, type PaceChoice } from '#protocols/shared/contract/timing.ts';
  import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
  import RadioCards from '#ui/base/kit/controls/RadioCards.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { timeoutProfiles, timeoutsTitle } from './epoch-text.ts';

  /** Chooses the timing profile of a cluster. Each choice says what it is good for. */
  interface Props {
    readonly protocol: RoomProtocolName;
    readonly seats: number;
    readonly chosen: PaceChoice;
    readonly onChoose: (profile: PaceChoice) => void;
    /** The profile measured between the devices; `null` if nothing was measured. */
    readonly measured?: PaceChoice | null;
    /** Makes the row read-only, for guests: it shows only the selected profile. */
    readonly fixed?: boolean;
  }
  const { protocol, seats, chosen, onChoose, measured = null, fixed = false }: Props = $props();

  // Once a measured profile is chosen, newer measurements do not replace it, because the room has agreed on it.
  const trip = $derived(typeof chosen === 'string' ? measured : chosen);
  const choices = $derived(
    trip === null || typeof trip === 'string'
      ? timeoutProfiles
      : [
          ...timeoutProfiles,
          {
            name: 'measured' as const,
            title: 'Measured',
            description: `Fits these devices. Based on their slowest round trip, ${trip.tripMs} ms, and the time to write to disk.`,
          },
        ],
  );
</script>

<Disclosure look="setting" title="Timeouts" summary={timeoutsTitle(chosen)}>
  <RadioCards
    legend="How long replicas wait for each other"
    {choices}
    chosen={typeof chosen === 'string' ? chosen : 'measured'}
    onChoose={(name) => onChoose(name === 'measured' ? (trip ?? chosen) : name)}
    {fixed}
  >
    {#snippet detail()}
      <span class="soft number">
        <Text
          value={protocolUiOf(protocol).terms.timeoutsText(
            clusterTiming(chosen, protocolNamed(protocol), seats),
          )}
        />
      </span>
    {/snippet}
  </RadioCards>
</Disclosure>
