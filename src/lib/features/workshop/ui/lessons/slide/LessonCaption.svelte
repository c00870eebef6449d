<script lang="ts">
  import type { LessonActions, LessonView, PersonalLessonView } from '../view.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { letteredAnswersOf } from '#features/workshop/lessons/votes/answer-letters.ts';
  import Countdown from './Countdown.svelte';
  import LetteredAnswer from './LetteredAnswer.svelte';
  import Predictions from './Predictions.svelte';
  import VoteNote from './VoteNote.svelte';
  import WallReason from './WallReason.svelte';

  /** The bottom of a lesson's slide, in reach of the thumb. It shows the answer choices, or a sentence and a button. */
  interface Props {
    readonly view: LessonView;
    readonly own: PersonalLessonView | null;
    readonly actions: LessonActions;
    /** Details of the room; `null` when the lesson is played alone. */
    readonly room: {
      readonly presenterName: string;
      readonly isPresenter: boolean;
      /** Whether this screen is a wall, which shows no details. */
      readonly isWall: boolean;
    } | null;
  }
  const { view, own, actions, room }: Props = $props();
  const { question, poll, phase, turn, progress } = $derived(view);
  const button = $derived(own?.button ?? '');
  const isOver = $derived(phase === 'result' || phase === 'verdict');
  const isWall = $derived(room?.isWall ?? false);
  /** A person with a button needs no other instruction than its label. */
  const lines = $derived(button === '' ? view.caption.split('\n') : ['It is your turn.']);
  const pressed = $derived(Math.max(0, view.actors - progress.waiting.length));
  let box: HTMLElement;

  // A pressed button disappears and loses the focus, so move the keyboard focus to this box.
  $effect(() => {
    void [phase, turn, button];
    if (document.activeElement === document.body) box.focus({ preventScroll: true });
  });
  $effect(() => {
    if (room && button !== '' && navigator.userActivation?.hasBeenActive) navigator.vibrate?.(60);
  });
</script>

<div
  class={[
    'caption',
    {
      asking: question,
      pictured: question && view.scene,
      ended: phase === 'verdict',
      large: isWall,
    },
  ]}
  bind:this={box}
  tabindex="-1"
