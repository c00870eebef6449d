<script lang="ts">
  import type { IconName } from '#ui/base/kit/graphics/icons.ts';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { isIndirectPath, linkTones, describeLink } from '#ui/cluster/model/link-text.ts';

  /** Lists the lobby's members, each with an icon, a name, tags and any link problem. */
  const { members }: { readonly members: readonly LobbyMember[] } = $props();

  function iconOf({ facilitator, bot, wantsSeat }: LobbyMember): IconName {
    if (facilitator) return 'crown';
    return bot !== '' ? 'bot' : wantsSeat ? 'person' : 'screen';
  }

  function tags(member: LobbyMember): string {
    const all = [
      member.mine ? 'you' : '',
      member.facilitator ? 'facilitator' : '',
      member.bot,
      member.wantsSeat ? '' : 'no seat',
    ];
    return all.filter((tag) => tag !== '').join(', ');
  }
</script>

<ul class="wrap">
  {#each members as member (member.id)}
    <li class={['row wrap', { mine: member.mine, screen: !member.wantsSeat }]}>
      <Icon name={iconOf(member)} size={16} />
      <bdi class="name" translate="no">{member.name}</bdi>
      {#if tags(member)}
        <span class="small soft"><Text value={tags(member)} /></span>
      {/if}
      {#if member.link !== null && (member.link.state !== 'up' || isIndirectPath(member.link.path))}
        <span class="small tone-{linkTones[member.link.state]}">
          <Text value={describeLink(member.link)} />
        </span>
      {/if}
    </li>
  {/each}
</ul>

<style>
  li {
    gap: 2px var(--s2);
    max-width: 100%;
    min-height: var(--touch);
    padding: var(--s1) var(--s3);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: 22px;
    animation: arrive 240ms ease-out;
  }

  .screen {
    border-style: dashed;
  }

  .mine {
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1px var(--ink);
  }

  .name {
    font-weight: var(--semibold);
  }

  @keyframes arrive {
    from {
      opacity: 0;
      translate: 0 6px;
    }
  }
</style>
