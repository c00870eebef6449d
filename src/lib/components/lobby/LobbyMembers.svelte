<script lang="ts">
  import type { MemberId } from '#protocols/contract/ids.ts';
  import type { LobbyMember } from '../../view/types.ts';
  import type { LobbyActions } from '../actions.ts';
  import ConfirmButton from '../parts/ConfirmButton.svelte';
  import Icon, { type IconName } from '../parts/Icon.svelte';
  import { isDetour, linkTones, linkWords } from '../words.ts';

  /** One chip for each member. A facilitator opens a chip to remove somebody. */
  interface Props {
    readonly members: readonly LobbyMember[];
    /** Missing for guests. */
    readonly actions?: Pick<LobbyActions, 'remove'> | undefined;
  }
  const { members, actions }: Props = $props();
  let opened = $state<MemberId | null>(null);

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

<ul>
  {#each members as member (member.id)}
    {@const removable = actions !== undefined && !member.mine}
    <li class:mine={member.mine} class:screen={!member.wantsSeat}>
      <svelte:element
        this={removable ? 'button' : 'div'}
        class="chip"
        type={removable ? 'button' : undefined}
        role={removable ? 'button' : undefined}
        aria-expanded={removable ? opened === member.id : undefined}
        onclick={removable ? () => (opened = opened === member.id ? null : member.id) : undefined}
      >
        <Icon name={iconOf(member)} size={16} />
        <span class="name">{member.name}</span>
        <span class="small soft">{tags(member)}</span>
        {#if member.link !== null && (member.link.state !== 'up' || isDetour(member.link.path))}
          <span class="small tone-{linkTones[member.link.state]}">{linkWords(member.link)}</span>
        {/if}
      </svelte:element>
      {#if actions && opened === member.id}
        <ConfirmButton
          label="Remove {member.name}"
          confirm="Yes, remove {member.name}"
          onConfirm={() => actions.remove(member.id)}
        />
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }

  li {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1);
    max-width: 100%;
    animation: arrive 240ms ease-out;
  }

  .chip {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-start;
    gap: 2px var(--s2);
    min-height: var(--touch);
    padding: var(--s1) var(--s3);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: 22px;
    font-weight: 400;
    text-align: left;
  }

  .screen .chip {
    border-style: dashed;
  }

  .mine .chip {
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1px var(--ink);
  }

  .name {
    font-weight: 600;
  }

  .small:empty {
    display: none;
  }

  @keyframes arrive {
    from {
      opacity: 0;
      translate: 0 6px;
    }
  }
</style>
