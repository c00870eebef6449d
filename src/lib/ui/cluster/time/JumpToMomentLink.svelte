<script lang="ts">
  import { firstTimeMatching, type StagePicture } from './stage-history.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import { getTimeTravel } from './time-travel-context.ts';

  /** Shows the first moment that `has` what is asked for. */
  interface Props {
    readonly has: (picture: StagePicture) => boolean;
  }
  const { has }: Props = $props();
  const timeTravel = getTimeTravel();

  function show() {
    const moment = firstTimeMatching(timeTravel().run, has);
    if (moment !== null) timeTravel().show(moment);
  }
</script>

<button class="quiet small" type="button" onclick={show}>
  <Icon name="clock" size={16} />See that moment
</button>

<style>
  button {
    justify-self: start;
    padding-inline: var(--s2);
  }
</style>
