<script lang="ts">
  import { lessonTitles } from '../glossary.ts';
  import Icon from './Icon.svelte';
  import Sheet from './Sheet.svelte';

  /** The meaning of a word or the reason for an event, and the lesson that shows it. */
  interface Props {
    readonly title: string;
    readonly text: string;
    readonly lesson: keyof typeof lessonTitles;
    readonly onClose: () => void;
  }
  const { title, text, lesson, onClose }: Props = $props();
</script>

<Sheet {title} {onClose}>
  <p>{text}</p>
  <!-- In a new tab, so that nobody loses a seat or a simulated run. -->
  <a class="button" href="#/lessons/{lesson}" target="_blank" rel="noopener">
    <Icon name="open" />Lesson: {lessonTitles[lesson]}<span class="unseen">(in a new tab)</span>
  </a>
</Sheet>

<style>
  p {
    font-size: var(--t-l);
  }
</style>
