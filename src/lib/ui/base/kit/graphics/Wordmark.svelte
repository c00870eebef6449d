<!-- Synod's name and logo: five seats, one of them the leader. -->
<span class="mark" translate="no">
  <svg viewBox="0 0 32 32" aria-hidden="true">
    <circle class="ring" cx="16" cy="17.5" r="11" />
    <circle cx="26.5" cy="14.1" r="3.6" />
    <circle cx="22.5" cy="26.4" r="3.6" />
    <circle cx="9.5" cy="26.4" r="3.6" />
    <circle cx="5.5" cy="14.1" r="3.6" />
    <circle class="lead" cx="16" cy="6.5" r="5.5" />
  </svg>
  Synod
</span>

<style>
  .mark {
    display: inline-flex;
    align-items: center;
    gap: 0.32em;
    font-weight: var(--bold);
    letter-spacing: -0.02em;
  }

  svg {
    width: 1.25em;
    height: 1.25em;
    fill: currentColor;
  }

  .ring {
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
  }

  .lead {
    fill: var(--term-0);
  }
</style>
