<script lang="ts">
  import { protocolNamed } from '#protocols/registry.ts';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Items for `ClusterStatus`: everything unusual in the room. A narrow bar cuts off the last ones. */
  const { header }: { readonly header: RoomHeader } = $props();
  /** The enabled switches, except those that are on by default in rooms. The inspector lists all of them. */
  const on = $derived(
    protocolNamed(header.protocol).switches.filter(
      ({ name, isOnInRooms }) =>
        !isOnInRooms && header.switches.includes(name) && !header.autoSwitches.includes(name),
    ),
  );
</script>

{#if header.recorded}
  <li title="Every tab records what its replica does, with all commands">recorded</li>
{/if}
{#if header.bug !== null}
  <li class="tone-fail" title="Every replica makes this mistake on purpose">
    <strong><Text value="Lab: {header.bug}" /></strong>
  </li>
{/if}
{#if header.frozen}
  <li class="tone-ok"><strong>Frozen</strong></li>
{/if}
{#if header.locked && !header.group}<li>Locked</li>{/if}
{#if !header.lies}<li>No lies</li>{/if}
{#each on as { name, title, benefit } (name)}
  <li title={benefit}><Text value={title} /></li>
{/each}
{#if !header.seated}<li>No seat</li>{/if}
