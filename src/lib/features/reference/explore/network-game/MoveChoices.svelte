<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import ValueIcon from '#ui/cluster/protocols/benor/ValueIcon.svelte';
  import {
    possibleGameMoves,
    reachableDecisionsOf,
    networkGameReplicaNames,
    type NetworkGameState,
    type NetworkGameMove,
  } from './game.ts';
  import { describeMoveAction, describeMoveReason } from './game-text.ts';
  import { bitLabel } from '#ui/cluster/protocols/benor/phases.ts';
  import PossibleOutcomes from './PossibleOutcomes.svelte';

  /** One button for each of the two votes that could reach the next replica first, with the effect of that choice. */
  interface Props {
    readonly game: NetworkGameState;
    readonly onChoose: (move: NetworkGameMove) => void;
  }
  const { game, onChoose }: Props = $props();
</script>

<div class="choices">
  <!-- The buttons are keyed by position, so that they keep the keyboard focus from one move to the next. -->
  {#each possibleGameMoves(game) as move, i (i)}
    <button type="button" onclick={() => onChoose(move)}>
      <span class="who row">
        <ValueIcon value={move.received} /><Text
          value="{networkGameReplicaNames[move.from]}: {bitLabel(move.received)}"
        />
      </span>
      <strong>
        <Text value="{networkGameReplicaNames[move.to]} {describeMoveAction(move)}." />
      </strong>
      <span class="why small soft"><Text value={describeMoveReason(move)} /></span>
      <PossibleOutcomes endings={reachableDecisionsOf(game, move)} size={28} />
    </button>
  {/each}
</div>

<style>
  .choices {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s2);
  }

  button {
    flex-direction: column;
    gap: var(--s1);
    align-items: stretch;
    min-width: 0;
    padding: var(--s2);
    line-height: 1.3;
    text-align: left;
  }

  .who {
    justify-content: center;
    min-height: var(--touch);
    color: var(--surface);
    background: var(--ink);
    border-radius: var(--radius);
  }

  .why {
    flex: 1;
    font-weight: var(--regular);
  }
</style>
