<script lang="ts">
  import LessonLoader from '#features/workshop/ui/lessons/alone/LessonLoader.svelte';
</script>

<LessonLoader />
