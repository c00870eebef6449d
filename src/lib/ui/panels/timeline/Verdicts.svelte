<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { formatRunTime } from '#ui/cluster/timeline/chapters.ts';
  import { describeAnswer, nameOperation } from '#ui/cluster/timeline/operation-text.ts';
  import { describeVerdict, type EpochHistory } from '#ui/cluster/timeline/timeline-check.ts';
  import { findOperation, type TimedOperation } from '#ui/cluster/timeline/timeline.ts';
  import type { Wording } from '#ui/cluster/timeline/wording.ts';
  import type { TimelineState } from './timeline-state.svelte.ts';

  /** Says for each cluster whether one order explains all answers that its clients got. */
  interface Props {
    readonly view: TimelineState;
    readonly wording: Wording;
    /** Whether operations can still come. */
    readonly isLive: boolean;
    readonly onChoose: (operation: TimedOperation) => void;
  }
  const { view, wording, isLive, onChoose }: Props = $props();
  const { timeline, verdicts, work } = $derived(view);
  const hasLocalReads = $derived(
    timeline.epochs.some(({ operations }) =>
      operations.some(({ reported }) => reported.served === 'local'),
    ),
  );
  const looks = {
    ok: { icon: 'check', tone: 'ok' },
    violation: { icon: 'broken', tone: 'fail' },
    unknown: { icon: 'unknown', tone: 'unknown' },
  } as const;

  /** A room goes on after the check, and so does a saved run that is still being read. */
  function scopeOf({ number, epoch, until }: EpochHistory): string {
    const now = timeline.epochs.findLast(({ observed }) => observed.key === epoch.observed.key);
    const end = Math.min(isLive ? until : Infinity, epoch.to);
    const upTo = end < (now?.to ?? end) ? `, up to ${formatRunTime(end - timeline.from)}` : '';
    return `Cluster ${number}${upTo}`;
  }
</script>

<section class="stack tight" aria-label="What clients saw">
  <h3>What clients saw</h3>
  <div class="stack tight" role="status">
    {#each verdicts as verdict (verdict.history.epoch.observed.key)}
      {const { epoch } = $derived(verdict.history)}
      {const { title, notes } = $derived(describeVerdict(verdict, timeline, wording))}
      {const { icon, tone } = $derived(looks[verdict.verdict])}
      {const scope = $derived(scopeOf(verdict.history))}
      <div class="verdict wash-{tone}">
        <Icon name={icon} size={18} />
        <p>
          <b><Text value="{scope}:" /></b> <Text value={title} />
        </p>
        {#each notes as note (note)}
          <p class="small"><Text value={note} /></p>
        {/each}
      </div>
      {#if verdict.witness.length > 0}
        <ol aria-label="Operations that no order explains">
          {#each
            verdict.witness.flatMap((id) => findOperation(timeline, id) ?? []) as {
              operation,
            } (operation.id)
          }
            <li>
              <button class="quiet small" type="button" onclick={() => onChoose(operation)}>
                <Text
                  value="{formatRunTime(operation.calledAt - timeline.from)} {nameOperation(
                    operation,
                    wording,
                  )}. {describeAnswer(operation, epoch, wording).split(';')[0]}"
                />
              </button>
            </li>
          {/each}
        </ol>
      {/if}
    {/each}
    {#if view.problem !== ''}
      <p class="tone-fail"><Text value={view.problem} /></p>
    {/if}
  </div>
  {#if work}
    <div class="row small soft">
      <progress value={work.share} aria-label={work.text}></progress>
      <Text value={work.text} />
    </div>
  {/if}
  <p class="small soft">
    This checks linearizability: each operation must take effect between its call and its answer.
  </p>
  {#if hasLocalReads}
    <label class="small checkable">
      <input type="checkbox" bind:checked={view.judgesLocalReads} onchange={() => view.check()} />
      Check “local” reads too, as if they promised the newest value
    </label>
  {/if}
  {#if isLive || work || verdicts.length === 0}
    <button class="compact" type="button" onclick={() => (work ? view.cancel() : view.check())}>
      <Text value={work ? 'Cancel' : 'Check again'} />
    </button>
  {/if}
</section>

<style>
  .verdict {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s1) var(--s2);
    padding: var(--s2);
    border-radius: var(--radius);
  }

  .verdict p {
    grid-column: 2;
    color: var(--ink);
    overflow-wrap: anywhere;
  }

  li button {
    justify-content: start;
    font-weight: var(--regular);
    text-align: left;
    white-space: normal;
  }

  .compact {
    justify-self: start;
  }

  progress {
    width: 5em;
  }
</style>
