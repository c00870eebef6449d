<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { RoomProtocolName } from '#protocols/registry.ts';
  import { setRoomProtocol } from './protocol-context.ts';

  /** Sets the protocol for its children. A past moment may use another protocol than the room runs now. */
  const { protocol, children }: { protocol: RoomProtocolName; children: Snippet } = $props();
  setRoomProtocol(() => protocol);
</script>

{@render children()}
