<script lang="ts">
  import {
    withNextBankPlayers,
    currentBankSceneOf,
    bankScenes,
    withBankSwitches,
  } from '#features/banks/device/game.ts';
  import { clockEpsilonsMs, type BankSwitches } from '#features/banks/device/messages.ts';
  import SegmentedControl from '#ui/base/kit/SegmentedControl.svelte';
  import { formatDuration } from '#ui/base/kit/text/durations.ts';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { changeBankScene, presenceByAccount, type BanksModel } from './view.ts';

  /** Moves the game on. After the rounds, it has the switches. */
  interface Props {
    readonly model: BanksModel;
  }
  const { model }: Props = $props();

  const { game, board, isAlone } = $derived(model.view);
  const { kind, round, scriptedPayments } = $derived(currentBankSceneOf(game));
  const { epsilonMs, hasRecord, hasCommitWait } = $derived(game.switches);
  const next = $derived(bankScenes[game.scene + 1]);
  const nextLabel = $derived.by(() => {
    if (next?.kind === 'question') return 'Next round';
    if (next?.kind === 'verdict') return 'Verdict';
    if (next?.round === null) return 'Free play';
    return kind === 'question' ? 'Try it' : 'Next';
  });
  let isSetting = $state(false);

  const replaceParticipants = () =>
    model.updateGame((before) => withNextBankPlayers(before, presenceByAccount(board)));
  const setSwitches = (change: Partial<BankSwitches>) =>
    model.updateGame((before) => withBankSwitches(before, change));
  function toggleAutomatic() {
    const isAutomatic = !game.isAutomatic;
    model.updateGame((before) => ({ ...before, isAutomatic }));
  }
</script>

{#if game.scene > 0}
  <button class="quiet" type="button" onclick={() => changeBankScene(model, 'back')}>Back</button>
{/if}
{#if scriptedPayments.length > 0 && !isAlone}
  <button class="quiet" type="button" onclick={replaceParticipants}>Again with other people</button>
{:else if kind === 'play'}
  <button class="quiet" type="button" onclick={() => setSwitches({})}>Start again</button>
{/if}
{#if kind === 'play' && (!isAlone || round === null)}
  <button class="quiet" type="button" onclick={toggleAutomatic}>
    <Text value={game.isAutomatic ? 'Let people press' : 'Press for everybody'} />
  </button>
{/if}
{#if round === null}
  <button type="button" aria-haspopup="dialog" onclick={() => (isSetting = true)}>Rules</button>
{:else}
  <button class="primary" type="button" onclick={() => changeBankScene(model, 'next')}>
    <Text value={nextLabel} />
  </button>
{/if}

{#if isSetting}
  <Sheet title="Rules of the banks" onClose={() => (isSetting = false)}>
    <p class="soft">After each change, every account begins again with 100.</p>
    <label class="checkable">
      <input
        type="checkbox"
        checked={!hasRecord}
        onchange={() => setSwitches({ hasRecord: !hasRecord })}
      />
      The teller alone decides
    </label>
    <label class="checkable">
      <input
        type="checkbox"
        checked={hasCommitWait}
        onchange={() => setSwitches({ hasCommitWait: !hasCommitWait })}
      />
      Commit wait
    </label>
    <div class="row wrap">
      <span>Clocks promise</span>
      <SegmentedControl
        label="Clocks promise"
        options={clockEpsilonsMs.map((ms) => `± ${formatDuration(ms)}`)}
        chosen={clockEpsilonsMs.indexOf(epsilonMs)}
        onChoose={(i) => setSwitches({ epsilonMs: clockEpsilonsMs[i] ?? epsilonMs })}
      />
    </div>
  </Sheet>
{/if}
