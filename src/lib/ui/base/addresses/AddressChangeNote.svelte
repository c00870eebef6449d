<script lang="ts">
  import { addressChangedText } from '#signaling/rules/lan-address.ts';
  import Note from '#ui/base/kit/Note.svelte';
  import { getSiteAddress } from './site-address-context.ts';

  /** Tells the user at the server's machine that the address in the invitation link has changed. */
  const site = getSiteAddress();
</script>

{#if site()?.hasChanged}
  <Note
    text={addressChangedText}
    label="The invitation has changed"
    icon="qr"
    tone="unknown"
    action={{ label: 'Got it', onPress: () => site()?.acknowledge() }}
  />
{/if}
