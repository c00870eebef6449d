<script lang="ts">
  import { currentBankSceneOf } from '#features/banks/device/game.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { setGlossarySubject } from '#ui/base/kit/glossary/subject-context.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { bankDictionary } from './glossary.ts';
  import { describeBankScene } from './round-text.ts';
  import { describeBanksProblem, type BanksModel } from './view.ts';

  /** The caption of a scene: a question with its answers, what to do and what happens, or the verdict. */
  interface Props {
    readonly model: BanksModel;
  }
  const { model }: Props = $props();
  setGlossarySubject(() => bankDictionary);

  const { view } = $derived(model);
  const { kind, round: place } = $derived(currentBankSceneOf(view.game));
  const { round, text, result } = $derived(describeBankScene(view));
  const status = $derived(describeBanksProblem(view) || result);
  const own = $derived(view.phone?.votes[place ?? 0] ?? null);
  const votes = $derived(view.board.votes[place ?? 0] ?? []);
  const voted = $derived(votes.reduce((sum, some) => sum + some, 0));

  const vote = (answer: number) => model.withPhone((phone) => (phone.votes[place ?? 0] = answer));
</script>

<div class="stack tight">
  {#if round && kind === 'verdict'}
    <p class="strong">
      <Text value="{round.question} {round.answers[round.right]}." />
      {#if own !== null}
        <span class={own === round.right ? 'tone-ok' : 'tone-unknown'}>
          <Text
            value={own === round.right ? 'You were right.' : `You said: “${round.answers[own]}”.`}
          />
        </span>
      {:else if voted > 0}
        <span class="soft"><Text value="{votes[round.right]} of {voted} said so." /></span>
      {/if}
    </p>
  {/if}
  <p class:strong={kind === 'question'}><Explained {text} /></p>
  {#if round && kind === 'question'}
    <div class="answers" role="group" aria-label="Your prediction">
      {#each round.answers as answer, i (answer)}
        {#if view.phone}
          <button
            type="button"
            class:primary={own === i}
            aria-pressed={own === i}
            onclick={() => vote(i)}
          >
            <Text value={answer} />
          </button>
        {:else}<p class="answer"><Text value={answer} /></p>{/if}
      {/each}
    </div>
    {#if !view.isAlone}<p class="soft">
        <Text value="{pluralize(voted, 'prediction')} so far." />
      </p>{/if}
  {/if}
  <p class="strong" class:changing={kind === 'play'} role="status"><Text value={status} /></p>
</div>

<style>
  .strong {
    font-weight: var(--semibold);
  }

  .answers {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(13em, 100%), 1fr));
    gap: var(--s2);
    margin-top: var(--s1);
  }

  button {
    height: auto;
    white-space: normal;
  }

  .answer {
    align-content: center;
    padding: 0.2em 0.6em;
    text-align: center;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
  }

  /* The buttons below must not move under a thumb. */
  @media (--phone) {
    .changing {
      min-height: 3lh;
    }
  }
</style>
