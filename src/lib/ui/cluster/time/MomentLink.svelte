<script lang="ts">
  import { firstWith, type StagePicture } from './run.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import { getLookBack } from './context.ts';

  /** Shows the first moment that `has` what is asked for. */
  interface Props {
    readonly has: (picture: StagePicture) => boolean;
  }
  const { has }: Props = $props();
  const lookBack = getLookBack();

  function show() {
    const moment = firstWith(lookBack().run, has);
    if (moment !== null) lookBack().show(moment);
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
