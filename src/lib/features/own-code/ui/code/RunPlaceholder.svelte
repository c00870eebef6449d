<script lang="ts">
  import GuideLink from '#ui/base/site/GuideLink.svelte';

  /** Shown while there is no run to display. It explains how to get one. */
</script>

<ol>
  <li>
    <strong>Write</strong>
    <span class="soft">
      Every replica runs your file. “What to write” lists the steps of this stage.
    </span>
  </li>
  <li>
    <strong>Check</strong>
    <span class="soft">The simulator plays this stage and all earlier ones, in many runs.</span>
  </li>
  <li>
    <strong>Mend</strong>
    <span class="soft">
      A run that fails appears here, with your variables and the lines that ran in each step. After
      an edit, it plays again.
    </span>
  </li>
  <li>
    <GuideLink to="writing-code" title="Writing your own Raft" />
    <GuideLink to="judging-a-course" title="Judging a course" />
  </li>
</ol>

<style>
  ol {
    display: grid;
    flex: 1;
    gap: var(--s4);
    place-content: center;
    padding: var(--s4);
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius-l);
  }

  li {
    display: grid;
    max-width: 26em;
  }
</style>
