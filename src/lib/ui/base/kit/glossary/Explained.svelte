<script lang="ts" module>
  import { SvelteSet } from 'svelte/reactivity';
  import { splitAtGlossaryWords, type GlossaryEntry } from './glossary.ts';

  /**
   * The glossary words on screen, oldest first. Only a word's oldest occurrence is underlined, so underlines rarely
   * move.
   */
  const visibleWords = new SvelteSet<HTMLElement>();
  /** The observer is created lazily, so that the component can also render outside a browser. */
  let observer: IntersectionObserver | undefined;
  function noteVisibility(changes: readonly IntersectionObserverEntry[]): void {
    for (const { target, isIntersecting } of changes) {
      visibleWords[isIntersecting && target.isConnected ? 'add' : 'delete'](target as HTMLElement);
    }
  }
  /** Identifies repeats of a word. Each dialog counts separately, so the word is underlined again there. */
  const keyOf = (node: HTMLElement): string =>
    `${node.dataset['word']} ${node.closest('dialog')?.ariaLabel}`;
  const underlined = $derived([
    ...new Map([...visibleWords].reverse().map((node) => [keyOf(node), node.id])).values(),
  ]);

  function watch(node: HTMLElement) {
    observer ??= new IntersectionObserver(noteVisibility);
    observer.observe(node);
    return () => {
      observer?.unobserve(node);
      visibleWords.delete(node);
    };
  }
</script>

<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { createExplanationOpener } from './open-explanation.ts';
  import { getGlossarySubject } from './subject-context.ts';

  /** Renders a text with clickable glossary terms. Each term is clickable once per screen. Never use it in a button. */
  const { text }: { readonly text: string } = $props();
  const id = $props.id();
  const subject = getGlossarySubject();
  const explain = createExplanationOpener();
  const pieces = $derived(splitAtGlossaryWords(text, subject()));
  /** The key that re-creates the sentence for the browser's translator. It changes with the words, but not with numbers. */
  const wording = $derived(
    JSON.stringify(pieces.map((one) => (one.isVerbatim ? one : one.text.replace(/\d+/g, '0')))),
  );

  // The attributes that make a span act as a button. Swapping in a real button would move the text, and screen readers
  // would read it again.
  function pressable({ name, text, lesson }: GlossaryEntry) {
    const onclick = (event: Event) => {
      event.preventDefault();
      explain({ title: name, text, lesson });
    };
    const onkeydown = (event: KeyboardEvent) => {
      if (event.key === 'Enter' || event.key === ' ') onclick(event);
    };
    return { role: 'button', tabindex: 0, 'aria-haspopup': 'dialog', onclick, onkeydown } as const;
  }
</script>

<span>
  <!-- Works like {#key}, which needs an anchor node that the browser's translator may remove. {#each} inserts the new
       item before the old one instead. -->
  {#each [wording] as key (key)}
    <span>
      {#each pieces as { text: piece, word, isVerbatim }, i (i)}
        {#if word}
          {const own = $derived(`${id}-${word.name}`)}
          {const isUnderlined = $derived(underlined.includes(own))}
          <span
            id={own}
            data-word={word.name}
            translate={isVerbatim ? 'no' : undefined}
            {@attach watch}
            {...isUnderlined ? pressable(word) : {}}
          >
            <Text value={piece} />
          </span>
        {:else if isVerbatim}
          <span translate="no">{piece}</span>
        {:else}
          <Text value={piece} />
        {/if}
      {/each}
    </span>
  {/each}
</span>

<style>
  [role='button'] {
    /* Enlarges the touch target without moving the lines of text. */
    position: relative;
    padding-block: var(--s1);
    text-decoration: underline dotted;
    text-decoration-thickness: max(1.5px, 0.06em);
    text-underline-offset: 0.2em;
    cursor: help;
  }
</style>
