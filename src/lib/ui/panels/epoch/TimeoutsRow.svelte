<script lang="ts">
  import {
    clusterTiming,
    localPaceOf,
    type PaceChoice,
    type RoomPace,
  } from '#protocols/shared/contract/timing.ts';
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
    /** The switches that are on. */
    readonly switches: readonly string[];
    readonly chosen: RoomPace;
    readonly onChoose: (profile: RoomPace) => void;
    /** Whether the replicas have real links, which the timeouts can follow. */
    readonly isRoom: boolean;
    /** The profile measured between the devices; `null` if nothing was measured. */
    readonly measured?: PaceChoice | null;
    /** Makes the row read-only, for guests: it shows only the selected profile. */
    readonly fixed?: boolean;
  }
  const {
    protocol,
    seats,
    switches,
    chosen,
    onChoose,
    isRoom,
    measured = null,
    fixed = false,
  }: Props = $props();

  const automatic = {
    name: 'automatic',
    title: timeoutsTitle('automatic'),
    description: 'For phones in a room, and longer while devices or links are slow.',
  } as const;
  const chosenName = $derived(typeof chosen === 'string' ? chosen : 'measured');
  // Once a measured profile is chosen, newer measurements do not replace it, because the room has agreed on it.
  const trip = $derived(chosenName === 'measured' ? chosen : measured);
  const choices = $derived([
    ...(isRoom ? [automatic] : []),
    ...timeoutProfiles,
    ...(trip === null || typeof trip === 'string'
      ? []
      : [
          {
            name: 'measured' as const,
            title: 'Measured',
            description: `Fits these devices. Based on their slowest round trip, ${trip.tripMs} ms, and the time to write to disk.`,
          },
        ]),
  ]);

  function choose(name: typeof chosenName): void {
    onChoose(name === 'measured' ? (trip ?? chosen) : name);
  }
</script>

<Disclosure look="setting" title="Timeouts" summary={timeoutsTitle(chosen)}>
  <RadioCards
    legend="How long replicas wait for each other"
    {choices}
    chosen={chosenName}
    onChoose={choose}
    {fixed}
  >
    {#snippet detail()}
      <span class="soft number">
        {#if chosen === 'automatic'}<Text value="At least:" />{/if}
        <Text
          value={protocolUiOf(protocol).terms.timeoutsText(
            clusterTiming(localPaceOf(chosen), protocolNamed(protocol), seats),
            switches,
          )}
        />
      </span>
    {/snippet}
  </RadioCards>
</Disclosure>
