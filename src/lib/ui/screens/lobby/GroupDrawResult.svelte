<script lang="ts">
  import type { GroupMember } from '#runtime/room/epoch/group-split.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The result of one draw, before anybody moves. */
  interface Props {
    readonly groups: readonly (readonly GroupMember[])[];
  }
  const { groups }: Props = $props();
</script>

<section class="stack" aria-label="The draw">
  <ol>
    {#each groups as members, i (i)}
      <li>
        <h3 class="small soft"><Text value="Group {i + 1}" /></h3>
        <ul>
          {#each members as { id, name }, place (id)}
            <li class="member row tight">
              {#if place === 0}<Icon name="crown" size={16} />{/if}<span>
                <Text value={name} />
              </span>
            </li>
          {/each}
        </ul>
      </li>
    {/each}
  </ol>
  <p class="small soft row tight">
    <Icon name="crown" size={14} />facilitates the group. Bots take its free seats.
  </p>
</section>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(140px, 1fr));
    gap: var(--s2);
  }

  ol > li {
    padding: var(--s2) var(--s3) var(--s3);
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    animation: dealt 200ms ease-out;
  }

  h3 {
    margin-bottom: var(--s1);
  }

  .member {
    line-height: 1.5;
    overflow-wrap: anywhere;
  }

  @keyframes dealt {
    from {
      opacity: 0;
      translate: 0 4px;
    }
  }
</style>
