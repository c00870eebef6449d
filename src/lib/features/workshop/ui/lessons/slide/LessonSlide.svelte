<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import type { LessonActions, LessonView } from '../view.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';
  import { setGlossarySubject } from '#ui/base/kit/glossary/subject-context.ts';
  import { bankDictionary } from '#features/banks/ui/glossary.ts';
  import { printerDictionary } from '#features/printer/ui/glossary.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { setOwnSeatId } from '#ui/cluster/scene/own-seat-context.ts';
  import Scene from '#ui/cluster/scene/Scene.svelte';
  import { allFeaturePanelUis } from '../panel-uis.ts';
  import SlideLayout from '#ui/cluster/stage/SlideLayout.svelte';
  import AgendaItemBody from './AgendaItemBody.svelte';
  import AgendaItemCaption from './AgendaItemCaption.svelte';
  import ExperimentResults from './ExperimentResults.svelte';
  import LessonCaption from './LessonCaption.svelte';
  import LessonPicture from './LessonPicture.svelte';
  import LessonSteps from './LessonSteps.svelte';
  import Turnout from './Turnout.svelte';
  import VerdictBody from './VerdictBody.svelte';

  /** A lesson's slide on a phone, a laptop or a wall: the picture on top, and the one possible action below. */
  interface Props {
    readonly view: LessonView;
    readonly actions: LessonActions;
    /** Details of the room; `null` when the lesson is played alone. */
    readonly room: {
      presenterName: string;
      isPresenter: boolean;
      isWall: boolean;
      /** The id of this tab's person, if the screen is theirs alone. */
      self?: string | null;
    } | null;
    /** Draws messages and timers over the ring. The hall has no overlay, because it gets no traces. */
    readonly overlay?: ComponentProps<typeof LessonPicture>['overlay'];
    /** Whether the simulation is paused. Only a lesson played alone can pause. */
    readonly isPaused?: boolean;
    /** More buttons above the picture of a running step or a result. */
    readonly pictureTools?: Snippet;
    /** Draws an agenda's scenario. A screen that omits this snippet shows only the scenario's captions. */
    readonly scenario?: Snippet<[route: string]> | undefined;
    readonly corner?: Snippet;
    readonly notes?: Snippet;
    /** Extra content that the verdict's slide shows below the results. */
    readonly ending?: Snippet | undefined;
    readonly foot: Snippet;
  }
  const {
    view,
    actions,
    room,
    overlay,
    isPaused = false,
    pictureTools,
    scenario,
    corner,
    notes,
    ending,
    foot,
  }: Props = $props();
  const { question, record } = $derived(view);
  const dictionaries = { printer: printerDictionary, banks: bankDictionary };
  setGlossarySubject(() => (view.application ? dictionaries[view.application] : 'protocols'));
  const isWall = $derived(room?.isWall ?? false);
  const own = $derived(isWall ? null : view.own);
  const self = $derived(view.isSimulated ? null : (room?.self ?? null));
  setOwnSeatId(() => self);
  const secrets = $derived(own ? [...own.secrets, ...own.testimonies] : []);
  const turnInRoom = $derived(room && view.turn);
  /** In a room, the secret card is hidden again at each new step. */
  let isCardOpen = $derived(turnInRoom === null);
  let isCardSeen = $derived(turnInRoom === null);
  /** Whether the person must still open their card before they can confirm that they have read it. */
  const isCardDue = $derived(!isCardSeen && Boolean(own?.button && secrets.length));
  const toCard: LessonActions = {
    answer: (answer) => actions.answer(answer),
    undo: () => actions.undo(),
    press: () => setCardOpen(true),
  };

  function setCardOpen(isOpen: boolean) {
    isCardOpen = isOpen;
    isCardSeen ||= isOpen;
  }
</script>

