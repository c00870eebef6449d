<script lang="ts">
  import ErrorBoundary from '#ui/base/kit/layout/ErrorBoundary.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { disputedEntryOf } from '#ui/cluster/headline/dispute.ts';
  import { withoutLiar } from '#ui/cluster/lies/told/drawn-lie.ts';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import { getRoomProtocol, setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { ProtocolWallModule, WallTable } from '#ui/cluster/protocols/wall-table.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import Ring from '#ui/cluster/stage/ring/Ring.svelte';
  import type { RingWording } from '#ui/cluster/stage/ring/seat-look.ts';
  import { describeKnownLie } from './lies-and-marks.ts';
  import { wallLogsTable } from './tables.ts';
  import WallGrid from './WallGrid.svelte';
  import WallTimeBar from './WallTimeBar.svelte';
  import { describeSeatStatuses, wallSeatStatusOf } from './wall-text.ts';

  /** The running cluster on a wall, outside lessons: who lied, the ring, one table, and the time line. */
  interface Props {
    readonly picture: Pick<
      StagePicture,
      'header' | 'seats' | 'flights' | 'convictions' | 'lie' | 'isForked'
    >;
    /** The epoch that runs now. The time line shows no earlier one. */
    readonly epoch: number;
    /** When the last lesson ended, in ms of `performance.now()`. The time line begins no earlier. */
    readonly since?: number;
    readonly isFacilitator: boolean;
    /** Whether this is a simulated scenario. The wall then shows a notice instead of the timeline. */
    readonly isSimulated?: boolean;
  }
  const { picture, epoch, since = -Infinity, isFacilitator, isSimulated }: Props = $props();
  const { header, seats } = $derived(picture);
  /** A larger ring may have no room for statuses, so a line below it names the unusual ones. */
  const namedMax = 9;
  setRoomProtocol(() => header.protocol);
  const room = getRoomProtocol();
  const people = getPeopleDirectory();
  const timeTravel = getTimeTravel();
  const wording: RingWording = $derived({
    hasEras: !room.screen.isUnordered,
    statusOf: (seat) => wallSeatStatusOf(seat, seats, room.screen),
  });
  /** The wall does not reveal a lie that only its own tab knows of. */
  const drawnLie = $derived(picture.lie?.isPrivate ? withoutLiar(picture.lie) : picture.lie);
  const moments = $derived(
    timeTravel().run.moments.filter((one) => one.picture.header.epoch === epoch && one.at >= since),
  );

  /** Loads the module that builds the protocol's own table. */
  const load = $derived(room.screen.wall);
  let loaded = $state.raw<{ by: typeof load; part: ProtocolWallModule } | null>(null);
  $effect(() => {
    const by = load;
    // Ignore a failure to load the protocol's wall module: the wall then shows the logs.
    by?.().then(
      (part) => (loaded = { by, part }),
      () => undefined,
    );
  });
  const part = $derived(loaded?.by === load ? loaded?.part : null);
  const table: WallTable = $derived.by(() => {
    const facts = { seats, people, switches: header.switches };
    const disputed = disputedEntryOf({ picture, history: timeTravel().history });
    return part?.buildWallTable(facts) ?? wallLogsTable(facts, room.screen, disputed?.row);
  });
  const lie = $derived.by(() => {
    const until = timeTravel().shownAt;
    const earlier = moments.filter(({ at }) => at <= until);
    return table.lie || describeKnownLie(picture, earlier);
  });
  const warning = $derived(part?.buildWallWarning?.(seats) ?? '');
  const isForked = $derived(seats.some(({ fork }) => fork));
</script>

<div class={['stage', { past: !isSimulated && timeTravel().picture !== null }]}>
  <ErrorBoundary>
    {#if warning}
      <p class="lie wash-fail" role="status"><Text value={warning} /></p>
    {:else if lie || isForked}
      <p class="lie wash-fail" role="status">
        <Text value="{lie} {isForked ? 'The replicas now disagree on what is committed.' : ''}" />
      </p>
    {/if}
    <div class="parts">
      <section style:flex={seats.length > 4 || header.partition ? 1 : 0.72} aria-label="Cluster">
        <Ring picture={{ ...picture, lie: drawnLie }} {wording} isWall />
        {#if seats.length > namedMax}
          <p class="key"><Text value={describeSeatStatuses(seats, room.screen)} /></p>
        {:else if room.screen.instances}
          <p class="key soft">
            <Text value="The number in a circle is its {room.screen.terms.era}." />
          </p>
        {:else if !drawnLie?.outcomes}
          <p class="key soft">Each circle is a copy, and shows its last write.</p>
        {/if}
      </section>
      <section aria-label="What decides">
        <WallGrid {table} names={seats.map(({ name }) => name)} />
      </section>
    </div>
  </ErrorBoundary>
  {#if isSimulated}
    <b>Simulated in this page</b>
  {:else}
    <WallTimeBar {moments} {isFacilitator} />
  {/if}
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
    gap: 1.8em;
    min-height: 0;
  }

  section {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
  }

  .key {
    text-align: center;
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
