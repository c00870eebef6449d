<script lang="ts" generics="Step">
  import type { Snippet } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { IconName } from '#ui/base/kit/graphics/icons.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { MessageFault, PendingStepsView } from './pending-steps.ts';

  /** Lists one replica's pending messages and timers, as two sibling elements that the parent lays out. */
  interface Props {
    readonly waiting: PendingStepsView<Step>;
    /** The name of the replica. */
    readonly name: string;
    /** Whether messages start expanded (all fields) or collapsed (one line). Pressing a message toggles it. */
    readonly isUnfolded: boolean;
    readonly onStep: (step: Step) => void;
    /** Shown between the messages and the timers. */
    readonly children?: Snippet;
  }
  const { waiting, name, isUnfolded, onStep, children }: Props = $props();
  const listId = $props.id();
  const room = getRoomProtocol();
  const notShown = $derived(waiting.total - waiting.messages.length);
  /** The ids of the messages that somebody has folded or unfolded. */
  const toggled = new SvelteSet<number>();

  const faultButtons: Readonly<Record<MessageFault, { label: string; icon: IconName }>> = {
    drop: { label: 'Drop', icon: 'close' },
    repeat: { label: 'Repeat', icon: 'copy' },
    hold: { label: 'Hold', icon: 'pause' },
    release: { label: 'Release', icon: 'play' },
  };

  function toggle(id: number) {
    if (toggled.has(id)) toggled.delete(id);
    else toggled.add(id);
  }
</script>

<ul class="small" aria-label="Messages for {name}">
  {#each waiting.messages as { id, title, text, era, isHeld, deliver, faults } (id)}
    {@const isOpen = isUnfolded !== toggled.has(id)}
    <li
      class="message"
      class:held={isHeld}
      style:border-left-color={eraColour(era, room.screen.terms.firstEra)}
    >
      <button
        class="words quiet"
        type="button"
        aria-expanded={isOpen}
        title={text}
        onclick={() => toggle(id)}
      >
        <Text value="{title}{isHeld ? ' (held)' : ''}" />
        <span class="soft number" class:ellipsis={!isOpen}><Text value={text} /></span>
      </button>
      <button
        class="primary"
        type="button"
        aria-label="Deliver: {title}"
        disabled={deliver === null}
        onclick={() => deliver !== null && onStep(deliver)}
      >
        Deliver
      </button>
      {#each faults as { type, step } (type)}
        {@const { label, icon } = faultButtons[type]}
        <button
          class="icon quiet"
          type="button"
          aria-label={label}
          title={label}
          onclick={() => onStep(step)}
        >
          <Icon name={icon} size={16} />
        </button>
      {/each}
    </li>
  {/each}
  {#if notShown > 0}<li class="soft"><Text value="and {notShown} more" /></li>{/if}
</ul>
{@render children?.()}
<div class="timers small">
  {#each waiting.timers as timer, i (timer.name)}
    <button
      type="button"
      aria-label="Let it expire: {timer.actionText}"
      aria-describedby="{listId}-{i}"
      onclick={() => onStep(timer.expire)}
    >
      <Text value={timer.actionText} />
      <span id="{listId}-{i}" class="number soft"><Text value={timer.note} /></span>
    </button>
  {/each}
</div>

<style>
  ul,
  .timers {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
  }

  .message {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    width: 100%;
    padding: 2px;
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-left-width: 6px;
    border-radius: var(--radius);
  }

  .held {
    background: none;
    border-style: dashed;
  }

  /* The text has a base width, so that on a phone the four buttons wrap below it instead of squeezing it. */
  .words {
    display: block;
    flex: 1 1 10rem;
    min-width: 0;
    padding: 0 var(--s1);
    line-height: 1.2;
    text-align: left;
    overflow-wrap: anywhere;
  }

  span {
    display: block;
    font-weight: var(--regular);
  }

  .primary {
    padding: 0 var(--s2);
  }

  .timers button {
    flex: 1 1 10rem;
    flex-wrap: wrap;
    gap: 0 var(--s2);
    align-content: center;
    justify-content: space-between;
    padding: 0 var(--s2);
    border-color: var(--line);
  }
</style>
