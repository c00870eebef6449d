<script lang="ts">
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import BlockTree from './BlockTree.svelte';
  import { twoChainVariant } from './pipeline.ts';

  const props: ProtocolDetailProps = $props();
</script>

<BlockTree {...props} variant={twoChainVariant} />
