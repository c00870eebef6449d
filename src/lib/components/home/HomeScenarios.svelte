<script lang="ts">
  /** The gallery on the first page. It needs all protocols, so it is loaded only once somebody scrolls to it. */
  let isSeen = $state(false);

  function watch(element: HTMLElement) {
    const observer = new IntersectionObserver(
      (entries) => (isSeen ||= entries.some(({ isIntersecting }) => isIntersecting)),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }
</script>

<section aria-label="Scenarios">
  <h2><a href="#/scenarios">Watch scenarios</a></h2>
  <p class="soft small">
    See what goes wrong in a cluster, step by step, and which rule prevents it.
  </p>
  {#if isSeen}
    {#await import('./Gallery.svelte') then { default: Gallery }}<Gallery />{:catch}
      <p>The scenarios could not be loaded.</p>
    {/await}
  {/if}
  <div {@attach watch}></div>
</section>

<style>
  h2 {
    font-size: var(--t-l);
  }

  div {
    margin-top: var(--s6);
  }
</style>
