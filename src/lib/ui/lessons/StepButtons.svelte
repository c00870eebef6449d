<script lang="ts">
  import type { LessonView } from './view.ts';

  /** Back and forward, for whoever conducts. */
  interface Props {
    readonly view: LessonView;
    /** The label of what follows the verdict. */
    readonly after: string;
    readonly isAlone?: boolean;
    readonly onBack: () => void;
    readonly onNext: () => void;
  }
  const { view, after, isAlone = false, onBack, onNext }: Props = $props();
  const label = $derived.by(() => {
    const { phase, step, steps } = view;
    if (phase === 'verdict') return after;
    if (phase === 'result') return step + 1 < steps.length ? 'Next step' : 'See the verdict';
    if (isAlone) return 'Skip';
    if (phase === 'voted') return 'Go on';
    return phase === 'ask' ? 'Close the vote' : phase === 'act' ? 'Let a bot do it' : 'Skip';
  });
  const isDue = $derived(['voted', 'result', 'verdict'].includes(view.phase));
</script>

<div>
  <button type="button" onclick={onBack}>{view.record ? 'Again' : 'Back'}</button>
  <!-- The second click of a double click would skip what the first has begun. -->
  <button type="button" class:primary={isDue} onclick={({ detail }) => detail < 2 && onNext()}>
    {label}
  </button>
</div>

<style>
  div {
    display: flex;
    gap: var(--s2);
    margin-left: auto;
  }
</style>
