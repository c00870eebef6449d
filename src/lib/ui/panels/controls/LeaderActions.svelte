<script lang="ts">
  import type { LeaderAction, LeaderActionRow } from './leader-actions.ts';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The leader's actions: transfer leadership, admit members who joined late, and remove members that are gone. */
  interface Props {
    readonly members: readonly LeaderActionRow[];
    readonly onAct: (operation: LeaderAction['operation']) => void;
  }
  const { members, onAct }: Props = $props();
  const id = $props.id();
  const standings = {
    voter: 'votes',
    learner: 'learner, no vote yet',
    leaving: 'is leaving',
    outside: 'not a member',
  } as const;
</script>

<ul>
  {#each members as member (member.id)}
    <li class="stack tight">
      <p class="who">
        <strong translate="no">{member.name}</strong>
        <span class="small soft"><Text value={standings[member.standing]} /></span>
      </p>
      <div class="acts">
        {#each member.actions as action, i (action.label)}
          {const hintId = $derived(`${id}-${member.id}-${i}`)}
          {#if action.label === 'Remove'}
            <ConfirmButton
              label="{action.label} {member.name}"
              confirm="Really remove?"
              disabled={action.disabledBecause !== null}
              onConfirm={() => onAct(action.operation)}
              describedBy={hintId}
            />
          {:else}
            <button
              type="button"
              aria-describedby={hintId}
              disabled={action.disabledBecause !== null}
              onclick={() => onAct(action.operation)}
            >
              <Text
                value="{action.label === 'Hand over' ? 'Hand over to' : action.label} {member.name}"
              />
            </button>
          {/if}
          <p id={hintId} class="small soft number">
            <Text value={action.disabledBecause ?? action.forecast} />
          </p>
        {/each}
      </div>
    </li>
  {:else}
    <li class="soft small stack tight">You are the only member.</li>
  {/each}
</ul>

<style>
  li {
    padding: var(--s2) 0;
    border-top: 1px solid var(--line);
  }

  li:first-child {
    padding-top: 0;
    border-top: 0;
  }

  .who {
    display: flex;
    gap: var(--s2);
    align-items: baseline;
  }

  .acts {
    display: grid;
    grid-template-columns: minmax(118px, auto) minmax(0, 1fr);
    gap: var(--s1) var(--s2);
    align-items: center;
  }

  .acts :global(button) {
    padding-inline: var(--s2);
    font-size: var(--t-s);
    line-height: 1.2;
  }

  .acts p {
    font-size: var(--t-xs);
    line-height: 1.3;
  }
</style>