>
  <div role="status">
    {#if question}
      {#if !isWall}
        <p class="unseen"><Text value="{question.given} {question.text}" /></p>
      {/if}
    {:else}
      {#if view.record && !isWall}<p class="soft note">Verdict</p>{/if}
      {#if view.setting !== ''}
        <p class="say"><Explained text={view.setting} /></p>
      {/if}
      {#each lines as text, i (i)}
        <p class={view.setting === '' ? 'say' : 'direction'}>
          <Explained {text} />
        </p>
      {/each}
      {#if poll?.why && !isWall}
        <p><Explained text={poll.why} /></p>
      {/if}
    {/if}
    {#if view.warning !== ''}
      <p class="warning tone-unknown"><Text value={view.warning} /></p>
    {/if}
    {#if !isWall}
      <p class="soft note">
        <Text
          value="{room ? view.source : ''} {button === '' ? view.status : ''}
        {own?.isAudience && !isOver
            ? 'You have no seat in this lesson, but you answer its questions.'
            : ''}
        {progress.isSlow && (room?.isPresenter ?? true)
            ? `${room ? '“Play again” tries' : 'In the menu, you can try'} again, and “Skip” ends the wait.`
            : ''}
        {isOver && !view.isUnexpected && own && room && !room.isPresenter
            ? `${room.presenterName} will start the next step.`
            : ''}"
        />
      </p>
    {/if}
  </div>
  {#if question && !poll}
    <div
      class={['answers', { many: question.answers.length > 3 }]}
      role="group"
      aria-label="Answers"
    >
      {#each letteredAnswersOf(question) as { answer, letter, text }, i (i)}
        {#if own}
          <button
            type="button"
            class={{ primary: own.chosen === answer }}
            aria-pressed={own.chosen === answer}
            disabled={phase === 'voted'}
            onclick={() => actions.answer(answer)}
          >
            <LetteredAnswer {letter} {text} />
            {#if own.chosen === answer}<Icon name="lock" />{/if}
          </button>
        {:else}
          <p><LetteredAnswer {letter} {text} /></p>
        {/if}
      {/each}
    </div>
    {#if !isWall}
      <p class="soft note">
        {#if room}
          <VoteNote {view} {own} />
        {:else if phase === 'ask'}
          <Text value="Guess first. Then you will see it happen." />
        {/if}
      </p>
    {/if}
  {:else if poll}
    <Predictions
      {poll}
      chosen={own?.chosen ?? null}
      isAlone={!room}
      hasQuestion={!isWall && !question}
    />
  {:else if button !== '' || own?.undo}
    <div class="do">
      {#if button !== ''}
        <button class="primary" type="button" onclick={() => actions.press()}>
          <Text value={button} />
        </button>
        <p class="soft note number">
          <Text
            value="{room && /Crash|Wipe|Switch off/.test(button)
              ? 'Your device itself is safe.'
              : ''}
            In {progress.secondsLeft} s, a bot does it for you."
          />
        </p>
      {/if}
      {#if own?.undo}
        <button type="button" onclick={() => actions.undo()}>
          <Text value={own.undo === 'press' ? 'Undo' : 'Undo changes from outside the lesson'} />
        </button>
      {/if}
    </div>
  {:else if room && view.actors > 0}
    <p class="presses row loose soft number">
      {#if view.actors > 1}
        <span class="row tight" role="group" aria-label="Have pressed">
          <Icon name="check" size="1.2em" /><Text value="{pressed} of {view.actors}" />
        </span>
      {/if}
      <Countdown icon="bot" label="A bot does it in" seconds={progress.secondsLeft} />
    </p>
  {/if}
</div>
{#if poll?.why && isWall}
  <WallReason><Explained text={poll.why} /></WallReason>
{/if}

<style>
  .caption {
    display: flex;
    gap: 0.6em 2em;
    align-items: center;
    min-height: 6.5em;
    outline: none;
  }

  [role='status'] {
    display: grid;
    flex: 1;
    gap: 0.3em;
    min-width: 0;
    line-height: 1.3;
  }

  .say {
    font-size: 1.3em;
    font-weight: var(--bold);
    line-height: 1.2;
    text-wrap: pretty;
  }

  /* The setting has the rule that people should learn, so an instruction below it is smaller. */
  .large .direction {
    font-size: 1.15em;
    line-height: 1.2;
  }

  .note {
    font-size: max(var(--t-s), 0.82em);
  }

  .warning {
    font-weight: var(--bold);
  }

  .presses {
    flex: none;
  }

  .do {
    display: grid;
    flex: 0 0 34%;
    gap: var(--s1);
  }

  .asking {
    --poll-width: 100%;

    flex-direction: column;
    gap: 0.3em;
    align-items: stretch;
    text-align: center;
  }

  .answers {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(7em, 1fr));
    gap: 0.5em;
  }

  .answers > * {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: 3.3em;
    padding: 0.3em 0.9em;
    font-weight: var(--bold);
    line-height: 1.2;
    text-align: left;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
  }

  .do .primary {
    min-height: 3.3em;
  }

  /* Leave the space to the picture. */
  .caption.pictured,
  .large:has(+ :global(.reason)) {
    min-height: auto;
  }

  .pictured .answers > * {
    min-height: max(44px, 2.2em);
  }

  /* No button appears or disappears at the verdict, so no space is reserved for one. */
  .ended:not(.large) {
    min-height: 0;
  }

  @media (--not-phone) {
    .large {
      min-height: 5.5em;
    }

    .large .say {
      font-size: 1.55em;
    }

    /* Smaller text leaves space for vote bars or further instructions. */
    .large:has(:global(.poll), .say + .say, .direction + .direction) .say {
      font-size: 1.35em;
    }

    .asking {
      --poll-size: 1.2em;
    }

    .caption:not(.pictured) .answers:has(> p) {
      font-size: 1.2em;
    }

    .pictured {
      --poll-size: 0.9em;
    }

    .many:has(> p) {
      grid-template-columns: repeat(auto-fit, minmax(28%, 1fr));
    }

    .many:has(> p:nth-child(4):last-child) {
      grid-template-columns: 1fr 1fr;
    }
  }

  @media (--phone) {
    .caption {
      flex-direction: column;
      align-items: stretch;
      min-height: 11em;
    }

    [role='status'] {
      align-content: start;
    }

    /* A long result must not push the warning out of view. */
    .warning {
      order: -1;
    }

    .say {
      font-size: 1.1em;
    }

    .do {
      flex: none;
    }

    .answers:not(.many) {
      grid-template-columns: 1fr;
    }

    .many:has(> :nth-child(4):last-child) {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
