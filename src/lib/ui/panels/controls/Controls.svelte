<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
  import type { ReplicaControls } from '#runtime/controls/actions.ts';
  import ConvictionList from '#ui/cluster/lies/ConvictionList.svelte';
  import UnstoredWrites, { showsUnstoredWrites } from './device/UnstoredWrites.svelte';
  import ForkEvidence from '#ui/cluster/lies/ForkEvidence.svelte';
  import LeaderActions from './LeaderActions.svelte';
  import Dock from './Dock.svelte';
  import Panel from '#ui/base/kit/Panel.svelte';
  import MyLies from '#ui/cluster/lies/MyLies.svelte';
  import type { ControlsView } from './controls-view.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The controls of one replica and its client, with the evidence against liars. */
  interface Props {
    readonly view: ControlsView;
    readonly controls: ReplicaControls;
    /** The moment at which somebody looks back in a room; the controls are closed meanwhile. */
    readonly past: StagePicture | null;
    /** Above the buttons: the choice of a replica, where one person has several. */
    readonly first?: Snippet;
    /** Below the buttons: the student's file that the replica runs. */
    readonly files?: Snippet;
    /** Below the commands or the input: a client that works by itself. */
    readonly client?: Snippet;
    /** More panels. */
    readonly last: Snippet;
  }
  const { view, controls, past, first, files, client, last }: Props = $props();
  const mine = $derived(view.seats.find((seat) => seat.mine) ?? null);
  const liar = $derived(view.forensics?.liar);
  let dock: Dock | undefined = $state();
  const operate = (operation: OperatorRequest) => controls.perform({ type: 'operate', operation });
</script>

<aside aria-label="Controls">
  {@render first?.()}
  <Dock bind:this={dock} {view} {controls} {past} />
  <div class="rest">
    {@render files?.()}
    {#if mine?.summary?.assumptionBroken}
      <p class="broken wash-fail small" role="alert" data-panel="mine">
        <Text value="It stopped voting. {mine.summary.assumptionBroken}" />
      </p>
    {/if}
    {#if mine && showsUnstoredWrites(mine)}
      <div data-panel="write"><UnstoredWrites seat={mine} /></div>
    {/if}
    {#if view.forensics && liar && (liar.lying.length + liar.lies.length > 0 || liar.own?.failure)}
      <div data-panel="mine">
        <fieldset disabled={past !== null}>
          <MyLies
            protocol={view.header.protocol}
            {liar}
            budget={view.forensics.budget}
            onAdd={() => dock?.openLies()}
          />
        </fieldset>
      </div>
    {/if}
    {#if view.forensics?.fork}
      <div data-panel="mine">
        <Panel title="Fork" summary={view.forensics.fork.what}>
          <ForkEvidence fork={view.forensics.fork} />
        </Panel>
      </div>
    {/if}
    {#if view.forensics && view.forensics.convictions.length > 0}
      <div data-panel="mine">
        <Panel title="Caught" summary={pluralize(view.forensics.convictions.length, 'conviction')}>
          <ConvictionList convictions={view.forensics.convictions} seats={view.seats} />
        </Panel>
      </div>
    {/if}
    {@render client?.()}
    {#if view.requestStatus !== ''}
      <div data-panel="mine">
        <Panel title="You asked">
          <p class="small" role="status"><Text value={view.requestStatus} /></p>
        </Panel>
      </div>
    {/if}
    {#if view.leadership !== null}
      <div data-panel="mine">
        <Panel title="You lead" summary={pluralize(view.header.voters, 'voter')}>
          <fieldset disabled={past !== null}>
            <LeaderActions members={view.leadership} onAct={operate} />
          </fieldset>
        </Panel>
      </div>
    {/if}
    {@render last()}
  </div>
</aside>

<style>
  aside,
  .rest {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
  }

  aside > *,
  .rest > * {
    flex: none;
  }

  aside {
    min-height: 0;
    padding: var(--s3);
    overflow: auto;
    scrollbar-width: thin;
  }

  /* Closes all controls in it, and changes nothing else. */
  fieldset {
    display: contents;
  }

  .watching,
  .broken,
  .closed {
    padding: var(--s2) var(--s3);
    border-radius: var(--radius);
  }

  .watching {
    background: var(--ok-wash);
  }

  .broken {
    font-weight: var(--semibold);
  }

  .closed {
    background: var(--sunken);
  }

  .closed :global(svg) {
    float: left;
    margin-right: var(--s2);
  }

  @media (--phone) {
    aside {
      flex: none;
      gap: var(--s1);
      padding: var(--s1) var(--s2);
      overflow: visible;
    }

    .rest {
      margin-top: var(--s1);
    }
  }
</style>
