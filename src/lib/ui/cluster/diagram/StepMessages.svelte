<!-- @component The whole messages that one step received and sent, field by field. -->
<script lang="ts">
  import { protocolNamed } from '#protocols/registry.ts';
  import { messageSummarySchema } from '#protocols/shared/contract/display/summary.ts';
  import { ownerOf, type ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { digestedContentOf } from '#runtime/desk/edit.ts';
  import { safeMessageSummary } from '#runtime/host/trace/message-summary.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import FieldRows from '#ui/cluster/message/FieldRows.svelte';
  import { messageFields } from '#ui/cluster/message/fields.ts';
  import {
    moderatedCommand,
    type DigestMeaning,
    type Moderate,
  } from '#ui/cluster/message/message-text.ts';
  import type { FoundStep } from './recorded-steps.ts';
  import type { StepTextContext } from './step-text.ts';

  const { step, context }: { readonly step: FoundStep; readonly context: StepTextContext } =
    $props();
  const protocol = $derived(protocolNamed(step.protocol));
  const source = $derived({ protocol, voters: step.voters });
  const moderate: Moderate = (schema, data) => context.filterText(step.tag?.(schema, data) ?? data);

  /** The digests of the proposals in these messages, and of those that the replica holds. */
  const digests = $derived.by((): readonly DigestMeaning[] => {
    const sent = step.messages.flatMap(({ message }) => {
      const content = digestedContentOf(message, source);
      if (!content) return [];
      const [first, ...others] = content.requests;
      if (!first) return { digest: content.digest, batch: {} };
      const written = { writer: ownerOf(first.client), command: first.command };
      const batch = { command: moderatedCommand(written, moderate), more: others.length };
      return { digest: content.digest, batch };
    });
    const held = [step.after, step.before].flatMap((summary) => [
      ...(protocol.accountability?.proposalsIn(summary) ?? []),
    ]);
    return [...sent, ...context.filterText(held)];
  });
  const reader = $derived({ nameOf: context.nameOf, moderate, digests });

  function titleOf(message: unknown, preposition: string, peers: readonly ReplicaId[]): string {
    const { name } = moderate(messageSummarySchema, safeMessageSummary(protocol, message));
    return `${name} ${preposition} ${formatShortList(peers.map(context.nameOf))}`;
  }
</script>

<section aria-label="Whole messages">
  {#each step.messages as { direction, peers, message }, i (i)}
    <Disclosure
      title={titleOf(message, direction === 'in' ? 'from' : 'to', peers)}
      isOpen={i === 0}
    >
      <FieldRows fields={messageFields(message, source)} {reader} />
    </Disclosure>
  {:else}
    <p class="soft" role="status">Unknown: the recording has no readable message of this step.</p>
  {/each}
</section>
