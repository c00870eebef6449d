<script lang="ts">
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { releaseVersion } from '#runtime/version/version.ts';
  import { isWorkKept } from '#ui/base/work/stored-work.ts';

  /** The footer of all pages. */
  const { onForgotten }: { readonly onForgotten: () => void } = $props();

  let outcome = $state('');
  const note = $derived.by(() => {
    if (outcome !== '') return outcome;
    return isWorkKept()
      ? 'Your keys, logs, agendas, code and progress are kept in this browser.'
      : 'This browser cannot keep new work: its storage is full or switched off.';
  });

  async function forget() {
    try {
      const { forgetMe } = await import('./forget-me.ts');
      outcome = await forgetMe();
      onForgotten();
    } catch {
      outcome = 'This did not work. Reload the page, and try again.';
    }
  }
</script>

<footer class="small soft">
  <div class="page-width">
    <nav class="wrap" aria-label="More">
      <a href="#/guides">Guides</a>
      <a href="#/preflight">Check this device</a>
      <a href="#/rooms#saved-run">Play a saved run</a>
      <a href="#/about">About</a>
    </nav>
    <div class="forget row spread">
      <p>
        <Text value="Version" /> <span translate="no">{releaseVersion}</span>.
        <span id="forget-note" aria-live="polite"><Text value={note} /></span>
      </p>
      <ConfirmButton
        label="Forget me"
        confirm="Delete all of it?"
        onConfirm={forget}
        describedBy="forget-note"
      />
    </div>
  </div>
</footer>

<style>
  footer {
    padding-block: var(--s3);
    border-top: 1px solid var(--line);
  }

  .page-width {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s6);
    justify-content: space-between;
  }

  nav {
    gap: 0 var(--s5);
  }

  a {
    align-content: center;
    min-height: var(--touch);
  }

  .forget {
    gap: var(--s3);
  }

  .forget :global(button) {
    flex: none;
  }
</style>
