<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { LessonView } from '../view.ts';

  /** The *Back* and *Next* buttons of a lesson played alone. */
  interface Props {
    readonly view: LessonView;
    /** The label of the *Next* button at the verdict. */
    readonly after: string;
    readonly isLookingBack: boolean;
    /** Goes to the previous slide; `undefined` if there is none. */
    readonly onBack: (() => void) | undefined;
    readonly onNext: () => void;
  }
  const { view, after, isLookingBack, onBack, onNext }: Props = $props();
  const label = $derived.by(() => {
    const { phase, step, steps } = view;
    if (isLookingBack) return 'Forward';
    if (phase === 'verdict') return after;
    if (view.isUnexpected) return 'Try again';
    if (phase === 'result') return step + 1 < steps.length ? 'Next step' : 'See the verdict';
    return 'Skip';
  });
  const isDue = $derived(isLookingBack || view.phase === 'result' || view.phase === 'verdict');
</script>

<div>
  <button type="button" disabled={!onBack} onclick={onBack}>Back</button>
  <button
    type="button"
    class={{ primary: isDue }}
    data-advances={!isLookingBack || undefined}
    onclick={onNext}
  >
    <Text value={label} />
  </button>
</div>

<style>
  div {
    display: flex;
    gap: var(--s2);
    margin-left: auto;
  }
</style>
