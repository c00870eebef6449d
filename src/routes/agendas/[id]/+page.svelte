<script lang="ts">
  import { page } from '$app/state';
  import EditorPage from '#features/workshop/ui/agenda/editor/EditorPage.svelte';
</script>

<EditorPage id={page.params.id ?? ''} />
