<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { FaultBudgetView } from '#ui/cluster/lies/forensics.ts';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import FaultBudget from '#ui/cluster/stage/FaultBudget.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import RoomBadges from './RoomBadges.svelte';
  import RoomTools from '#ui/panels/layout/RoomTools.svelte';
  import type { SheetKind } from '#ui/panels/layout/RoomTools.svelte';
  import SignalingNote from '#ui/cluster/status/SignalingNote.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { countActiveLiars } from '#ui/cluster/lies/fault-budget.ts';
  import { describeFaultMargin, describeQuorumCounts } from '#ui/cluster/status/status-text.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The bar at the top: the room, the epoch, and whether it can still commit. */
  interface Props {
    readonly header: RoomHeader;
    readonly seats: readonly SeatView[];
    /** `null` before the first epoch. */
    readonly budget: FaultBudgetView | null;
    readonly onSheet: (kind: SheetKind) => void;
    readonly onLeave: () => void;
    /** The facilitator's tools. */
    readonly children: Snippet;
  }
  const { header, seats, budget, onSheet, onLeave, children }: Props = $props();
  const titles = { lecture: 'lecture pace', wifi: 'Wi-Fi pace', fast: 'fast pace' } as const;
  const profileLabel = $derived(
    typeof header.profile === 'string' ? titles[header.profile] : 'measured pace',
  );
  const timeTravel = getTimeTravel();
  const room = getRoomProtocol();
  const hope = $derived(
    describeFaultMargin(header, room.screen.terms, countActiveLiars(budget, seats)),
  );
</script>

<header class="toolbar" class:full={header.facilitator}>
  <h1 class="unseen"><Text value="Room {header.code}" /></h1>
  <button
    class="code mono"
    type="button"
    onclick={() => onSheet('invite')}
    aria-label="Room {header.code}: show code and QR"
  >
    <Icon name="qr" /><span translate="no">{header.code}</span>
  </button>
  <div class="what">
    <div class="first wrap spread">
      <p class="vitals number">
        <Text value={timeTravel().picture ? 'Now: ' : ''} /><Explained
          text={describeQuorumCounts(header)}
        />:
        <span class="tone-{hope.tone}"><Text value={hope.text} /></span>
      </p>
      <span class="signaling"><SignalingNote signaling={header.signaling} /></span>
    </div>
    <p class="small soft about row wrap">
      <Explained text="Epoch {header.epoch}, {header.protocolTitle}, {profileLabel}" />
      {#if budget}
        <span class:usual={budget.declared.length === 0}>
          <FaultBudget {budget} {seats} title={header.protocolTitle} />
        </span>
      {/if}
      <RoomBadges {header} />
    </p>
  </div>
  <RoomTools {onSheet} {onLeave} {children} />
</header>

<style>
  header {
    gap: var(--s2) var(--s3);
  }

  .code {
    flex: none;
    padding-inline: var(--s3);
    font-size: var(--t-l);
    font-weight: var(--bold);
    letter-spacing: 0.06em;
  }

  .what {
    flex: 1;
    min-width: 0;
  }

  .first {
    gap: 0 var(--s2);
  }

  .vitals {
    font-weight: var(--semibold);
    line-height: 1.25;
  }

  .about {
    gap: 0 var(--s2);
  }

  @media (--phone) {
    header {
      flex-wrap: wrap;
      gap: 0 var(--s2);
      padding: 2px var(--s1) 2px var(--s2);
    }

    .what {
      order: 3;
      flex: 1 1 100%;
      min-width: 0;
      padding-block: 2px;
    }

    .vitals {
      font-size: var(--t-s);
    }

    .about {
      font-size: var(--t-xs);
    }

    .about :global(.budget) {
      font-weight: var(--regular);
      line-height: 1.2;
    }

    /* While nobody lies, the line above says the same. */
    .usual {
      display: none;
    }

    .code {
      min-height: 40px;
      padding-inline: var(--s2);
    }

    /* It says something here only if there is a problem. */
    .signaling {
      display: none;
    }

    .signaling:has(:global(.bad)) {
      display: block;
    }
  }

  /* A facilitator has three more tools, and the bar must stay one row. */
  @media (--very-narrow), (--phone-sideways) {
    .code {
      font-size: var(--t-m);
    }

    .full .code :global(svg) {
      display: none;
    }
  }
</style>
