<script lang="ts">
  import { untrack } from 'svelte';
  import { ownLieId, type Behaviour } from '#protocols/shared/checking/behaviour.ts';
  import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
  import { honestLie } from '#runtime/lie/examples.ts';
  import { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LiarView } from '#ui/cluster/lies/evidence/forensics.ts';
  import { lieTrialTicks } from './trial-cluster.ts';
  import { lieDraftName } from './lie-link.ts';
  import LieWorkbench from './LieWorkbench.svelte';
  import LieRules from './LieRules.svelte';
  import { liveMessageSamples } from './live-samples.ts';

  /** The editor for a lie of this tab's replica, in a sheet over the running room. It is valid for one epoch. */
  interface Props {
    readonly protocol: ProtocolName;
    readonly switches: readonly string[];
    readonly liar: LiarView;
    readonly onBehave: (behaviours: readonly Behaviour[]) => void;
    readonly onClose: () => void;
  }
  const { protocol, switches, liar, onBehave, onClose }: Props = $props();

  // Compute this once: the props change at each render of the room, but the roster is fixed within an epoch.
  const { me, cluster } = untrack(() => {
    const nameAt = (place: number) => liar.others.find((one) => one.place === place)?.name;
    const places = Array.from({ length: liar.n }, (_, place) => place);
    const id = places.findIndex((place) => nameAt(place) === undefined) + 1;
    const names = places.map((place) => nameAt(place) ?? liar.name);
    return {
      me: id,
      cluster: { protocol, switches, names, liars: [id], ticks: lieTrialTicks(liar.n) },
    };
  });
  const draft = new CodeDraft(lieDraftName(cluster.protocol), honestLie);
  const live = $derived(
    liar.own && { ...liar.own, messages: liveMessageSamples(liar.own.sent, me) },
  );
  const others = $derived(liar.lying.filter(({ what }) => what !== ownLieId));
  const isOn = $derived(others.length < liar.lying.length);
  let workbench: LieWorkbench;

  /** Tries the lie in the simulator, and gives it to the live replica only if it ran without an error. */
  async function start() {
    const trialResult = await workbench.runTrial();
    if (!trialResult || trialResult.failure || liar.refusedBecause !== null) return;
    const { source } = trialResult.trial;
    onBehave([...others, { what: ownLieId, to: null, with: [], when: null, source }]);
    onClose();
  }

  /** In the editor, Esc makes the Tab key move the focus again. It must not also close the sheet. */
  function onkeydown(event: KeyboardEvent) {
    const isTyping = (event.target as HTMLElement).isContentEditable;
    if (event.key === 'Escape' && isTyping) event.preventDefault();
  }
</script>

<svelte:document {onkeydown} />

<Sheet title="Write your own lie" full {onClose}>
  <div class="scrolls">
    <LieWorkbench bind:this={workbench} {draft} {cluster} subject={cluster.protocol} {live}>
      <div class="stack tight small">
        <ol class="wrap" aria-label="The numbers of the replicas">
          {#each cluster.names as name, i (i)}
            <li>
              <strong><Text value={i + 1} /></strong>
              <span translate="no">{name}</span><Text value={i + 1 === me ? ' (you)' : ''} />
            </li>
          {/each}
        </ol>
        <LieRules isSigned={protocolNamed(cluster.protocol).signed} />
        <p class="soft">
          <Text
            value={
              isOn
                ? 'Your replica runs your lie. An edit counts when you press Start lying again.'
                : 'After its first changed message, everybody sees that you lie, but not how.'
            }
          />
        </p>
      </div>
      {#snippet actions()}
        {#if liar.refusedBecause === null}
          <button class="primary" type="button" onclick={start}>
            <Icon name="mask" />Start lying
          </button>
        {:else}
          <p class="small tone-unknown" role="status"><Text value={liar.refusedBecause} /></p>
        {/if}
        {#if isOn}<button type="button" onclick={() => onBehave(others)}>Stop it</button>{/if}
      {/snippet}
    </LieWorkbench>
  </div>
</Sheet>

<style>
  .scrolls {
    overflow: auto;
  }

  ol {
    gap: 0 var(--s3);
  }
</style>
