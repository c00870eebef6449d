<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Menu from '#ui/base/kit/overlays/Menu.svelte';
  import Note from '#ui/base/kit/Note.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import LessonSlide from '../slide/LessonSlide.svelte';
  import SceneTraffic from '../slide/SceneTraffic.svelte';
  import StepButtons from '../slide/StepButtons.svelte';
  import type { LessonActions, LessonView } from '../view.ts';
  import type { AloneLessonPlayer } from './alone-lesson-player.svelte.ts';

  /**
   * The slide of a lesson played alone. *Pause* is above the picture. As in a room, the footer has a menu, *Back* and
   * *Next*.
   */
  interface Props {
    readonly alone: AloneLessonPlayer;
    readonly actions?: LessonActions;
    readonly place?: LessonView['place'];
    /** An error message about the link that opened the lesson, if the link was invalid. */
    readonly problem?: string;
    /** The label of the *Next* button at the verdict. */
    readonly after: string;
    readonly onAfter: () => void;
    /** Called when *Back* is pressed on the first slide. */
    readonly onBefore?: () => void;
    readonly corner: Snippet;
    /** More items of the menu. */
    readonly menu?: Snippet;
    readonly ending?: Snippet;
  }
  const {
    alone,
    actions = alone,
    place,
    problem = '',
    after,
    onAfter,
    onBefore,
    corner,
    menu,
    ending,
  }: Props = $props();
  $effect(() => alone.play());

  const view = $derived({ ...alone.view, place });
  let isProblemRead = $state(false);
</script>

<LessonSlide {view} {actions} room={null} isPaused={alone.isPaused} {corner} {ending}>
  {#snippet notes()}
    {#if problem !== '' && !isProblemRead && view.step === 0}
      <div class="note">
        <Note
          text={problem}
          label="The link"
          icon="warning"
          tone="unknown"
          action={{ label: 'OK', onPress: () => (isProblemRead = true) }}
        />
      </div>
    {/if}
  {/snippet}
  {#snippet overlay(scene, seats)}<SceneTraffic traffic={alone.traffic} {scene} {seats} />{/snippet}
  {#snippet pictureTools()}
    {#if view.phase !== 'result'}
      <button class="compact" type="button" onclick={() => alone.togglePause()}>
        <Icon name={alone.isPaused ? 'play' : 'pause'} />
        <Text value={alone.isPaused ? 'Resume' : 'Pause'} />
      </button>
    {/if}
  {/snippet}
  {#snippet foot()}
    <Menu label="Menu" icon="menu" opensUp>
      <button type="button" disabled={view.phase === 'ask'} onclick={() => alone.playAgain()}>
        <Icon name="restart" />
        <Text value={alone.restartsLesson ? 'Play the lesson again' : 'Play this step again'} />
      </button>
      {@render menu?.()}
    </Menu>
    <StepButtons
      {view}
      {after}
      isLookingBack={alone.isLookingBack}
      onBack={alone.hasSlideBefore ? () => alone.back() : onBefore}
      onNext={() => (view.record ? onAfter() : alone.next())}
    />
  {/snippet}
</LessonSlide>
