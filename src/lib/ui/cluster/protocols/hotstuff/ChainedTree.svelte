<script lang="ts">
  import type { CloseUpProps } from '#ui/cluster/protocols/protocol-screen.ts';
  import BlockTree from './BlockTree.svelte';
  import { threeChain } from './pipeline.ts';

  const props: CloseUpProps = $props();
</script>

<BlockTree {...props} variant={threeChain} />
