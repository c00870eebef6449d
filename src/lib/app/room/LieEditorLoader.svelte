<script lang="ts">
  import { isBuiltIn } from '#protocols/registry.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import { behaveAtDock, type RoomActions, type RoomView } from '#ui/screens/room/room-view.ts';

  /** Loads the editor for a lie of the replica that has the dock. */
  interface Props {
    readonly view: RoomView;
    readonly actions: Pick<RoomActions, 'perform' | 'performAt'>;
    readonly onClose: () => void;
  }
  const { view, actions, onClose }: Props = $props();
  const { epoch, protocol, switches } = $derived(view.header);
  const liar = $derived((view.docked?.view ?? view).forensics?.liar);
</script>

{#await import('#features/own-code/ui/own-lie/LieSheet.svelte')}
  <Sheet title="Write your own lie" {onClose}><p role="status">Loading the editor…</p></Sheet>
{:then { default: LieSheet }}
  {#key epoch}
    {#if liar && isBuiltIn(protocol)}
      <LieSheet
        {protocol}
        {switches}
        {liar}
        onBehave={(behaviours) => behaveAtDock(view, actions, behaviours)}
        {onClose}
      />
    {:else}
      <Sheet title="Write your own lie" {onClose}>
        <p>In this cluster, you have no replica that can lie. Your text is saved.</p>
      </Sheet>
    {/if}
  {/key}
{:catch}
  <Sheet title="Write your own lie" {onClose}>
    <p role="alert">The editor could not be loaded. Check your network, and reload the page.</p>
  </Sheet>
{/await}
