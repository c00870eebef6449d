<script lang="ts">
  import { formatLastSeen } from '#ui/base/kit/text/amounts.ts';
  import type { SeatOfferView } from '#ui/base/kit/text/notices.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Lists the seats that are stored in this browser and not used by any tab, each with a button to rejoin. */
  interface Props {
    readonly offers: readonly SeatOfferView[];
    readonly busy: boolean;
    readonly onResume: (offer: SeatOfferView['id']) => void;
  }
  const { offers, busy, onResume }: Props = $props();
  const openedAt = Date.now();
</script>

<ul>
  {#each offers as { id, name, code, lastSeen } (id)}
    <li class="listed">
      <p>
        <bdi translate="no">{name}</bdi>
        <span class="small soft">
          <Text value="Room" /> <span class="mono" translate="no">{code}</span><Text
            value=", {formatLastSeen(lastSeen, openedAt)}"
          />
        </span>
      </p>
      <button type="button" disabled={busy} onclick={() => onResume(id)}>
        Come back<span class="unseen"><Text value="as {name}" /></span>
      </button>
    </li>
  {/each}
</ul>
