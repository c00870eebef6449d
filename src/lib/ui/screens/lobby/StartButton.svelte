<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { startLabel } from '#ui/panels/epoch/epoch-text.ts';
  import type { LobbyView } from './lobby-view.ts';

  /** Starts the first cluster, and says how many bots that adds. */
  interface Props {
    readonly view: LobbyView;
    readonly onStart: () => Promise<void>;
    /** Draws the button in the quiet style, for the menu of a wall. */
    readonly quiet?: boolean;
  }
  const { view, onStart, quiet = false }: Props = $props();
  /** Whether a start is in progress. It can take seconds, because guests from the hall must connect. */
  let isStarting = $state(false);

  async function start() {
    isStarting = true;
    await onStart().finally(() => (isStarting = false));
  }
</script>

<button class={quiet ? 'quiet' : 'primary'} type="button" aria-busy={isStarting} onclick={start}>
  <Icon name="play" />
  <Text
    value={isStarting ? 'Starting…' : startLabel(view.header.protocol, view.seatPlan.missingBots)}
  />
</button>

<style>
  .primary {
    min-height: 52px;
    font-size: var(--t-l);
    text-wrap: balance;
  }

  @media (--phone) {
    .primary {
      min-height: var(--touch);
      padding-inline: var(--s2);
      font-size: var(--t-m);
    }
  }
</style>
