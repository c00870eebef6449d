<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';

  /** What is special about Synod: three facts, and a picture of a laptop and two phones with the server apart. */
  const facts = [
    ['Real replicas.', 'Tabs and phones form one database.'],
    ['Peer-to-peer.', 'They talk over WebRTC.'],
    ['No server in the consensus.', 'A server introduces them, and relays only if WebRTC fails.'],
  ] as const;
  const replicas = [
    { x: 60, y: 15 },
    { x: 14, y: 71 },
    { x: 106, y: 71 },
  ];
</script>

<div>
  <svg viewBox="0 0 132 92" aria-hidden="true">
    <path class="signaling" d="M108 12H82M119 24l-7 28" />
    <path class="server" d="M109 3h21v9h-21zM109 12h21v9h-21zM113 7.5h3M113 16.5h3" />
    <path class="links" d="M60 15 14 71h92z" />
    <rect x="40" y="2" width="40" height="26" rx="3" />
    <path class="base" d="M35 29h50" />
    <rect x="3" y="53" width="22" height="36" rx="4" />
    <rect x="95" y="53" width="22" height="36" rx="4" />
    {#each replicas as { x, y } (x)}
      <circle cx={x} cy={y} r="6.5" />
    {/each}
    <text x="60" y="86" translate="no">WebRTC</text>
  </svg>
  <ul class="soft">
    {#each facts as [fact, detail] (fact)}
      <li>
        <strong><Text value={fact} /></strong> <Text value={detail} />
      </li>
    {/each}
  </ul>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: min(132px, 30%) minmax(0, 1fr);
    gap: var(--s4);
    align-items: center;
  }

  ul {
    display: grid;
    gap: var(--s1);
    padding: 0;
    line-height: 1.3;
    text-wrap: pretty;
    list-style: none;
  }

  strong {
    color: var(--ink);
  }

  path {
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  rect {
    fill: var(--raised);
    stroke: var(--ink-soft);
    stroke-width: 1.5;
  }

  circle {
    fill: var(--term-0);
    stroke: var(--ink);
  }

  text {
    font-size: 12px;
    font-weight: var(--semibold);
    text-anchor: middle;
    fill: var(--ok);
  }

  .links {
    stroke: var(--ok);
    stroke-width: 2.5;
  }

  .base {
    stroke: var(--ink-soft);
    stroke-width: 3;
  }

  .server,
  .signaling {
    stroke: var(--ink-faint);
  }

  .signaling {
    stroke-dasharray: 1 3;
  }
</style>
