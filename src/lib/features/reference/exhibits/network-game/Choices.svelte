<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import Dish from '#ui/cluster/protocols/benor/Dish.svelte';
  import { possibleMoves, endingsOf, playerNames, type Game, type GameMove } from './game.ts';
  import { deedOf, reasonOf } from './words.ts';
  import { wordOf } from '#ui/cluster/protocols/benor/room.ts';
  import Lamps from './Lamps.svelte';

  /** The two votes that can arrive first, each with what would follow. */
  interface Props {
    readonly game: Game;
    readonly onChoose: (move: GameMove) => void;
  }
  const { game, onChoose }: Props = $props();
</script>

<div class="choices">
  <!-- By position, so that the keyboard's focus stays. -->
  {#each possibleMoves(game) as move, i (i)}
    <button type="button" onclick={() => onChoose(move)}>
      <span class="who row">
        <Dish value={move.heard} /><Text value="{playerNames[move.from]}: {wordOf(move.heard)}" />
      </span>
      <strong><Text value="{playerNames[move.to]} {deedOf(move)}." /></strong>
      <span class="why small soft"><Text value={reasonOf(move)} /></span>
      <Lamps endings={endingsOf(game, move)} size={28} />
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
