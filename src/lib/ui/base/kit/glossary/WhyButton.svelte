<script lang="ts">
  import type { Rationale } from '#protocols/shared/contract/display/events.ts';
  import { createExplanationOpener } from './open-explanation.ts';

  /** Stands after the sentence `about`, and gives its reason. */
  const { about, why }: { readonly about: string; readonly why: Rationale } = $props();
  const explain = createExplanationOpener();

  function onclick(event: Event) {
    // The line round it may be a link too.
    event.preventDefault();
    explain({ title: 'Why?', about, ...why });
  }
</script>

<button class="quiet" type="button" aria-haspopup="dialog" {onclick}>Why?</button>

<style>
  button {
    /* More room for a thumb, without moving the lines. */
    min-height: 0;
    margin-block: -6px;
    padding: 5px var(--s1);
    color: var(--ink);
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }
</style>
