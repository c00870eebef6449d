<script lang="ts" module>
  const tabs = [
    { href: '#/learn', title: 'Lessons', text: 'Guided: a question, an experiment, a result.' },
    { href: '#/explore', title: 'Explore', text: 'Free: you decide what happens next.' },
  ] as const;
</script>

<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';

  /** The tabs *Lessons* and *Explore*. Each has its own address, so they are links. */
  const { current }: { current: (typeof tabs)[number]['href'] } = $props();
</script>

<nav aria-label="Ways to learn">
  {#each tabs as { href, title, text } (href)}
    <a {href} aria-current={href === current ? 'page' : undefined}>
      <strong><Text value={title} /></strong>
      <span class="small soft"><Text value={text} /></span>
    </a>
  {/each}
</nav>

<style>
  nav {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 21rem));
    gap: var(--s4);
    margin-bottom: var(--s4);
    border-bottom: 1px solid var(--line-strong);
  }

  a {
    display: grid;
    align-content: start;
    margin-bottom: -1px;
    padding-bottom: var(--s2);
    border-bottom: 3px solid transparent;
    text-decoration: none;
  }

  a:hover {
    border-color: var(--line-strong);
  }

  a[aria-current] {
    border-color: var(--ink);
  }

  strong {
    font-size: 1.25rem;
  }
</style>
