<script lang="ts">
  import { recast, sceneIn, scenes, switched } from '#features/banks/device/game.ts';
  import { epsilonsMs, type BankSwitches } from '#features/banks/device/messages.ts';
  import Choice from '#ui/base/kit/Choice.svelte';
  import { duration } from '#ui/base/kit/words/durations.ts';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { turnScene, presenceOf, type BanksTable } from './view.ts';

  /** Moves the game on. After the rounds, it has the switches. */
  interface Props {
    readonly table: BanksTable;
  }
  const { table }: Props = $props();

  const { game, board, isAlone } = $derived(table.view);
  const { kind, round, cues } = $derived(sceneIn(game));
  const { epsilonMs, hasRecord, hasCommitWait } = $derived(game.switches);
  const next = $derived(scenes[game.scene + 1]);
  const nextWords = $derived.by(() => {
    if (next?.kind === 'question') return 'Next round';
    if (next?.kind === 'verdict') return 'Verdict';
    if (next?.round === null) return 'Free play';
    return kind === 'question' ? 'Try it' : 'Next';
  });
  let isSetting = $state(false);

  const recastScene = () => table.lead((before) => recast(before, presenceOf(board)));
  const turn = (change: Partial<BankSwitches>) => table.lead((before) => switched(before, change));
  function toggleAutomatic() {
    const isAutomatic = !game.isAutomatic;
    table.lead((before) => ({ ...before, isAutomatic }));
  }
</script>

{#if game.scene > 0}
  <button class="quiet" type="button" onclick={() => turnScene(table, 'back')}>Back</button>
{/if}
{#if cues.length > 0 && !isAlone}
  <button class="quiet" type="button" onclick={recastScene}>Again with other people</button>
{:else if kind === 'play'}
  <button class="quiet" type="button" onclick={() => turn({})}>Start again</button>
{/if}
{#if kind === 'play' && (!isAlone || round === null)}
  <button class="quiet" type="button" onclick={toggleAutomatic}>
    <Text value={game.isAutomatic ? 'Let people press' : 'Press for everybody'} />
  </button>
{/if}
{#if round === null}
  <button type="button" aria-haspopup="dialog" onclick={() => (isSetting = true)}>Rules</button>
{:else}
  <button class="primary" type="button" onclick={() => turnScene(table, 'next')}>
    <Text value={nextWords} />
  </button>
{/if}

{#if isSetting}
  <Sheet title="Rules of the banks" onClose={() => (isSetting = false)}>
    <p class="soft">After each change, every account begins again with 100.</p>
    <label class="checkable">
      <input
        type="checkbox"
        checked={!hasRecord}
        onchange={() => turn({ hasRecord: !hasRecord })}
      />
      The teller alone decides
    </label>
    <label class="checkable">
      <input
        type="checkbox"
        checked={hasCommitWait}
        onchange={() => turn({ hasCommitWait: !hasCommitWait })}
      />
      Commit wait
    </label>
    <div class="row wrap">
      <span>Clocks promise</span>
      <Choice
        label="Clocks promise"
        options={epsilonsMs.map((ms) => `± ${duration(ms)}`)}
        chosen={epsilonsMs.indexOf(epsilonMs)}
        onChoose={(i) => turn({ epsilonMs: epsilonsMs[i] ?? epsilonMs })}
      />
    </div>
  </Sheet>
{/if}
