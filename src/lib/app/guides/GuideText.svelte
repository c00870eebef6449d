<script lang="ts">
  /** The text of a guide, as `markdown.ts` has written it. */
  const { html }: { readonly html: string } = $props();
</script>

<article>
  <!-- eslint-disable-next-line svelte/no-at-html-tags -- built from our own Markdown, holds no untrusted text -->
  {@html html}
</article>

<style>
  article {
    max-width: 52rem;
    font-size: 1rem;
    line-height: 1.55;
  }

  article :global {
    :is(p, ul, ol, pre, .table) {
      margin-block: 0 var(--s4);
    }

    :is(h2, h3) {
      margin-block: var(--s6) var(--s3);
      scroll-margin-top: var(--s4);
    }

    h2 {
      font-size: 1.375rem;
    }

    h3 {
      margin-top: var(--s5);
      font-size: var(--t-l);
    }

    :is(ul, ol) {
      padding-left: 1.5em;
      list-style: revert;
    }

    li {
      margin-block: var(--s1);
    }

    img {
      max-width: 100%;
      height: auto;
      border: 1px solid var(--line);
      border-radius: var(--radius);
    }

    code {
      font: 0.875em var(--mono);
    }

    :not(pre) > code {
      padding: 1px 3px;
      background: var(--sunken);
      border-radius: 3px;
    }

    :is(pre, .table) {
      overflow-x: auto;
      background: var(--surface);
      border: 1px solid var(--line);
      border-radius: var(--radius);
    }

    pre {
      padding: var(--s3);
    }

    :is(th, td) {
      padding: var(--s2) var(--s3);
      font-size: var(--t-m);
      vertical-align: top;
    }

    tbody td {
      border-top: 1px solid var(--line);
    }
  }

  /* A long flag or address must not push the next column out of sight. */
  @media (--narrow) {
    article :global {
      :is(th, td) {
        padding: var(--s2);
        font-size: var(--t-s);
      }

      td code {
        display: inline-block;
        max-width: 36vw;
      }
    }
  }
</style>
