<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { machinesOf } from './picture.ts';
  import type { World } from './world.svelte.ts';
  import { keyAction } from '#ui/base/kit/keys.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { setPeople } from '#ui/cluster/model/people-context.ts';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import HealedNote from '#ui/cluster/measure/HealedNote.svelte';
  import RoomLayout from '#ui/panels/layout/RoomLayout.svelte';
  import RoomStage from '#ui/cluster/stage/RoomStage.svelte';
  import { setLookBack } from '#ui/cluster/time/context.ts';
  import TimeFrame from '#ui/cluster/time/TimeFrame.svelte';
  import ByHand from './by-hand/ByHand.svelte';
  import Captions from './Captions.svelte';
  import WorldBar from './WorldBar.svelte';
  import WorldControls from './WorldControls.svelte';
  import WorldSheets, { type WorldSheet } from './WorldSheets.svelte';

  /** A simulated cluster: the stage and the controls of a room, and time in the hands of one person. */
  const { world, onClose }: { world: World; onClose: () => void } = $props();
  const protocol = $derived(world.timeline.genesis.protocol);
  setRoomProtocol(() => protocol);
  // The person always has a seat here.
  setPeople(() => ({ nameOf: (id) => world.cast.name(id), isSelf: () => false }));
  setLookBack(() => world.lookBack);

  let layout: RoomLayout;
  let sheet = $state<WorldSheet | null>(null);
  const onOpen = (seat: ReplicaId) => (sheet = { seat });

  function onSheet(next: WorldSheet) {
    world.lookBack.show(world.lookBack.position);
    sheet = next;
  }

  function onkeydown(event: KeyboardEvent) {
    const action = keyAction(event, event.target);
    if (action === null || action === 'people' || sheet !== null) return;
    event.preventDefault();
    if (action === 'command') layout.focusCommand();
    else if (action === 'freeze') world.lookBack.toggle();
    else onSheet(action);
  }
</script>

<svelte:window {onkeydown} />

<RoomLayout
  bind:this={layout}
  time="simulated"
  isByHand={world.isByHand}
  without={world.isByHand ? ['log', 'state'] : []}
>
  {#snippet bar()}
    <WorldBar {world} {onSheet} {onClose} />
  {/snippet}
  {#snippet notes()}
    <HealedNote seats={machinesOf(world.frame, world.cast)} onCheck={() => onSheet('answers')} />
  {/snippet}
  <TimeFrame header={null}>
    {#snippet status()}
      <strong><Text value="Event {world.event}" /></strong>
      <span class="soft">
        <Text
          value={world.frame.isFrozen
            ? 'by hand'
            : `at ${(world.lookBack.position / 1_000).toFixed(3)} s`}
        />
      </span>
    {/snippet}
    <Captions {world} onWhy={() => onSheet('decided')} />
    {#if world.isByHand}
      <ByHand {world} {onOpen} />
    {:else}
      <RoomStage view={world.picture} past={world.picture} events={world.events} {onOpen} />
    {/if}
  </TimeFrame>
  <WorldControls {world} {onSheet} />
</RoomLayout>

{#if sheet}<WorldSheets {world} {sheet} onClose={() => (sheet = null)} />{/if}
