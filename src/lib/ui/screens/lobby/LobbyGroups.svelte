<script lang="ts">
  import type { SplitGroupView } from './room-split-view.ts';
  import type { LobbyActions } from './lobby-view.ts';
  import ConfirmButton from '#ui/base/kit/ConfirmButton.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The big room while it is split: who is in which group, and the button that calls everybody back. */
  interface Props {
    readonly groups: readonly SplitGroupView[];
    /** The names of people who are here and in no group. */
    readonly left: readonly string[];
    readonly facilitator: boolean;
    readonly facilitatorName: string;
    readonly actions: Pick<LobbyActions, 'callBack' | 'hrefOf'>;
  }
  const { groups, left, facilitator, facilitatorName, actions }: Props = $props();
  const away = (group: SplitGroupView) => group.members.filter(({ here }) => !here).length;
</script>

<div class="row wrap spread">
  <h1><Text value="Split into {pluralize(groups.length, 'group')}" /></h1>
  {#if facilitator}
    <ConfirmButton
      label="Back to the big room"
      confirm="Call everybody back?"
      onConfirm={actions.callBack}
      describedBy="call-note"
    />
  {/if}
</div>
{#if facilitator}
  <p id="call-note" class="small soft">
    Everybody leaves their group and comes here. Their replicas keep what they have on disk.
  </p>
{:else}
  <p class="small" role="status">
    <Text
      value="{facilitatorName} has split the room, and will call everybody back. You were not in
      the draw, but you can watch a group or join one."
    />
  </p>
{/if}

<ol>
  {#each groups as group (group.code)}
    <li class="stack tight">
      <div class="head row wrap">
        <h2><Text value="Group {group.number}" /></h2>
        <span class="mono soft" translate="no">{group.code}</span>
        <a class="button" href={actions.hrefOf(group, 'watch')} target="_blank" rel="noopener">
          <Icon name="screen" size={16} />Watch<span class="unseen">
            <Text value="group {group.number}" />
          </span>
        </a>
        {#if !facilitator}
          <a class="button" href={actions.hrefOf(group, 'r')}>
            <Icon name="right" size={16} />Join<span class="unseen">
              <Text value="group {group.number}" />
            </span>
          </a>
        {/if}
      </div>
      <p>
        {#each group.members as { name, here }, i (i)}
          <span class="member" class:soft={facilitator && !here}>
            {#if i === 0}<Icon name="crown" size={14} />{/if}<Text
              value="{name}{i < group.members.length - 1 ? ',' : ''}"
            />
          </span>
        {/each}
      </p>
      {#if facilitator && away(group) > 0}
        <p class="small tone-unknown">
          <Text
            value="{away(group)} not connected. This room’s link leads to the group, and later back
            here."
          />
        </p>
      {/if}
    </li>
  {/each}
</ol>

{#if facilitator && left.length > 0}
  <p class="small">
    <Text
      value="In no group: {formatShortList(left, 8)}. They see this list and can join a group."
    />
  </p>
{/if}

<style>
  h1 {
    font-size: var(--t-xl);
  }

  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 13rem), 1fr));
    gap: 0 var(--s4);
    align-items: start;
  }

  li {
    padding: var(--s2) 0;
    border-top: 1px solid var(--line);
  }

  .head .mono {
    flex: 1;
  }

  h2 {
    font-size: var(--t-m);
  }

  .member {
    display: inline-flex;
    gap: 3px;
    align-items: baseline;
    margin-right: var(--s1);
  }
</style>
