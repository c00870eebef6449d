<script lang="ts" generics="Name extends RoomProtocolName">
  import type { ProtocolFamily, RoomProtocolName } from '#protocols/registry.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** A sheet that lists protocols, grouped by purpose. A press selects the protocol's first variant. */
  interface Props {
    readonly families: readonly ProtocolFamily<Name>[];
    readonly onChoose: (name: Name) => void;
    readonly onClose: () => void;
  }
  const { families, onChoose, onClose }: Props = $props();
  const logs = $derived(families.filter(({ hasLog }) => hasLog));
  const groups = $derived(
    [
      { heading: 'For replicas that may crash', all: logs.filter(({ signed }) => !signed) },
      { heading: 'For replicas that may also lie', all: logs.filter(({ signed }) => signed) },
      { heading: 'For single decisions', all: families.filter(({ hasClients }) => !hasClients) },
      {
        heading: 'For data that needs no order',
        all: families.filter((one) => one.hasClients && !one.hasLog),
      },
    ].filter(({ all }) => all.length > 0),
  );
</script>

<Sheet title="More protocols" wide {onClose}>
  <div class="groups">
    {#each groups as { heading, all } (heading)}
      <section class="stack tight">
        <h3 class="small soft"><Text value={heading} /></h3>
        {#each all as { title, promise, forms: [{ name }] } (name)}
          <button type="button" onclick={() => onChoose(name)}>
            <Text value={title} />
            <span class="small soft"><Text value={promise} /></span>
          </button>
        {/each}
      </section>
    {/each}
  </div>
</Sheet>

<style>
  .groups {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    gap: var(--s4);
    align-items: start;
  }

  button {
    display: grid;
    gap: 0;
    justify-content: start;
    padding: 6px var(--s3);
    text-align: left;
    border-color: var(--line);
  }

  button:hover {
    border-color: var(--ink);
  }

  button .soft {
    font-weight: var(--regular);
  }
</style>
