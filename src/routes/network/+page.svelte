<script lang="ts">
  import NetworkGame from '#features/reference/exhibits/network-game/NetworkGame.svelte';
</script>

<NetworkGame />