<SlideLayout {isWall} {notes} {foot} isCaptionFirst={record !== null && !view.item}>
  {#snippet head()}<LessonSteps {view} {isWall} />{@render corner?.()}{/snippet}
  {#if view.groupResults}
    <ExperimentResults {view} results={view.groupResults} {isWall} />
  {:else if view.item && !question}
    <AgendaItemBody {view} {isWall} {scenario} />
  {:else if record}
    <VerdictBody {view} results={record.results} {isWall} hasSources={room !== null} {ending} />
  {:else if !question && (view.scene || !view.isHidden)}
    <LessonPicture
      {view}
      {self}
      isSimulated={!room || view.isSimulated}
      {isPaused}
      large={isWall}
      {overlay}
      tools={pictureTools}
    />
  {:else}
    <div class={['text', { large: isWall, pictured: view.scene }]} {@attach isWall && fitToHeight}>
      {#if secrets.length}
        <div class={['secret', { open: isCardOpen }]}>
          <Disclosure
            title={room ? 'Your secret card. Hide your screen, then tap.' : 'What they say'}
            icon="lock"
            bind:isOpen={() => isCardOpen, setCardOpen}
          >
            {#each secrets as text, i (i)}
              <p><Text value={text} /></p>
            {/each}
          </Disclosure>
        </div>
      {/if}
      {#if question}
        {#if view.scene}
          <section class="situation" aria-label="Picture of the question">
            <Scene scene={view.scene} featureUis={allFeaturePanelUis} />
          </section>
        {/if}
        <p class="given"><Explained text={question.given} /></p>
        <div class="asked">
          <h2 dir="auto"><Text value={question.text} /></h2>
          {#if room}<Turnout {view} />{/if}
        </div>
      {:else if view.isHidden && !secrets.length}
        <h2>The cards are secret</h2>
        {#if !isWall}
          <p class="soft">The screens show the replicas again after you have guessed.</p>
        {/if}
      {/if}
    </div>
  {/if}
  {#snippet caption()}
    {#if view.item && !question}
      <AgendaItemCaption {view} {isWall} />
    {:else}
      <LessonCaption
        {view}
        own={own && isCardDue ? { ...own, button: 'Show my card' } : own}
        actions={isCardDue ? toCard : actions}
        {room}
      />
    {/if}
  {/snippet}
</SlideLayout>

<style>
  .text {
    display: grid;
    gap: 0.8em;
    align-content: center;
    width: min(100%, 46em);
    margin: 0 auto;
    padding: 0.6em var(--edge);
  }

  .large {
    align-content: safe center;
    width: 100%;
    padding-inline: 6vw;
    overflow: hidden;
    font-size: max(var(--t-s), var(--fit, 1) * 1.5em);
    line-height: 1.25;
  }

  .given {
    font-size: 1.1em;
  }

  h2 {
    font-size: 1.65em;
  }

  .asked {
    display: grid;
    gap: inherit;
  }

  /* The picture gets the whole width, and the height that the words leave. */
  .text.pictured {
    display: flex;
    flex-direction: column;
    gap: 0.2em;
    width: 100%;
    padding: 0 var(--edge) 0.4em;
    overflow-x: clip;
    font-size: 1em;
    line-height: 1.25;
  }

  .pictured .asked {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1em;
    align-items: baseline;
    justify-content: space-between;
  }

  .situation {
    --scene-type-min: 0.6em;

    display: flex;
    flex: 1;
  }

  .large.pictured .given {
    font-size: 1.3em;
  }

  .large .situation {
    --scene-type-min: 0.3em;
  }

  @media (--phone) {
    .pictured .given {
      font-size: 0.95em;
    }

    .pictured h2 {
      font-size: 1.2em;
    }
  }

  @media (--phone-sideways) {
    .pictured {
      overflow-y: auto;
    }
  }

  .secret {
    padding: 0 var(--s3);
    font-weight: var(--semibold);
    background: var(--raised);
    border: 2px dashed var(--line-strong);
    border-radius: var(--radius-l);
  }

  /* Give all secret cards the same height, whatever their text. */
  .secret.open {
    min-height: 12em;
  }

  .secret :global(.toggle) {
    gap: var(--s2);
    min-height: 3em;
    padding-block: var(--s2);
    color: var(--ink-soft);
  }

  @media (--short) {
    .text {
      gap: 0.4em;
    }
    .given {
      font-size: 1em;
    }
    h2 {
      font-size: 1.3em;
    }
  }
</style>
