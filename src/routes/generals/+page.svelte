<script lang="ts">
  import GeneralsExhibit from '#features/reference/exhibits/generals/GeneralsExhibit.svelte';
</script>

<GeneralsExhibit />
