<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
  import MenuGroup from '#ui/base/kit/overlays/MenuGroup.svelte';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import { isEmbedded } from '#ui/base/share/embed-context.ts';
  import OpenInSynod from '#ui/base/share/OpenInSynod.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import KeepWritingSwitch from '#ui/panels/controls/KeepWritingSwitch.svelte';
  import PartitionButton from '#ui/panels/controls/PartitionButton.svelte';
  import BarMenu from '#ui/panels/layout/BarMenu.svelte';
  import ClusterStatus from '#ui/panels/layout/ClusterStatus.svelte';
  import TopBar from '#ui/panels/layout/TopBar.svelte';
  import SavePictureButton from '#ui/panels/picture/SavePictureButton.svelte';
  import { healAllActions } from './script/script-actions.ts';
  import type { SimulatedCluster } from './simulated-cluster.svelte.ts';
  import type { SimulationSheet } from './SimulationSheets.svelte';

  /** The top bar of a simulated cluster: its title and status, the main tools, and the menu. */
  interface Props {
    readonly cluster: SimulatedCluster;
    readonly moment: ShownMoment;
    readonly onKeepWriting: ((isOn: boolean) => void) | undefined;
    readonly onSheet: (sheet: SimulationSheet) => void;
    readonly onBranches: () => void;
    readonly onClose: () => void;
  }
  const { cluster, moment, onKeepWriting, onSheet, onBranches, onClose }: Props = $props();
  const { picture, frame, timeTravel } = $derived(cluster);
  const wide = new MediaQuery(media.wide);
  const phone = new MediaQuery(media.phone);
  const onPicture = () => onSheet('picture');
  /** Scenarios are made for lectures, so their bar has the button. */
  const hasPictureButton = $derived(
    cluster.scenario.name !== '' && !phone.current && !isEmbedded(),
  );
  const heals = $derived(healAllActions(frame, cluster.branch.script));
  const seconds = $derived(Math.floor(timeTravel.position / 1_000));
</script>

{#snippet mainTools()}
  <PartitionButton
    seats={picture.seats}
    quorum={picture.header.quorum}
    partition={cluster.partition}
    onPartition={(sides) => cluster.setPartition(sides)}
  />
  <button
    class={cluster.isByHand ? 'primary' : 'quiet'}
    type="button"
    title="Stop time, and deliver each message yourself"
    aria-pressed={cluster.isByHand}
    onclick={() => cluster.toggleByHand()}
  >
    <Icon name={cluster.isByHand ? 'check' : 'hand'} />By hand
  </button>
  {#if cluster.branches.length > 1}
    <button class="quiet" type="button" onclick={onBranches}><Icon name="branch" />Branches</button>
  {/if}
  {#if !isEmbedded()}
    <button class="quiet" type="button" aria-haspopup="dialog" onclick={() => onSheet('link')}>
      <Icon name="link" />Share
    </button>
  {/if}
{/snippet}

<TopBar>
  <div class="what">
    <h1 class="ellipsis"><Text value={cluster.scenario.title} /></h1>
    <ClusterStatus {moment}>
      <li><Text value="real code, simulated network" /></li>
      <li><Text value="{seconds} s" /></li>
    </ClusterStatus>
  </div>
  {#if cluster.progress !== null}
    <progress value={cluster.progress} aria-label="Simulating"></progress>
    <button class="small cancel" type="button" onclick={() => cluster.cancel()}>Cancel</button>
  {/if}
  {#snippet tools()}
    {#if wide.current}{@render mainTools()}{/if}
    {#if hasPictureButton}<SavePictureButton onclick={onPicture} />{/if}
    {#if isEmbedded()}<OpenInSynod />{/if}
    <BarMenu
      label="Menu"
      guide="simulated-cluster"
      onLegend={() => onSheet('legend')}
      onPicture={hasPictureButton ? undefined : onPicture}
      onLeave={onClose}
    >
      <MenuGroup title="The cluster">
        {#if !wide.current}{@render mainTools()}{/if}
        {#if !wide.current && onKeepWriting}
          <KeepWritingSwitch isOn={frame.writer?.isOn ?? false} onChange={onKeepWriting} />
        {/if}
        <button type="button" aria-haspopup="dialog" onclick={() => onSheet('epoch')}>
          <Icon name="epoch" />Change the cluster…
        </button>
        <button type="button" disabled={heals.length === 0} onclick={() => cluster.act(...heals)}>
          <Icon name="heal" />Heal all links, clocks and disks
        </button>
      </MenuGroup>
      <MenuGroup title="Point of view">
        <SegmentedControl
          label="Point of view"
          options={['As it is', `As ${cluster.machines[cluster.machine]?.name} sees it`]}
          chosen={Number(cluster.isSubjective)}
          onChoose={(index) => (cluster.isSubjective = index === 1)}
        />
      </MenuGroup>
    </BarMenu>
  {/snippet}
</TopBar>

<style>
  .what {
    --status-lines: 1;

    min-width: 0;
  }

  h1 {
    font-size: var(--t-m);
  }

  progress {
    position: fixed;
    inset: 0 0 auto;
    z-index: 5;
    height: 6px;
  }

  /* The Cancel button appears only after a second of work, and does not shift the layout. */
  .cancel {
    position: fixed;
    top: var(--s3);
    left: 50%;
    z-index: 5;
    translate: -50%;
    animation: appear 1s step-end;
  }

  @keyframes appear {
    from {
      visibility: hidden;
    }
  }

  @media (--phone) {
    .what {
      padding-left: var(--s2);
    }
  }
</style>
