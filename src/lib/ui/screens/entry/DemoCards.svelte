<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { demos, demoSizeText, hiddenTabsSleep, type DemoActions } from './demos.ts';
  import DemoSketch from './DemoSketch.svelte';

  /** The demos, each with a picture, two sentences and its button. */
  const { actions, busy }: { readonly actions: DemoActions; readonly busy: boolean } = $props();
  const isPhone = $derived(hiddenTabsSleep.current);
</script>

<section class="surface">
  <header class="wrap">
    <h2 class="row">
      <Icon name="screen" /><Text value={isPhone ? 'On this device' : 'On this laptop'} />
    </h2>
    <p class="soft">
      <Text
        value={
          isPhone
            ? 'Hidden tabs sleep here, so bots take the other seats.'
            : 'One press, and the room runs. If the browser blocks a tab, a bot takes that seat.'
        }
      />
    </p>
  </header>
  <ul>
    {#each demos as demo, i (demo.protocol)}
      <li>
        <div class="sketch"><DemoSketch {demo} /></div>
        <h3 translate="no">{demo.title}</h3>
        <p class="soft">
          {#each demo.sentences as sentence (sentence)}
            <span><Text value={sentence} /></span>
          {/each}
        </p>
        <button
          class={{ primary: i === 0 }}
          type="button"
          disabled={busy}
          onpointerenter={actions.prefetch}
          onfocus={actions.prefetch}
          onclick={() => actions.run(demo)}
        >
          <Icon name="play" size={16} /><Text value="Run {demo.title} {demoSizeText(demo)}" />
        </button>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    --touch: 44px;
  }

  header {
    gap: var(--s1) var(--s3);
    align-items: center;
    padding: var(--s3) 20px;
    border-bottom: 1px solid var(--line);
  }

  h2,
  h3 {
    font-size: var(--t-l);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }

  li {
    display: grid;
    grid-template: auto auto 1fr auto / minmax(0, 1fr);
    gap: 2px;
    padding: var(--s4) 20px 20px;
  }

  li + li {
    border-left: 1px solid var(--line);
  }

  .sketch {
    justify-self: center;
    width: min(100%, 264px, 34dvh);
  }

  span {
    display: block;
  }

  button {
    margin-top: var(--s2);
  }

  @media (--narrow) {
    ul {
      grid-template-columns: minmax(0, 1fr);
    }

    li {
      grid-template: auto auto auto / minmax(0, 1fr) 72px;
      column-gap: var(--s2);
      padding-block: var(--s3);
    }

    li + li {
      border-top: 1px solid var(--line);
      border-left: 0;
    }

    .sketch {
      grid-area: 1 / 2 / 3;
      align-self: center;
    }

    span {
      display: inline;
      margin-right: 0.3em;
      font-size: var(--t-s);
    }

    button {
      grid-column: 1 / -1;
    }
  }
</style>
