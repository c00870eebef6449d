<script lang="ts">
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { demos } from '#ui/screens/entry/demos.ts';
  import { getAppContext } from '#app/shell/app-context.ts';
  import { runDemoWithBots } from './demo-actions.ts';

  /** What a tab shows after `window.open` has replaced its page, and has opened no tab. */
  const appContext = getAppContext();
</script>

<Page
  title="This browser opens no new tab"
  section="rooms"
  lead="It replaced this page instead, as browsers inside apps do. Open Synod in your usual browser, or let bots take the other seats here."
>
  <p class="row wrap">
    {#each demos as demo, i (demo.protocol)}
      <button
        type="button"
        class={{ primary: i === 0 }}
        onclick={() => runDemoWithBots(appContext, demo)}
      >
        <Text value="Run {demo.title} with {demo.sketch.seats - 1} bots" />
      </button>
    {/each}
  </p>
</Page>
