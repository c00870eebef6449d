<script lang="ts">
  import Home from '#app/home/Home.svelte';
  import { getOpening } from './context.ts';
  import { follow } from './follow.ts';

  /** The first page. Only its field for a code needs the app. */
  const opening = getOpening();
</script>

<Home onFollow={(typed) => follow(opening, typed)} />
