<script lang="ts">
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { applicantNumberOf } from '#ui/cluster/status/signaling-view.ts';

  /** Tells a guest who was removed from the hall, or has missed a roll call, how to get back in. */
  const { id }: { readonly id: MemberId } = $props();
</script>

<div class="stack loose" role="status">
  <p>
    You were removed, or you missed a roll call. To come back with your score, tell the lecturer
    this number:
  </p>
  <p class="large mono" data-guest-number><Text value={applicantNumberOf(id)} /></p>
</div>

<style>
  div {
    place-content: center;
    padding: 0.6em var(--edge);
    text-align: center;
  }

  .large {
    font-size: 3em;
    font-weight: var(--bold);
  }
</style>
