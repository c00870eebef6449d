<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Attachment } from 'svelte/attachments';

  /** A part of a screen that is drawn from what other tabs say. If drawing it fails, the rest of the screen goes on. */
  const { children }: { readonly children: Snippet } = $props();

  const retryMs = 2_000;

  /** The next traces may be drawable again. */
  function retry(reset: () => void): Attachment {
    return () => {
      const timer = setTimeout(reset, retryMs);
      return () => clearTimeout(timer);
    };
  }
</script>

<svelte:boundary onerror={(error) => reportError(error)}>
  {@render children()}
  {#snippet failed(_, reset)}
    <p class="small soft" {@attach retry(reset)}>
      This part cannot be drawn now. The room goes on.
    </p>
  {/snippet}
</svelte:boundary>
