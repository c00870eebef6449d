<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
  import { protocolNamed } from '#protocols/registry.ts';
  import type { ReplicaControls } from '#runtime/controls/actions.ts';
  import ConvictionList from '#ui/cluster/lies/ConvictionList.svelte';
  import CommandBar from './commands/CommandBar.svelte';
  import CommandList from './commands/CommandList.svelte';
  import UnstoredWrites, { showsUnstoredWrites } from './device/UnstoredWrites.svelte';
  import ForkEvidence from '#ui/cluster/lies/ForkEvidence.svelte';
  import LeaderActions from './LeaderActions.svelte';
  import MyInput from './MyInput.svelte';
  import LostWrites from './LostWrites.svelte';
  import MyReplica from './MyReplica.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Panel from '#ui/base/kit/Panel.svelte';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import MyLies from '#ui/cluster/lies/MyLies.svelte';
  import LinkFaults from './LinkFaults.svelte';
  import type { ControlsView } from './controls-view.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { explainPendingCommand } from '#ui/cluster/model/explanations.ts';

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
  const room = getRoomProtocol();
  const mine = $derived(view.seats.find((seat) => seat.mine) ?? null);
  const peers = $derived(view.seats.filter((seat) => !seat.mine));
  const waiting = $derived(view.commands.filter((command) => command.state === 'waiting').length);
  const quorum = $derived(
    protocolNamed(view.header.protocol).quorum(view.header.voters, view.header.switches),
  );
  const liar = $derived(view.forensics?.liar);
  const linksSummary = $derived(
    view.faults.length === 0
      ? 'cut one, delay or lose messages'
      : `${view.faults.length} of ${peers.length} with a fault`,
  );
  let myReplica: MyReplica | undefined = $state();
  let results: CommandList | undefined = $state();
  const operate = (operation: OperatorRequest) => controls.perform({ type: 'operate', operation });
</script>

<aside aria-label="Controls">
  {@render first?.()}
  <div data-panel="mine">
    {#if mine && view.replica}
      {#key `${view.header.epoch} ${mine.id}`}
        <MyReplica
          bind:this={myReplica}
          {view}
          seat={mine}
          replica={view.replica}
          {controls}
          closedBecause={past && 'You are looking back. Press “Back to live” first.'}
        />
      {/key}
    {:else}
      <p class="watching">
        <strong>You watch.</strong>
        <Explained text={view.header.unseatedBecause} />
        <Text value={room.screen.instances ? '' : 'Your commands count like everybody’s.'} />
      </p>
    {/if}
  </div>
  <div class="rest">
    {#if past}
      <p class="closed small" data-panel="mine write">
        <Icon name="lock" size={18} />Closed while you look back: these act on the room as it is
        now.
      </p>
    {/if}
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
            onAdd={() => myReplica?.open('Lie')}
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
    {#if mine && peers.length > 0}
      <div data-panel="mine">
        <Panel title="My links" summary={linksSummary} open={false}>
          <fieldset disabled={past !== null}>
            <LinkFaults {peers} faults={view.faults} {controls} />
          </fieldset>
        </Panel>
      </div>
    {/if}
    {#if room.screen.instances}
      <div data-panel="write">
        <Panel title="My part">
          <fieldset disabled={past !== null}>
            <MyInput {view} instances={room.screen.instances} {operate} />
          </fieldset>
          {@render client?.()}
        </Panel>
      </div>
    {:else}
      <div data-panel="write">
        <Panel title="Commands" summary={waiting === 0 ? '' : `${waiting} waiting`}>
          <fieldset disabled={past !== null}>
            <CommandBar
              ways={view.header.ways}
              onSend={(command) => {
                controls.perform({ type: 'send', command });
                results?.showNewest();
              }}
            />
          </fieldset>
          <LostWrites seats={(past ?? view).seats} />
          <CommandList
            bind:this={results}
            whyWaiting={explainPendingCommand((past ?? view).seats, past?.header.quorum ?? quorum)}
            commands={(past ?? view).commands}
            now={view.commands}
          />
          {@render client?.()}
        </Panel>
      </div>
    {/if}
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
