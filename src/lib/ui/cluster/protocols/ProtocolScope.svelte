<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { RoomProtocolName } from '#protocols/registry.ts';
  import { setRoomProtocol } from './protocol-context.ts';

  /** Its children draw a moment of `protocol`. In the past, that may be another one than the room runs now. */
  const { protocol, children }: { protocol: RoomProtocolName; children: Snippet } = $props();
  setRoomProtocol(() => protocol);
</script>

{@render children()}
