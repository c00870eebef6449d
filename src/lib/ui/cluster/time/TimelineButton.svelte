<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { getTimeTravel } from './time-travel-context.ts';

  const timeTravel = getTimeTravel();
</script>

<button
  class="quiet"
  type="button"
  aria-haspopup="dialog"
  onclick={() => timeTravel().openTimeline()}
>
  <Icon name="timeline" size={18} />What happened
</button>
