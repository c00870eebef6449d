<script lang="ts">
  import LegendMessages from './LegendMessages.svelte';
  import LegendMarks from './LegendMarks.svelte';
  import LegendNodes from './LegendNodes.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Explains every mark on the screen and every keyboard shortcut. */
  interface Props {
    readonly onClose: () => void;
  }
  const { onClose }: Props = $props();
  const room = getRoomProtocol();
  const all = [
    ['Space', 'play or pause'],
    ['← →', 'one event back or on; with Shift, to an important event'],
    ['Home', 'to the start'],
    ['End', 'back to live, or to the end'],
    ['?', 'this legend'],
    ['c', 'to the command line'],
    ['m', 'what was measured'],
    ['w', 'steps and messages of all replicas'],
    ['f', 'freeze or resume the room (facilitator)'],
    ['g', 'split into groups; Enter then starts them (facilitator)'],
    ['p', 'people: rename, remove, hide a value (facilitator)'],
    ['PageDown', 'in lessons: the next step; on the wall also → (facilitator)'],
    ['PageUp', 'in lessons: look back at the page before; on the wall also ← (facilitator)'],
    ['b', 'in lessons, on the wall: blank it, or show it again (facilitator)'],
    ['Tab', 'from replica to replica; Enter shows what you can do with one'],
    ['← → on a replica', 'in a partition: moves it to that side (facilitator)'],
    ['Esc', 'closes what is open; then like End'],
  ] as const;
  const keys = $derived(all.filter(([key]) => key !== 'c' || !room.screen.instances));
</script>

<Sheet title="Legend" {onClose} wide>
  <LegendNodes />
  <LegendMessages />
  <LegendMarks />
  <section>
    <h3>Keys</h3>
    <dl>
      {#each keys as [key, what] (key)}
        <dt><kbd translate="no">{key}</kbd></dt>
        <dd><Text value={what} /></dd>
      {/each}
    </dl>
  </section>
  <p class="soft small">
    In a room, this screen shows the replicas of others as they last reported. When this tab is cut
    off, it gets no news, and draws them grey. It never guesses.
  </p>
</Sheet>

<style>
  h3 {
    margin-bottom: var(--s2);
    font-size: var(--t-m);
  }

  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--s1) var(--s3);
  }

  kbd {
    display: inline-block;
    min-width: 2em;
    padding: 1px 6px;
    font: inherit;
    font-weight: var(--semibold);
    text-align: center;
    border: 1px solid var(--line-strong);
    border-radius: 4px;
    background: var(--raised);
  }
</style>
