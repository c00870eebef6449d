<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { IconName } from '#ui/base/kit/graphics/icons.ts';
  import type { LinearizabilityView } from './room-measurements.ts';
  import { formatLatency } from '#ui/base/kit/text/durations.ts';
  import { getMomentShower, getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Checks on request whether one order explains all answers to the room's clients (linearizability). */
  interface Props {
    readonly linearizability: LinearizabilityView;
    /** Whether the protocol has local reads, which may be stale. The check skips them unless the user opts in. */
    readonly hasLocalReads: boolean;
    readonly onCheck: (local: boolean) => void;
  }
  const { linearizability, hasLocalReads, onCheck }: Props = $props();
  const timeTravel = getTimeTravel();
  const showMoment = getMomentShower();
  const id = $props.id();

  let local = $state(false);
  const looks: Readonly<Record<'ok' | 'violation' | 'unknown', { icon: IconName; word: string }>> =
    {
      ok: { icon: 'check', word: 'OK' },
      violation: { icon: 'broken', word: 'Violation' },
      unknown: { icon: 'unknown', word: 'Unknown' },
    };
</script>

<section aria-labelledby="{id}-title">
  <h3 id="{id}-title">What clients saw</h3>
  <p>
    Can one order of all commands and reads explain every answer in this room? Each must take effect
    between its call and its answer. This is called linearizability.
  </p>
  <div class="ask row wrap">
    <button
      class="primary"
      type="button"
      disabled={linearizability.state === 'working'}
      onclick={() => onCheck(local)}
    >
      Check what clients saw
    </button>
    {#if hasLocalReads}
      <label class="small checkable">
        <input
          type="checkbox"
          bind:checked={local}
          disabled={linearizability.state === 'working'}
        />
        Check “local” reads too, as if they promised the newest value
      </label>
    {/if}
  </div>
  <div role="status">
    {#if linearizability.state === 'working'}
      <p class="number"><Text value={linearizability.text} /></p>
      <progress value={linearizability.share} aria-label="Checking"></progress>
    {:else if linearizability.state === 'done'}
      {const { icon, word } = $derived(looks[linearizability.verdict])}
      <div class="verdict {linearizability.verdict}">
        <Icon name={icon} />
        <p>
          <strong><Text value="{word}." /></strong> <Text value={linearizability.title} />
        </p>
      </div>
    {/if}
  </div>
  {#if linearizability.state === 'done'}
    {#if timeTravel().shownAt < (timeTravel().run.end ?? Infinity)}
      <p class="small">The check is about the whole epoch, also after the shown moment.</p>
    {/if}
    {#if linearizability.witness.length > 0}
      <ol class="number" aria-label="Operations that no order explains">
        {#each
          linearizability.witness as {
            id: place,
            who,
            moment,
            from,
            to,
            command,
            answer,
            count,
            isUnexplained,
          } (place)
        }
          <li class={{ unexplained: isUnexplained }}>
            <button
              class="quiet small when"
              type="button"
              title="See that moment"
              onclick={() => showMoment(moment)}
            >
              <Text
                value="at {formatLatency(from)},
                {to === null ? 'no answer' : `within ${formatLatency(to - from)}`}"
              />
            </button>
            <strong><Text value={who} /></strong>
            <span class="what">
              <code translate="no">{command}</code> <span class="soft">→</span>
              <Text value={answer} />
              {#if count !== ''}
                <span class="small soft"><Text value="({count})" /></span>
              {/if}
            </span>
            {#if isUnexplained}<span class="small tone-fail mark">cannot be explained</span>{/if}
          </li>
        {/each}
      </ol>
    {/if}
    {#each linearizability.notes as note (note)}
      <p class="small soft number">
        <Text value={note} />
      </p>
    {/each}
  {/if}
</section>

<style>
  section,
  section > div[role='status'] {
    display: grid;
    gap: var(--s3);
  }

  .ask {
    gap: var(--s2) var(--s4);
  }

  label {
    flex: 1 1 260px;
  }

  .verdict {
    display: flex;
    gap: var(--s2);
    padding: var(--s3);
    border-left: 4px solid;
    border-radius: var(--radius);
  }

  .ok {
    color: var(--ok);
    background: var(--ok-wash);
  }

  .violation {
    color: var(--fail);
    background: var(--fail-wash);
  }

  .unknown {
    color: var(--unknown);
    background: var(--unknown-wash);
  }

  .verdict p {
    color: var(--ink);
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 var(--s3);
    align-items: baseline;
    padding: var(--s2);
    border-bottom: 1px solid var(--line);
  }

  .when {
    order: 1;
    justify-self: start;
    padding: 0;
    color: var(--ok);
    font-size: var(--t-s);
    text-decoration: underline;
    white-space: nowrap;
  }

  .what,
  .mark {
    order: 2;
  }

  .what {
    grid-column: 1 / -1;
    overflow-wrap: anywhere;
  }

  .unexplained {
    background: var(--fail-wash);
    border-radius: var(--radius);
  }
</style>
