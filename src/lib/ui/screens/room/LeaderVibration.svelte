<script lang="ts">
  import { eraColour } from '#ui/base/kit/colours.ts';
  import { type SeatView, isSeatAlive, isLeading } from '#ui/cluster/model/seat-view.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';

  /** Tells a person that their replica has just become the leader. Presses pass through it, and end it. */
  interface Props {
    /** As they are now, not in the past. */
    readonly seats: readonly SeatView[];
    readonly quorum: number;
  }
  const { seats, quorum }: Props = $props();

  const shownMs = 4_000;
  /** More names do not fit the bar. */
  const namedMax = 5;
  const room = getRoomProtocol();
  const terms = $derived(room.screen.terms);
  const mine = $derived(seats.find((seat) => seat.mine));
  const self = $derived(mine?.id);
  /** The term or view that it leads; `null` also if the leader changes with every decision. */
  const era = $derived(
    mine?.summary?.role === 'leader' && terms.stillLeads ? mine.summary.term : null,
  );
  const voters = $derived(seats.filter(({ membership }) => membership !== 'learner'));

  let isShown = $state(false);
  let watched: typeof self;
  const hide = () => (isShown = false);
  $effect(() => {
    // A screen that opens on a leader has not seen it become one.
    const hasJustWon = era !== null && watched === self;
    watched = self;
    isShown = hasJustWon;
    if (!hasJustWon) return;
    // Not all browsers can vibrate, and none before the first press.
    if (navigator.userActivation?.hasBeenActive) navigator.vibrate?.(200);
    const timer = setTimeout(hide, shownMs);
    return () => clearTimeout(timer);
  });

  function answerOf(seat: SeatView): 'you' | 'yes' | 'not yet' | 'silent' {
    const { summary } = seat;
    if (seat.mine) return 'you';
    if (summary?.term === era && (summary.leader ?? summary.votedFor) === self) return 'yes';
    return isSeatAlive(seat) ? 'not yet' : 'silent';
  }
  const icons = { you: 'check', yes: 'check', 'not yet': 'clock', silent: 'close' } as const;
</script>

<svelte:window onpointerdown={hide} onkeydown={hide} />

<div aria-live="polite">
  {#if isShown && mine && isLeading(mine)}
    <div class="frame" style:--era={eraColour(era, terms.firstEra)}>
      <div class="card row loose">
        <Icon name="crown" size={24} />
        <strong>You lead now</strong>
        <p><Text value="In {terms.era} {era}, your replica puts the commands in order." /></p>
        {#if voters.length <= namedMax}
          <ul class="row loose small" aria-hidden="true">
            {#each voters as seat (seat.id)}
              {@const answer = answerOf(seat)}
              <li class="row tight">
                <Icon name={icons[answer]} size={14} /><b translate="no">{seat.name}</b><Text
                  value={answer}
                />
              </li>
            {/each}
          </ul>
        {/if}
        <p class="needed"><b><Text value="{quorum} of {voters.length}" /></b> must be with you.</p>
      </div>
    </div>
  {/if}
</div>

<style>
  div[aria-live] {
    display: contents;
  }

  /* It covers only the top bar: the sentence, the ring and the controls stay in sight. */
  .frame {
    position: fixed;
    inset: 0;
    z-index: 10;
    border: 6px solid var(--era);
    border-top: 0;
    pointer-events: none;
  }

  /* It leaves the tools free: nobody should press what they cannot see. */
  .card {
    flex-wrap: wrap;
    gap: 0 var(--s3);
    align-content: center;
    height: 52px;
    margin-right: 110px;
    padding-inline: var(--s2);
    overflow: hidden;
    color: var(--on-term);
    font-size: var(--t-s);
    line-height: 1.2;
    background: var(--era);
    border-end-end-radius: var(--radius-l);
  }

  strong {
    font-size: var(--t-l);
  }

  ul,
  .needed {
    display: none;
  }

  @media (--wide) {
    .card {
      margin-right: 600px;
    }

    ul {
      display: flex;
    }

    .needed {
      display: block;
    }
  }

  @media (--phone) {
    .card {
      height: 45px;
    }

    /* A screen reader still gets it. */
    p {
      position: absolute;
      clip-path: inset(50%);
    }
  }
</style>
