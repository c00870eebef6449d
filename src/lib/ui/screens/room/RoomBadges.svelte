<script lang="ts">
  import { protocolNamed } from '#protocols/registry.ts';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Badges for everything unusual in the room: frozen, locked, a lab, options that are on. */
  interface Props {
    readonly header: RoomHeader;
  }
  const { header }: Props = $props();
  const on = $derived(
    protocolNamed(header.protocol).switches.filter(({ name }) => header.switches.includes(name)),
  );
</script>

{#if header.group}
  <span class="badge">
    <Icon name="groups" size={14} /><Text value="Group {header.group.number}" />
  </span>
{/if}
{#if header.frozen}<span class="badge frozen"><Icon name="snow" size={14} />Frozen</span>{/if}
{#if header.recorded}
  <span class="badge" title="Every tab records what its replica does, with all commands">
    <Icon name="record" size={14} />Recorded
  </span>
{/if}
{#if header.locked}<span class="badge"><Icon name="lock" size={14} />Locked</span>{/if}
{#if !header.lies}<span class="badge"><Icon name="mask" size={14} />No lies</span>{/if}
{#if header.bug !== null}
  <span class="badge lab" title="Every replica of this epoch makes this mistake on purpose">
    <Text value="Lab: {header.bug}" />
  </span>
{/if}
{#each on as { name, title, gives } (name)}
  <span class="badge" title={gives}><Text value={title} /></span>
{/each}
{#if !header.seated}<span class="badge"><Icon name="screen" size={14} />No seat</span>{/if}

<style>
  .badge {
    display: inline-flex;
    align-items: center;
    gap: 3px;
    padding: 0 6px;
    color: var(--ink);
    font-weight: var(--semibold);
    background: var(--sunken);
    border-radius: 4px;
  }

  .lab {
    color: var(--surface);
    background: var(--fail);
  }

  .frozen {
    color: var(--surface);
    background: var(--ok);
  }
</style>
