<script lang="ts">
  import { tick } from 'svelte';
  import {
    possibleGameMoves,
    decidingMoveOf,
    reachableDecisionsOf,
    findGameLoop,
    networkGameReplicaNames,
    newNetworkGame,
    playGameMove,
    playSplittingStrategy,
    type CoinMode,
    type NetworkGameState,
  } from './game.ts';
  import { describeGameMove, describeGameStatus } from './game-text.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import MoveChoices from './MoveChoices.svelte';
  import PossibleOutcomes from './PossibleOutcomes.svelte';
  import Scoreboard from './Scoreboard.svelte';
  import ReplicaTriangle from './ReplicaTriangle.svelte';

  /** The impossibility result of Fischer, Lynch and Paterson as a game, and how a coin (Ben-Or) circumvents it. */
  const coins: readonly CoinMode[] = ['off', 'on'];
  const flip = () => (Math.random() < 0.5 ? 0 : 1);
  const movesOf = ({ phases }: NetworkGameState) => phases.flatMap(({ moves }) => moves);

  let game = $state.raw(newNetworkGame('off'));
  let sentences = $state.raw<readonly string[]>([]);
  let scores = $state.raw<readonly number[]>([]);
  let again: HTMLElement;
  const [next] = $derived(possibleGameMoves(game));
  const verdict = $derived(describeGameStatus(game));

  async function advance(to: NetworkGameState) {
    sentences = movesOf(to).slice(movesOf(game).length).map(describeGameMove);
    game = to;
    if (!decidingMoveOf(to)) return;
    if (to.coin === 'on') scores = [...scores, to.phases.length];
    await tick();
    again.focus();
  }

  function begin(coin: CoinMode) {
    game = newNetworkGame(coin);
    sentences = [];
  }

  function turnCoinOn() {
    begin('on');
    again.focus();
  }

  function playMany() {
    const games = Array.from({ length: 100 }, () =>
      playSplittingStrategy(newNetworkGame('on'), flip),
    );
    scores = [...scores, ...games.map(({ phases }) => phases.length)];
  }
</script>

<Page title="You are the network" section="learn">
  <div class="top row wrap spread">
    <p>
      <Text
        value="Keep three replicas from agreeing on tea or soup. Each reports what it wants. Two
        equal reports make a proposal, and two equal proposals a decision. One replica may be down,
        so each waits for only one other. You choose which."
      />
    </p>
    <SegmentedControl
      label="Coin"
      options={coins.map((coin) => `Coin ${coin}`)}
      chosen={coins.indexOf(game.coin)}
      onChoose={(i) => begin(coins[i] ?? 'off')}
    />
  </div>
  <div class="game stack">
    <section class="goal row wrap spread surface" aria-label="How it stands" aria-live="polite">
      <div>
        <strong class="title"><Text value={verdict.title} /></strong>
        <p class="small"><Text value={verdict.text} /></p>
      </div>
      <PossibleOutcomes endings={reachableDecisionsOf(game)} size={44} />
    </section>
    <section class="picture surface" aria-label="The replicas"><ReplicaTriangle {game} /></section>
    <section class="surface" aria-label="Your move">
      {#if next}
        <h2>
          <Text
            value="Phase {game.phases.length}: whose {next.step} reaches {networkGameReplicaNames[
              next.to
            ]}
            first?"
          />
        </h2>
        <MoveChoices {game} onChoose={(move) => advance(playGameMove(game, move, flip))} />
      {/if}
      <div class="more row wrap">
        {#if next}
          <button
            type="button"
            onclick={() => advance(playSplittingStrategy(game, flip, game.phases.length))}
          >
            Play this phase for me
          </button>
        {/if}
        <button
          bind:this={again}
          class={{ primary: !next }}
          type="button"
          onclick={() => begin(game.coin)}
        >
          New game
        </button>
        {#if findGameLoop(game)}
          <button class="primary" type="button" onclick={turnCoinOn}>Turn the coin on</button>
        {:else if game.coin === 'on'}
          <button type="button" onclick={playMany}>Play 100 games for me</button>
        {/if}
      </div>
    </section>
    <section class="told surface" aria-label="What happened">
      <h2>What happened</h2>
      <ol class="small" aria-live="polite">
        {#each sentences as sentence, i (i)}
          <li><Text value={sentence} /></li>
        {:else}
          <li>
            <Text value="Ana and Ben want tea, and Eva wants soup." />
          </li>
        {/each}
      </ol>
    </section>
    <section class="surface" aria-label="Score"><Scoreboard {game} {scores} /></section>
  </div>
  <p class="small soft after">
    <Text
      value="Fischer, Lynch and Paterson proved in 1985 that a network whose messages may take any
      time can do this to every deterministic protocol that tolerates one crash. The game runs the
      rules of Ben-Or’s protocol, and the lamps come from trying every order of messages. Next:"
    />
    <a href="#/lessons/toss-for-it">the lesson</a>, or <a href="#/alone/benor">a whole cluster</a>.
  </p>
</Page>

<style>
  .top p,
  .goal > div {
    flex: 1 1 18rem;
    max-width: 46rem;
  }

  .game {
    margin: var(--s2) 0;
  }

  section {
    min-width: 0;
    padding: var(--s2) var(--s3);
  }

  .game section :global(h2) {
    margin: var(--s2) 0;
    font-size: var(--t-m);
  }

  .title {
    font-size: var(--t-l);
  }

  .more {
    margin: var(--s2) 0 var(--s1);
  }

  @media (--not-narrow) {
    .game {
      grid-template-columns: 2fr 3fr;
    }

    .picture {
      grid-area: 1 / 1 / 3;
      align-content: center;
    }
  }
</style>
