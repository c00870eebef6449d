<script lang="ts">
  import type { GroupBoard, GroupSeatPicture } from '#runtime/hall/group-messages.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { groupStateLabel } from './board-text.ts';
  import GroupSeatSign from './GroupSeatSign.svelte';
  import GroupStateSign from './GroupStateSign.svelte';

  /** The legend for the symbols on the groups' small rings. A broken group has the symbol of its victim. */
  const { verb }: { readonly verb: GroupBoard['verb'] } = $props();
  const seats: Readonly<Record<string, Partial<GroupSeatPicture>>> = {
    leads: {},
    crashed: { condition: 'crashed' },
    paused: { condition: 'paused' },
    'cut off': { condition: 'cut off' },
    lying: { liar: 'lies' },
    convicted: { liar: 'convicted' },
    forked: { condition: 'forked' },
    stopped: { condition: 'stopped' },
    bot: { name: null },
  };
  const states = ['commits', 'no quorum', 'stalled', 'starting', 'silent'] as const;
</script>

<ul class="small soft" aria-label="Legend">
  {#each states as state (state)}
    <li><GroupStateSign {state} /><Text value={groupStateLabel(state, verb)} /></li>
  {/each}
  {#each Object.entries(seats) as [word, seat] (word)}
    <li class="seat">
      <span>
        <GroupSeatSign
          seat={{ name: '', condition: 'running', liar: null, ...seat }}
          isLeader={word === 'leads'}
        />
      </span>
      <Text value={word} />
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(7.5em, 1fr));
  }

  li {
    display: grid;
    grid-template-columns: 1.7em auto;
    align-items: center;
    line-height: 1.45;
  }

  /* Leaves space for the crown above the leader's symbol. */
  li:not(.seat) + .seat {
    margin-top: 0.6em;
  }

  .seat > span {
    font-size: 0.52em;
  }
</style>
