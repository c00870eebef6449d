<script lang="ts">
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Asks a person once to keep the screen on, when the browser cannot do it by itself. */
  interface Props {
    readonly onRead: () => void;
  }
  const { onRead }: Props = $props();
  const device = matchMedia('(pointer: coarse)').matches ? 'phone' : 'computer';
</script>

<aside class="wash-unknown small row" aria-label="Keep the screen on">
  <Icon name="clock" size={16} />
  <p>
    <Text value="Keep the screen on, or your {device} may put this tab to sleep." />
    <span>The others would then see your replica as “slow, not dead”.</span>
  </p>
  <button class="quiet" type="button" onclick={onRead}>Got it</button>
</aside>

<style>
  aside {
    padding: var(--s1) var(--s3);
  }

  p {
    flex: 1;
  }

  button {
    flex: none;
  }

  /* The ring needs the height. */
  @media (--phone) {
    aside {
      padding: 0 0 0 var(--s2);
      line-height: 1.25;
    }

    span {
      display: none;
    }
  }
</style>
