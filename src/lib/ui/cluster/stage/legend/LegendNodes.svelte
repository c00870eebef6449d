<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { type SeatView, seatView, type SeatViewInput } from '#ui/cluster/model/seat-view.ts';
  import { eraColour } from '#ui/base/kit/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import NodeMarks from '../ring/NodeMarks.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { Membership } from '#runtime/room/membership.ts';

  /** Explains how replicas look. The same component draws them in the ring. */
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

  const nodes: readonly { seat: SeatView; words: string | null; class: string }[] = $derived([
    { seat: seat('leader'), words: words.legend.leader, class: 'leader' },
    {
      seat: seat('candidate'),
      words: words.legend.candidate,
      class: 'candidate',
    },
    {
      seat: seat('follower'),
      words: words.legend.follower,
      class: 'timed',
    },
    {
      seat: seat('follower'),
      words:
        'Stale: nothing heard lately, so this is its last known state. “Slow, not dead”: its device still answers',
      class: 'stale',
    },
    { seat: seat('follower', 'crashed'), words: 'Crashed: only its disk is left', class: 'gone' },
    {
      seat: seat('follower', 'wiped'),
      words: 'Its disk was wiped: the seat stays empty until the next epoch',
      class: 'gone',
    },
    { seat: seat('follower', 'paused'), words: 'Paused by its owner', class: '' },
    { seat: seat('follower', 'frozen'), words: 'Frozen with the whole room', class: '' },
    {
      seat: { ...seat('follower'), liar: 'declared' },
      words: 'Says it lies: its owner has declared this, but nothing proves it',
      class: '',
    },
    {
      seat: { ...seat('follower'), liar: 'convicted' },
      words: 'Caught lying: its own signatures prove it',
      class: '',
    },
  ]);
</script>

<ul>
  {#each nodes.filter((node) => node.words) as node (node.words)}
    <li class="row loose">
      <svg viewBox="-34 -44 68 80" aria-hidden="true">
        {#if node.class === 'timed'}<circle
            class="timer"
            r="29.5"
            pathLength="1"
            transform="rotate(-90)"
          />{/if}
        <circle
          class="body {node.class}"
          r="24"
          fill={node.class === 'gone' ? 'var(--sunken)' : eraColour(3, words.firstEra)}
        />
        {#if node.class === 'stale'}
          <pattern
            id="legend-hatch"
            width="6"
            height="6"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
          >
            <path class="hatch" d="M0 0V6" />
          </pattern>
          <circle r="24" fill="url(#legend-hatch)" />
        {/if}
        <NodeMarks seat={node.seat} radius={24} voters={5} quorum={3} labels="below" />
      </svg>
      <Text value={node.words} />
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
    font-size: var(--t-s);
    line-height: 1.3;
  }

  svg {
    flex: none;
    width: 52px;
    height: 60px;
    overflow: visible;
  }

  .body {
    stroke: var(--ink);
    stroke-width: 1.5;
  }

  .body.leader {
    stroke-width: 3.5;
  }

  .body.candidate {
    stroke-width: 2.5;
    stroke-dasharray: 5 3;
  }

  .body.gone {
    stroke: var(--line-strong);
    stroke-dasharray: 3 4;
  }

  .timer {
    fill: none;
    stroke: var(--ink-soft);
    stroke-width: 3;
    stroke-dasharray: 0.62 1;
  }

  .hatch {
    stroke: var(--on-term);
    stroke-opacity: 0.55;
    stroke-width: 2;
  }
</style>
