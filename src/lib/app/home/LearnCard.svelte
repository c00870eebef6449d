<script lang="ts">
  import ActionCard from '#ui/screens/entry/ActionCard.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { readCourseProgress } from '#features/workshop/ui/learn/progress.ts';

  /** Opens the first lesson, or continues the one where the user stopped. */
  const { bookmark, done } = $derived(readCourseProgress());

  function nextStep() {
    if (bookmark) return { href: `#/lessons/${bookmark.id}`, label: `Continue: ${bookmark.title}` };
    if (done.length > 0) return { href: '#/learn', label: 'Choose a lesson' };
    return { href: '#/lessons/one-list', label: 'Take the first lesson' };
  }
  const { href, label } = $derived(nextStep());
</script>

<ActionCard
  icon="book"
  title="Learn"
  text="Short lessons: guess what will happen, then try it. You need no account."
>
  <a class="button" {href}><Text value={label} /><Icon name="right" size={16} /></a>
</ActionCard>

<style>
  a {
    padding-inline: var(--s2);
  }
</style>
