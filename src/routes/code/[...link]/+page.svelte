<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import CodePage from '#features/own-code/ui/code/CodePage.svelte';
  import { fileRoomsOf } from '#app/pages/demo-actions.ts';
  import { getAppContext } from '#app/shell/app-context.ts';

  const rooms = fileRoomsOf(getAppContext());
  const inPlace = { replace: true, reset: false };
</script>

<CodePage payload={page.params.link ?? ''} onLeaveLink={() => goto('#/code', inPlace)} {rooms} />
