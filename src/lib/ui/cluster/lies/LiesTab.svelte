<script lang="ts">
  import { protocolNamed } from '#protocols/registry.ts';
  import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { isLeading } from '#runtime/cluster/seat-view.ts';
  import FaultBudget from '#ui/cluster/stage/FaultBudget.svelte';
  import ForkNote from '#ui/cluster/stage/ForkNote.svelte';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
  import ConvictionList from './evidence/ConvictionList.svelte';
  import { laterCommitSentence } from './evidence/disputed-slot.ts';
  import type { DockedLies } from './evidence/forensics.ts';
  import ForkEvidence from './evidence/ForkEvidence.svelte';
  import MyLies from './told/MyLies.svelte';
  import WaitingSlot from './evidence/WaitingSlot.svelte';

  /** The inspector's tab *Lies*: the proofs, a fork, the fault budget, and the lies of this tab's replica. */
  interface Props {
    readonly moment: ShownMoment;
    /** Set if the dock is at another replica than the person's own. */
    readonly dockedLies?: DockedLies | null | undefined;
    /** Sets the lies of that replica. Absent while the user views the room's past. */
    readonly onBehave?: ((behaviours: readonly Behaviour[]) => void) | undefined;
  }
  const { moment, dockedLies, onBehave }: Props = $props();
  const { header, seats, convictions, forensics } = $derived(moment);
  const docked = $derived(dockedLies?.seat);
  const liar = $derived((dockedLies ?? forensics)?.liar);
  const { title, terms, accountability } = $derived(protocolNamed(header.protocol));
  const hasLied = $derived(
    Boolean(liar && (liar.lying.length + liar.lies.length > 0 || liar.own?.failure)),
  );
  const noProof = $derived.by(() => {
    if (!accountability) return `${title} signs nothing, so nobody can prove a lie.`;
    if (seats.some((seat) => seat.liar)) {
      return 'A replica says that it lies, but that convicts nobody. Only its signatures can.';
    }
    return 'When a replica signs two messages that contradict each other, both appear here.';
  });
</script>

<div class="lies stack loose small">
  {#if forensics?.fork}
    <section class="stack" aria-label="Fork">
      <h2><Text value="A fork in {forensics.fork.what}" /></h2>
      <ForkEvidence fork={forensics.fork} />
    </section>
  {:else}
    <ForkNote {seats} />
  {/if}
  <section class="stack" aria-label="Proof">
    {#if convictions.length > 0}
      <h2 class="unseen">The proof</h2>
      <ConvictionList {convictions} {seats}>
        {#snippet effect(conviction)}
          {const later = $derived(laterCommitSentence(conviction, seats, terms))}
          {#if later}
            <p><Text value={later} /></p>
          {/if}
          <WaitingSlot {conviction} {seats} protocol={header.protocol} />
        {/snippet}
      </ConvictionList>
    {:else if moment.lacksProofs && accountability}
      <h2>Proofs were left out of this file</h2>
    {:else}
      <h2>Nobody is convicted</h2>
      <p class="soft">
        <Text value={noProof} />
        {#if liar?.refusedBecause === null && !hasLied}
          <Text
            value="Press “Lie…” under “{docked
              ? `${docked.name}’s`
              : 'My'} replica”, and see what one liar can do."
          />
        {/if}
      </p>
    {/if}
  </section>
  {#if forensics}
    <section class="ruled-off stack tight" aria-label="Fault budget">
      <h2>Fault budget</h2>
      <p><FaultBudget budget={forensics.budget} {seats} {title} /></p>
    </section>
  {/if}
  {#if liar && hasLied}
    <div class="ruled-off stack">
      <h2><Text value={docked ? `My lies as ${docked.name}` : 'My lies'} /></h2>
      <MyLies
        protocol={header.protocol}
        {liar}
        isLeader={seats.some(
          (seat) => (docked ? seat.id === docked.id : seat.mine) && isLeading(seat),
        )}
        {onBehave}
      />
    </div>
  {/if}
</div>

<style>
  .lies,
  .lies > * {
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
  }

  h2 {
    font-size: var(--t-m);
  }

  .ruled-off {
    padding-top: var(--s3);
    border-top: 1px solid var(--line);
  }
</style>
