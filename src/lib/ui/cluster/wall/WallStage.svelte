<script lang="ts">
  import type { Jargon } from './jargon.ts';
  import type { StageLook } from '#ui/cluster/model/look.ts';
  import Guarded from '#ui/base/kit/Guarded.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getPeople } from '#ui/cluster/model/people-context.ts';
  import { roomProtocol, setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { WallPart, WallTable } from '#ui/cluster/protocols/wall-table.ts';
  import { getLookBack } from '#ui/cluster/time/context.ts';
  import type { StagePicture } from '#ui/cluster/time/run.ts';
  import { columnsIn, partitionOf } from './layout.ts';
  import { lieSentence, toldSentence } from './story.ts';
  import { logsTable } from './tables.ts';
  import WallGrid from './WallGrid.svelte';
  import WallRing from './WallRing.svelte';
  import WallTime from './WallTime.svelte';
  import { knowing, knownSentences } from './words.ts';

  /** The running cluster on a wall: who lied, the ring, one table, and the time line. */
  interface Props {
    readonly picture: Pick<StagePicture, 'header' | 'seats' | 'flights' | 'convictions'>;
    /** The epoch that runs now. The time line shows no earlier one. */
    readonly epoch: number;
    /** When the last lesson ended, in ms of `performance.now()`. The time line begins no earlier. */
    readonly since?: number;
    readonly look?: StageLook | undefined;
    /** What the running lesson has said; `null` between lessons. */
    readonly said: readonly Jargon[] | null;
    readonly isFacilitator: boolean;
    /** A scenario says so, in the place of the time line. */
    readonly isSimulated?: boolean;
  }
  const {
    picture,
    epoch,
    since = -Infinity,
    look,
    said,
    isFacilitator,
    isSimulated,
  }: Props = $props();
  const { header, seats, flights } = $derived(picture);
  setRoomProtocol(() => header.protocol);
  const room = roomProtocol();
  const people = getPeople();
  const lookBack = getLookBack();
  const knows = $derived(knowing(said));
  const sides = $derived(partitionOf(seats));
  const moments = $derived(
    lookBack().run.moments.filter((one) => one.picture.header.epoch === epoch && one.at >= since),
  );

  /** The protocol's own table. A lesson shows the logs unless its step is about that table. */
  const showsOwn = $derived(said === null || look === 'decision' || room.screen.isUnordered);
  const load = $derived(showsOwn ? room.screen.wall : null);
  let loaded = $state.raw<{ by: typeof load; part: WallPart } | null>(null);
  $effect(() => {
    const by = load;
    // If it does not load, the wall shows the logs.
    by?.().then(
      (part) => (loaded = { by, part }),
      () => undefined,
    );
  });
  const part = $derived(loaded?.by === load ? loaded?.part : null);
  const table: WallTable = $derived.by(() => {
    const facts = { seats, people, switches: header.switches, knows, isAsked: look === 'decision' };
    const own = part?.wallTable(facts);
    return own ? { ...own, note: knownSentences(own.note, knows) } : logsTable(facts, room.screen);
  });
  const lie = $derived.by(() => {
    const until = lookBack().picture ? lookBack().position : Infinity;
    const earlier = moments.filter(({ at }) => at <= until);
    const told = table.told ?? [];
    const sentences = told.map(({ liar, heard }) => toldSentence(liar, heard));
    return sentences.find(Boolean) ?? lieSentence(picture, earlier);
  });
  const warning = $derived(part?.wallWarning?.(seats) ?? '');
  const isForked = $derived(seats.some(({ fork }) => fork));
</script>

<div class="stage" class:past={!isSimulated && lookBack().picture !== null}>
  <Guarded>
    {#if warning}
      <p class="lie wash-fail" role="status"><Text value={warning} /></p>
    {:else if lie || isForked}
      <p class="lie wash-fail" role="status">
        <Text value="{lie} {isForked ? 'The computers now disagree on what is final.' : ''}" />
      </p>
    {/if}
    <div class="parts">
      <section style:flex={columnsIn(sides) > 3 ? 1 : 0.72} aria-label="Cluster">
        <WallRing {seats} {sides} {flights} quorum={header.quorum} {knows} />
      </section>
      <section aria-label="What decides">
        <WallGrid {table} names={seats.map(({ name }) => name)} />
      </section>
    </div>
  </Guarded>
  {#if isSimulated}<b>Simulated in this page</b>{:else}<WallTime {moments} {isFacilitator} />{/if}
</div>

<style>
  .stage {
    display: flex;
    flex-direction: column;
    gap: 0.3em;
    min-height: 0;
    padding: 0.2em var(--edge);
    font-size: var(--t-s);
  }

  .past {
    box-shadow: inset 0 0 0 0.2em var(--ink);
  }

  .lie {
    padding: 0.2em 0.5em;
    font-size: 1.6em;
    font-weight: var(--bold);
    line-height: 1.15;
    text-align: center;
    border-radius: 0.3em;
  }

  .parts {
    display: flex;
    flex: 1;
    gap: 1.2em;
    min-height: 0;
  }

  section {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
  }

  /* A phone has room for the ring only. */
  @media (--phone) {
    .stage {
      min-height: min(26em, 100dvh);
      padding: 0;
    }

    section:first-child {
      min-width: 100%;
    }

    section + section,
    .stage:not(.past) > :global(section) {
      display: none;
    }
  }
</style>
