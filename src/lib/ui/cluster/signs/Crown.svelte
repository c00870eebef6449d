<!-- The sign of a leader. It is `--crown` wide, by default 1.2em. -->
<svg class="crown" viewBox="0 0 30 21" aria-hidden="true">
  <path d="M2.5 21 0 4.5 8.5 10 15 0l6.5 10L30 4.5 27.5 21Z" />
</svg>

<style>
  svg {
    display: block;
    flex: none;
    width: var(--crown, 1.2em);
    fill: currentColor;
  }
</style>
