<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { StageHistory } from '#ui/cluster/time/stage-history.ts';
  import { getMomentShower, getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';

  /** A button that shows one past moment on the stage. */
  interface Props {
    /** Finds the time to show; `null` if the history no longer contains that moment. */
    readonly momentIn: (run: StageHistory) => number | null;
  }
  const { momentIn }: Props = $props();
  const timeTravel = getTimeTravel();
  const showMoment = getMomentShower();

  function show() {
    const moment = momentIn(timeTravel().run);
    if (moment !== null) showMoment(moment);
  }
</script>

<button class="compact" type="button" onclick={show}>
  <Icon name="clock" size={16} />See that moment
</button>

<style>
  button {
    justify-self: start;
  }
</style>
