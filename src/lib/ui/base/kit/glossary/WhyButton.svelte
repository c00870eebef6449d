<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { Rationale } from '#protocols/shared/contract/display/events.ts';
  import type ExplanationSheet from './ExplanationSheet.svelte';
  import { createExplanationOpener } from './open-explanation.ts';

  /** The “Why?” button after the sentence `about`. It opens the explanation `why`. */
  interface Props {
    readonly about: string;
    readonly why: Rationale;
    /** Gives the button that leads on from the explanation, as things stand at the press. */
    readonly actionNow?: () => ComponentProps<typeof ExplanationSheet>['action'];
  }
  const { about, why, actionNow }: Props = $props();
  const explain = createExplanationOpener();

  function onclick(event: Event) {
    // The button may be inside a link, which must not be followed.
    event.preventDefault();
    explain({ title: 'Why?', about, ...why, action: actionNow?.() });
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
