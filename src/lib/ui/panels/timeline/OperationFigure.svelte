<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import MessageFlowDiagram from '#ui/cluster/diagram/MessageFlowDiagram.svelte';
  import type { Explanation } from '#ui/cluster/timeline/explanation.ts';
  import { overlapsPeriod } from '#ui/cluster/timeline/leader-changes.ts';
  import type { Cause } from '#ui/cluster/timeline/operation-parts.ts';
  import type { Span } from '#ui/cluster/timeline/spans.ts';
  import type { Wording } from '#ui/cluster/timeline/wording.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';

  /** The time of one operation by cause, above its own messages. Each phase has the colour of its time. */
  const { explanation, wording }: { explanation: Explanation; wording: Wording } = $props();
  const { operation, epoch, parts, phases, notes } = $derived(explanation);

  const colours: Readonly<Record<Cause, string>> = {
    timeout: 'var(--value-orange)',
    change: 'var(--value-purple)',
    commit: 'var(--value-blue)',
    noQuorum: 'var(--value-red)',
    leader: 'var(--value-pink)',
    retry: 'var(--value-yellow)',
    timer: 'var(--value-brown)',
    stopped: 'var(--value-teal)',
    unknown: 'var(--term-none)',
  };

  const parties = $derived([
    ...new Set([
      'client' as const,
      ...epoch.observed.cluster.membership.inRosterOrder,
      ...phases.flatMap(({ arrows }) => arrows.flatMap(({ from, to }) => [from, to])),
    ]),
  ]);
  const holding = $derived(
    epoch.spans.filter((span) => overlapsPeriod(span, operation.calledAt, operation.endAt)),
  );

  /** A screen may learn of a new leader only after that leader has answered. */
  const leader = $derived(
    epoch.changes.findLast(({ at }) => at > operation.calledAt && at <= operation.endAt)?.leader ??
      holding.findLast(({ kind }) => kind === 'leader'),
  );

  /** What a replica was at the end of the operation, or else what had happened to it meanwhile. */
  function roleOf(seat: ReplicaId): string {
    const spanOf = (kind: Span['kind']) =>
      holding.findLast((span) => span.kind === kind && span.seats.includes(seat));
    const down = spanOf('down');
    if (down && down.to >= operation.endAt) return 'down';
    if (leader?.seats[0] === seat) return epoch.protocol.terms.roles.leader;
    if (down) return 'restarted';
    return spanOf('partition') ? 'cut off' : '';
  }

  const lanes = $derived(
    parties.map((party) => {
      if (party === 'client') return { name: 'Client', role: '', isClient: true, isDown: false };
      const role = roleOf(party);
      return { name: wording.nameOf(party), role, isClient: false, isDown: role === 'down' };
    }),
  );
  const hasSeveralEras = $derived(new Set(phases.flatMap(({ era }) => era ?? [])).size > 1);
  const steps = $derived(
    phases.map(({ name, era, cause, arrows }) => ({
      names: [
        { name, aside: hasSeveralEras && era !== null ? epoch.protocol.terms.eraLabel(era) : '' },
      ],
      remark: '',
      description: pluralize(arrows.length, 'message'),
      arrows: arrows.map((one) => ({
        ...one,
        from: parties.indexOf(one.from),
        to: parties.indexOf(one.to),
      })),
      background: `color-mix(in srgb, ${colours[cause]} 22%, var(--surface))`,
    })),
  );
</script>

<div class="figure stack tight">
  <div class="shares" aria-hidden="true">
    {#each parts as { cause, from, to } (from)}
      <i style:flex-grow={to - from + 1} style:background={colours[cause]}></i>
    {/each}
  </div>
  <ol class="parts wrap number" aria-label="Where the time went">
    {#each parts as { cause, from, text } (from)}
      <li class="row tight"><i style:background={colours[cause]}></i><Text value={text} /></li>
    {/each}
  </ol>
  {#if steps.length > 0}<MessageFlowDiagram {lanes} {steps} lanePx={32} />{/if}
  {#each notes as note (note)}
    <p class="small soft"><Text value={note} /></p>
  {/each}
</div>

<style>
  .figure {
    grid-template-columns: minmax(0, 1fr);
  }

  .shares {
    display: flex;
    gap: 2px;
  }

  i {
    min-width: 4px;
    height: 14px;
    border-radius: 3px;
  }

  .parts {
    gap: 0 var(--s4);
    font-weight: var(--semibold);
  }

  .parts i {
    flex: none;
    width: 14px;
  }
</style>
