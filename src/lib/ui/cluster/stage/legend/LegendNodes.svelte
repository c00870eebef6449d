<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { type SeatView, seatView, type SeatViewInput } from '#runtime/cluster/seat-view.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { valueColour } from '#ui/base/kit/graphics/colours.ts';
  import type { Face } from '#ui/cluster/model/faces.ts';
  import type { LookContext } from '../ring/seat-look.ts';
  import RingNode from '../ring/RingNode.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { Membership } from '#runtime/membership/membership.ts';
  import type { LegendFilter, LegendMark } from './legend-filter.ts';

  /** Explains how replicas look. The same component draws them in the ring. */
  const { only }: LegendFilter = $props();
  const room = getRoomProtocol();
  const words = $derived(room.screen.terms);
  const id = '0'.repeat(32) as ReplicaId;
  const membership = new Membership([id]);

  function seat(
    role: 'leader' | 'candidate' | 'follower',
    condition: SeatView['condition'] = 'running',
  ): SeatView {
    const known: SeatViewInput = {
      id,
      name: '',
      index: 0,
      condition,
      summary: {
        role,
        term: 3,
        leader: null,
        votedFor: null,
        votes: [id, id],
        commitIndex: 0,
        lastIndex: 0,
        log: [],
        match: {},
        snapshotIndex: 0,
        configuration: { voters: [], votersOld: [], learners: [] },
        assumptionBroken: null,
      },
    };
    return seatView(known, membership);
  }

  /** A stopped clock, set so that the sample timer has run for a third of its time. */
  const clock = { at: 1_000, since: 0, rate: 0 };
  const follower = seat('follower');
  const faceOf = (word: string): Face => ({
    key: null,
    word,
    colour: valueColour(word),
    isBehind: false,
  });
  // In a saved picture, a sample word would seem to be one that somebody wrote.
  const sample = $derived({ ...faceOf('pizza'), ...(only && { word: 'value' }) });

  interface Sample extends Pick<LookContext, 'face' | 'isCutOff'> {
    readonly mark: LegendMark;
    readonly seat: SeatView;
    readonly words: string | null;
  }
  const copies: readonly Sample[] = $derived([
    {
      mark: 'copy',
      seat: follower,
      words: 'A copy of the store. It shows the last write that it has executed',
    },
    {
      mark: 'pale',
      seat: follower,
      face: { ...(only ? sample : faceOf('soup')), isBehind: true },
      words: 'Pale: this copy is behind, or may be out of date',
    },
    {
      mark: 'fork',
      seat: {
        ...follower,
        fork: { of: 'command', index: 1, sides: [{ digest: '', seats: [id] }] },
      },
      words:
        'Part of a fork: copies have committed different things (≠). A later write can hide that, but not repair it',
    },
  ]);
  const nodes: readonly Sample[] = $derived([
    ...(room.screen.instances ? [] : copies),
    { mark: 'leader', seat: seat('leader'), words: words.roleLegend.leader },
    { mark: 'candidate', seat: seat('candidate'), words: words.roleLegend.candidate },
    {
      mark: 'timer',
      seat: { ...follower, timer: { setAt: 0, ticks: 3_000 } },
      words: words.roleLegend.follower,
    },
    {
      mark: 'no news',
      seat: { ...follower, stale: true },
      words: 'No news: this is its last known state. “Slow, not dead”: its device still answers',
    },
    { mark: 'crashed', seat: seat('follower', 'crashed'), words: 'Crashed: only its disk is left' },
    {
      mark: 'wiped',
      seat: seat('follower', 'wiped'),
      words: 'Its disk was wiped: its seat stays empty until the cluster is changed',
    },
    {
      mark: 'cut off',
      seat: follower,
      words: 'Cut off: it reaches no other replica',
      isCutOff: true,
    },
    { mark: 'paused', seat: seat('follower', 'paused'), words: 'Paused by its owner' },
    { mark: 'frozen', seat: seat('follower', 'frozen'), words: 'Frozen with the whole room' },
    {
      mark: 'device',
      seat: { ...follower, disk: { type: 'lying' } },
      words: 'Its clock or its disk has a fault',
    },
    {
      mark: 'declared',
      seat: { ...follower, liar: 'declared' },
      words: 'Lying: its owner says so, but nothing proves it',
    },
    {
      mark: 'convicted',
      seat: { ...follower, liar: 'convicted' },
      words: 'Convicted: its own signatures prove a lie',
    },
  ]);
</script>

<ul>
  {#each
    nodes.filter(({ mark, words }) => words && (only?.has(mark) ?? true)) as {
      seat,
      words,
      isCutOff,
      face = sample,
    } (words)
  }
    <li class="row loose small">
      <span class="sign">
        <RingNode
          {seat}
          {clock}
          context={{
            isCutOff,
            face: room.screen.instances || seat.condition === 'wiped' ? undefined : face,
            usualEra: 3,
          }}
          radius={21}
          voters={5}
          quorum={3}
        />
      </span>
      <Text value={words} />
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(230px, 1fr));
    gap: var(--s1) var(--s4);
  }

  li {
    min-height: 48px;
    line-height: 1.3;
  }

  .sign {
    padding: var(--s4) var(--s1) var(--s1);
  }
</style>
