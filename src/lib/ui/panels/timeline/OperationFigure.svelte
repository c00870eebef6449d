<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import MessageFlowDiagram from '#ui/cluster/diagram/MessageFlowDiagram.svelte';
  import type { Explanation } from '#ui/cluster/timeline/explanation.ts';
  import { overlaps } from '#ui/cluster/timeline/leader-changes.ts';
  import type { Cause } from '#ui/cluster/timeline/operation-parts.ts';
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
  const lanes = $derived(
    parties.map((party) => {
      if (party === 'client') return { name: 'Client', role: '', isClient: true, isDown: false };
      const kinds = epoch.spans
        .filter(
          (span) => span.seats[0] === party && overlaps(span, operation.calledAt, operation.endAt),
        )
        .map(({ kind }) => kind);
      const isDown = kinds.includes('down');
      const leads = kinds.includes('leader') ? epoch.protocol.terms.roles.leader : '';
      return {
        name: wording.nameOf(party),
        role: isDown ? 'down' : leads,
        isClient: false,
        isDown,
      };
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
