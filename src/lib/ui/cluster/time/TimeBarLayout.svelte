<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getTimeTravel } from './time-travel-context.ts';
  import TimeBar, { type TimeBarHeader } from './TimeBar.svelte';

  /** The time bar, and everything that depends on its position. In the past, a dark frame surrounds them. */
  interface Props {
    readonly header: TimeBarHeader | null;
    readonly status?: Snippet | undefined;
    readonly children: Snippet;
  }
  const { header, status, children }: Props = $props();
  const timeTravel = getTimeTravel();
</script>

<div class="frame" class:past={timeTravel().picture !== null && timeTravel().isOpen}>
  {@render children()}
  <TimeBar {header} {status} />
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

  @media (--phone) {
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
