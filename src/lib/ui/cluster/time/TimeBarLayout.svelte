<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getTimeTravel } from './time-travel-context.ts';
  import LookBackButton from './LookBackButton.svelte';
  import TimeBar, { type TimeBarHeader } from './TimeBar.svelte';
  import TimeShortcuts from './TimeShortcuts.svelte';

  /** For a slide: a picture with a time bar that is always open. In the past of a room, a dark frame surrounds them. */
  interface Props {
    readonly header: TimeBarHeader | null;
    readonly status?: Snippet | undefined;
    readonly children: Snippet;
  }
  const { header, status, children }: Props = $props();
  const timeTravel = getTimeTravel();
  const isAway = $derived(timeTravel().picture !== null && timeTravel().isOpen);
</script>

<TimeShortcuts timeTravel={timeTravel()} />

<div class="frame" class:past={isAway}>
  {@render children()}
  <div class="time-bar row surface" class:away={isAway} class:dark={isAway}>
    <TimeBar {header} {status} />
    {#if isAway}<LookBackButton />{/if}
  </div>
</div>

<style>
  .frame {
    --frame: light-dark(#131e27, #2b3943);

    display: flex;
    flex-direction: column;
    gap: var(--s3);
    min-width: 0;
    min-height: 0;
    margin: var(--s3) 0 var(--s3) var(--s3);
  }

  /* The frame shows the past, everything outside it the present. It takes no space, so that nothing moves. */
  .past {
    background: var(--frame);
    border-radius: var(--radius-l);
    box-shadow: 0 0 0 4px var(--frame);
  }

  .time-bar {
    padding-inline: var(--s2);
  }

  .time-bar > :global(section) {
    flex: 1;
    min-width: 0;
  }

  .away {
    background: var(--frame);
    border-color: transparent;
  }

  @media (--phone) {
    .time-bar {
      display: grid;
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
      border-radius: 0;
    }

    .frame {
      display: block;
      margin: 0;
    }

    .past {
      background: none;
      border: 3px solid var(--frame);
      border-radius: 0;
      box-shadow: none;
    }
  }

  /* The ring stands apart. */
  @media (--phone-sideways) {
    .past {
      border-width: 0;
    }
  }
</style>
