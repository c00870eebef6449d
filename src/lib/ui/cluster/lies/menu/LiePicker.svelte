<script lang="ts">
  import { flushSync, untrack } from 'svelte';
  import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
  import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LiarView } from '../evidence/forensics.ts';
  import { loadLieMenu } from './lie-and-bug-menus.ts';
  import LieCards from './LieCards.svelte';
  import TwoWords from './TwoWords.svelte';

  /** Offers the first lie's two words, and the protocol's menu. *Start lying* stays visible even in a short window. */
  interface Props {
    readonly protocol: RoomProtocolName;
    readonly liar: LiarView;
    readonly isLeader: boolean;
    readonly onBehave: (behaviours: readonly Behaviour[]) => void;
    readonly onWrite?: (() => void) | undefined;
  }
  const { protocol, liar, isLeader, onBehave, onWrite }: Props = $props();
  // Props are new objects on each render. Deriving a plain string makes sure that the menu loads only once.
  const name = $derived(protocol);
  const loading = $derived(loadLieMenu(name));
  const { title, signed, terms } = $derived(protocolNamed(name));
  const note = $derived.by(() => {
    if (liar.f > 0) return '';
    return signed
      ? `Here, ${title} tolerates no liar.`
      : `${title} tolerates no liar, and its messages are not signed: nobody can prove a lie.`;
  });

  // The sheet stays as it is if the leader changes while somebody reads it.
  const wasLeader = untrack(() => isLeader);
  let showsMenu = $state(false);
  let picker: HTMLElement;

  function showMenu() {
    flushSync(() => (showsMenu = true));
    picker.querySelector<HTMLElement>('input:checked')?.focus();
  }
</script>

<div bind:this={picker}>
  {#await loading}
    <p class="small soft" role="status">Loading the lies…</p>
  {:then menu}
    {const { n, f, otherLiars } = $derived(liar)}
    {const [first] = $derived(menu({ n, f, liarCount: otherLiars + 1, isLeader: wasLeader }))}
    {#if first?.tellsWords && liar.others.length > 1 && !showsMenu}
      <TwoWords lie={first} {liar} leader={terms.roles.leader} {onBehave} onOtherLies={showMenu} />
    {:else if first}
      <LieCards {menu} {liar} {isLeader} {note} {onBehave} {onWrite} />
    {:else}
      <p class="small"><Text value="Nobody has written a lie for {title} yet." /></p>
    {/if}
  {:catch}
    <p class="small tone-fail" role="alert">
      The lies could not be loaded. Check your network, and reload the page.
    </p>
  {/await}
</div>
