<script lang="ts">
  import { protocolNamed } from '#protocols/registry.ts';
  import ClusterSketch from '#ui/base/kit/graphics/ClusterSketch.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { protocolAddress, protocolGroups, clusterSketchOf } from './groups.ts';

  /** Cards that link to each protocol's page. */
</script>

{#snippet words(title: string, tagline: string, translate?: 'no')}
  <span class="words">
    <strong {translate}><Text value={title} /></strong>
    <span class="small soft"><Text value={tagline} /></span>
  </span>
  <Icon name="later" size={16} />
{/snippet}

<div class="groups">
  {#each protocolGroups as group (group.title)}
    <div class="surface">
      <h3 class="small soft"><Text value={group.title} /></h3>
      <ul>
        {#each group.families as family (family.title)}
          {const { name } = $derived(family.forms[0])}
          <li>
            <a href={protocolAddress(name)}>
              <ClusterSketch sketch={clusterSketchOf(family)} />
              {@render words(family.title, protocolNamed(name).tagline, 'no')}
            </a>
          </li>
        {/each}
        {#if group === protocolGroups.at(-1)}
          <li>
            <a class="compare" href="#/compare">
              <span class="icon"><Icon name="gauge" size={24} /></span>
              {@render words('Compare side by side', 'The same fault under each protocol')}
            </a>
          </li>
        {/if}
      </ul>
    </div>
  {/each}
</div>

<style>
  .groups {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr));
    gap: var(--s4);
    align-items: start;
  }

  h3 {
    padding: var(--s3) var(--s4) var(--s2);
    font-weight: var(--semibold);
    letter-spacing: 0;
  }

  a {
    display: flex;
    gap: var(--s3);
    align-items: center;
    min-height: 66px;
    padding: var(--s1) var(--s3);
    border-top: 1px solid var(--line);
    text-decoration: none;
    outline-offset: -2px;
  }

  li:last-child a {
    border-radius: 0 0 var(--radius-l) var(--radius-l);
  }

  .compare {
    background: var(--page);
  }

  a:hover {
    background: var(--raised);
  }

  .words {
    display: grid;
    flex: 1;
  }

  strong {
    font-weight: var(--semibold);
  }

  .icon {
    display: grid;
    place-items: center;
    width: 52px;
  }
</style>
