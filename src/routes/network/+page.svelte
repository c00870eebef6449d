<script lang="ts">
  import NetworkGame from '#lib/components/game/NetworkGame.svelte';
</script>

<NetworkGame />
