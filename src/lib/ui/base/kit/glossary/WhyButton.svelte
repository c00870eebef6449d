<script lang="ts">
  import type { Rationale } from '#protocols/shared/contract/display/events.ts';
  import { createExplanationOpener } from './open-explanation.ts';

  /** The “Why?” button after the sentence `about`. It opens the explanation `why`. */
  const { about, why }: { readonly about: string; readonly why: Rationale } = $props();
  const explain = createExplanationOpener();

  function onclick(event: Event) {
    // The button may be inside a link, which must not be followed.
    event.preventDefault();
    explain({ title: 'Why?', about, ...why });
  }
</script>

<button class="quiet" type="button" aria-haspopup="dialog" {onclick}>Why?</button>

<style>
  button {
    /* Enlarges the touch target without moving the lines of text. */
    min-height: 0;
    margin-block: -6px;
    padding: 5px var(--s1);
    color: var(--ink);
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }
</style>
