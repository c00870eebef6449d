<script lang="ts">
  import type { CloseUpProps } from '#ui/cluster/protocols/protocol-screen.ts';
  import BlockTree from './BlockTree.svelte';
  import { fourPhases } from './pipeline.ts';

  const props: CloseUpProps = $props();
</script>

<BlockTree {...props} variant={fourPhases} />
