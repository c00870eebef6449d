<script lang="ts">
  import { describeInterface } from '#signaling/rules/lan-address.ts';
  import type { SiteAddress } from '#ui/base/addresses/site-address.svelte.ts';

  /** Chooses the network address for all invitations. It is a dropdown, so that a projector shows only the chosen one. */
  const { site }: { readonly site: SiteAddress } = $props();
  const id = $props.id();
</script>

<div class="row">
  <label for={id}>Address</label>
  <select
    {id}
    translate="no"
    value={site.chosen?.name}
    onchange={({ currentTarget }) => site.choose(currentTarget.value)}
  >
    {#each site.choices as address (address.name)}
      <option value={address.name}>
        {new URL(address.url).hostname} ({describeInterface(address)})
      </option>
    {/each}
  </select>
</div>

<style>
  label {
    flex: none;
  }

  select {
    text-overflow: ellipsis;
  }
</style>
