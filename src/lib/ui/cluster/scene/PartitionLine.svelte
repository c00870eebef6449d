<!-- The line between two sides of a partition. Its words stand on `--ground`. -->
<p><span>cut off</span></p>

<style>
  p {
    display: grid;
    place-content: center;
    font-weight: var(--bold);
    color: var(--fail);
    background: repeating-linear-gradient(currentColor 0 0.5em, transparent 0 0.9em) center / 0.2em
      100% no-repeat;
  }

  span {
    padding-inline: 0.4em;
    background: var(--ground, var(--surface));
    writing-mode: vertical-rl;
  }
</style>
