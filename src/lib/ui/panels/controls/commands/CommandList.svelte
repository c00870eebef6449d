<script lang="ts">
  import type { Rationale as Reason } from '#protocols/shared/contract/display/events.ts';
  import type { CommandHistoryEntry } from '#ui/cluster/model/events/command-history.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { formatLatency } from '#ui/base/kit/text/durations.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import WhyButton from '#ui/base/kit/glossary/WhyButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The result of each command, newest first. A command without an answer is “unknown”, not failed. */
  interface Props {
    readonly commands: readonly CommandHistoryEntry[];
    /** The current state of the commands. In a view of the past, it gives the later outcome of pending commands. */
    readonly now: readonly CommandHistoryEntry[];
    readonly whyWaiting: Reason;
  }
  const { commands, now, whyWaiting }: Props = $props();
  const timeTravel = getTimeTravel();
  const room = getRoomProtocol();
  const shown = $derived([...commands].sort((a, b) => b.id - a.id).slice(0, 40));
  function outcome({ id, state, outcome }: CommandHistoryEntry): string {
    const later = now.find((line) => line.id === id);
    if (state !== 'waiting' || !later || later.state === 'waiting') return outcome;
    const after =
      later.latencyMs === null ? '' : `, ${formatLatency(later.latencyMs)} after it was sent`;
    return `later ${stateLabels[later.state]}${after}`;
  }
  const stateLabels = {
    waiting: 'waits',
    done: 'acknowledged',
    refused: 'refused',
    unknown: 'unknown',
  } as const;
  const tones = {
    waiting: 'soft',
    done: 'tone-ok',
    refused: 'tone-fail',
    unknown: 'tone-unknown',
  } as const;
</script>

{#if shown.length > 0}
  <ol aria-label="Commands, newest first">
    {#each shown as command (command.id)}
      <li>
        <button
          type="button"
          title="Show when it was sent"
          onclick={() => timeTravel().show(command.moment)}
        >
          <code translate="no">{command.text}</code>
        </button>
        <span class="small state {tones[command.state]}">
          <Text value={stateLabels[command.state]} />
        </span>
        <span class="small outcome">
          <Text value={outcome(command)} />
          {#if command.state === 'waiting'}
            <WhyButton about="“{command.text}” has no answer yet" why={whyWaiting} />
          {/if}
        </span>
        <span class="small soft number where">
          {#if command.isOfEarlierCluster}
            <Text value="an earlier cluster" />
          {:else if command.index !== null}
            <Text value={room.screen.terms.positionText(command.index)} />
          {/if}
          {#if command.latencyMs !== null}
            <b>
              <Text value={formatLatency(command.latencyMs)} />
            </b>
          {/if}
        </span>
        {#if command.served !== ''}
          <span class="small soft served">
            <Explained text={command.served} />
          </span>
        {/if}
      </li>
    {/each}
  </ol>
{/if}

<style>
  ol {
    max-height: min(168px, 16dvh);
    overflow: auto;
    border-top: 1px solid var(--line);
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 var(--s2);
    padding: 6px 2px;
    border-bottom: 1px solid var(--line);
  }

  button {
    justify-content: flex-start;
    min-height: 24px;
    padding: 0;
    text-align: left;
    background: none;
    border: 0;
  }

  button:hover {
    text-decoration: underline;
  }

  code {
    font-size: var(--t-s);
    font-weight: var(--semibold);
  }

  .state {
    font-weight: var(--bold);
    text-align: right;
  }

  .served {
    grid-column: 1 / -1;
    font-size: var(--t-xs);
  }

  .where {
    display: flex;
    gap: var(--s2);
    justify-content: flex-end;
    text-align: right;
  }

  b {
    font-weight: var(--semibold);
    color: var(--ink);
  }
</style>
