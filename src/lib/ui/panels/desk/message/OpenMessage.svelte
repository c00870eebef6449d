<!-- @component One open message at the desk: its fields, the person's edit, its receivers, and what they did with it. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { protocolNamed } from '#protocols/registry.ts';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { isSame } from '#protocols/shared/kit/same.ts';
  import type { RowView } from '#runtime/tab/desk-view.ts';
  import { descriptionText } from '#runtime/tab/message-description.ts';
  import { media } from '#ui/base/kit/styles/media.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getConvictions } from '#ui/cluster/lies/evidence/convictions-context.ts';
  import { messageFields } from '#ui/cluster/message/fields.ts';
  import type { MessageReader } from '#ui/cluster/message/message-text.ts';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { DeskPanelActions, DeskPanelView } from '../desk-panel-view.ts';
  import { lastActText } from '../desk-text.ts';
  import MessageActs from './MessageActs.svelte';
  import MessageFields from './MessageFields.svelte';
  import MessageHead from './MessageHead.svelte';
  import Reactions from './Reactions.svelte';
  import ReceiverGrid from './ReceiverGrid.svelte';
  import {
    type Draft,
    prepareCommandOf,
    previewOf,
    tickedReceiversOf,
    sendCommandsOf,
    signingText,
    draftLabelsOf,
    withChange,
    withReceiversInTurn,
    wordPathOf,
  } from './draft.ts';
  import { convictionOver, reactionsTo } from './reactions.ts';

  interface Props {
    readonly view: DeskPanelView;
    /** Another row needs another instance of this component. */
    readonly row: RowView;
    readonly actions: DeskPanelActions;
    /** What the person has typed and ticked. It outlasts this component. */
    draft: Draft;
    readonly onBack: () => void;
  }
  let { view, row, actions, draft = $bindable(), onBack }: Props = $props();
  const room = getRoomProtocol();
  const people = getPeopleDirectory();
  const convictions = getConvictions();
  const phone = new MediaQuery(media.phone);

  /** Each view brings new copies. Equal ones must not rebuild the fields, or check the edit again. */
  function steady<T>(read: () => T): () => T {
    let last: T;
    return () => {
      const next = read();
      if (!isSame(next, last)) last = next;
      return last;
    };
  }

  const { id, direction } = $derived(row);
  const { self, desk } = $derived(view);
  const protocol = $derived(protocolNamed(room.screen.name));
  const voters = $derived.by(steady(() => view.voters));
  const opened = $derived.by(steady(() => (desk?.opened?.id === id ? desk.opened : null)));
  const editor = $derived({ protocol, self, voters });
  const sender = $derived(direction === 'in' ? (row.peers[0] ?? self) : self);
  const nameOf = (member: ReplicaId) =>
    people.isSelf(self) && member === self ? 'you' : people.nameOf(member);
  const digests = $derived.by(steady(() => desk?.digests ?? []));
  const reader: MessageReader = $derived({
    nameOf,
    digests,
    moderate: (schema, data) => actions.moderate(schema, data, sender),
  });

  let showsAll = $state(false);
  let reactionsHeight = $state(0);
  let end: HTMLElement | undefined = $state();
  /** Whether the person's last press was one that sends, so that the reactions must come into sight. */
  let awaitsReactions = false;

  const isEditable = $derived(row.acts.includes('edit'));
  const mayEdit = $derived(isEditable && view.editBlocker === null);
  const wordPath = $derived(opened && mayEdit ? wordPathOf(opened, editor) : null);
  const preview = $derived(opened && mayEdit ? previewOf(opened, draft, editor) : null);
  const isChanged = $derived(preview !== null && draft.changes.length > 0);
  /** A draft counts for nothing while edits are forbidden. */
  const validDraft = $derived(preview ? draft : { ...draft, changes: [] });
  const orderedRow = $derived(withReceiversInTurn(row, editor));
  const receivers = $derived(tickedReceiversOf(validDraft, orderedRow));
  const commands = $derived(preview?.error ? [] : sendCommandsOf(validDraft, orderedRow));
  const labels = $derived(draftLabelsOf(validDraft, row, digests));
  const isHeldOut = $derived(direction === 'out' && row.heldFor.length > 0);
  const candidates = $derived(preview ? view.peers : isHeldOut ? row.heldFor : []);

  const fields = $derived(opened ? messageFields(opened.message, editor) : []);
  const mayFold = $derived(phone.current && wordPath !== null);
  const isFolded = $derived(mayFold && !showsAll);

  const reactions = $derived(
    desk
      ? reactionsTo(
          row,
          desk,
          { ...view, moderate: actions.moderate, protocol, nameOf: people.nameOf },
          draft.preparedAfter,
        )
      : [],
  );
  const conviction = $derived.by(() => {
    const named = fields.flatMap(({ content }) => (content.type === 'digest' ? content.value : []));
    return convictionOver({ kind: row.kind, digests: named }, self, convictions());
  });

  const remark = $derived.by(() => {
    if (isEditable && view.editBlocker) return view.editBlocker;
    if (!preview || !isChanged) return '';
    if (receivers.edited.length === 0) return 'Tick who gets the edit.';
    if (labels.edited?.isVerbatim && labels.edited.text === labels.original?.text)
      return 'The original has this word too. Choose another to tell them apart.';
    return signingText(preview, protocol, nameOf);
  });
  const sendLabel = $derived.by(() => {
    const verb = preview?.isSigned && receivers.edited.length > 0 ? 'Sign and send' : 'Send';
    return isHeldOut ? verb : `${verb} ${direction === 'out' ? 'again' : 'a copy'}`;
  });

  function send() {
    const all = commands;
    // The ticks stay as they were sent, although the defaults of a message change when it is no longer held.
    if (isChanged) draft = { ...draft, chosen: receivers };
    awaitsReactions = true;
    for (const command of all) actions.actAtDesk(command);
  }

  function prepare() {
    actions.actAtDesk(prepareCommandOf(draft, orderedRow, view.peers));
    draft = { ...draft, preparedAfter: desk?.deliveries.at(-1)?.number ?? 0 };
    awaitsReactions = true;
  }

  $effect(() => {
    if (reactionsHeight > 0 && awaitsReactions) end?.scrollIntoView({ block: 'nearest' });
  });
  const stopAwaiting = () => (awaitsReactions = false);
</script>

<article
  class="stack"
  aria-label="The open message"
  oninput={stopAwaiting}
  onpointerdowncapture={stopAwaiting}
  onwheel={stopAwaiting}
>
  <MessageHead {row} {nameOf} peerCount={view.peers.length} showsMeaning={!isFolded} {onBack}>
    {#if mayFold}
      <button
        class="quiet small"
        type="button"
        aria-pressed={showsAll}
        onclick={() => (showsAll = !showsAll)}
      >
        All fields
      </button>
    {/if}
  </MessageHead>
  {#if opened}
    <MessageFields
      {opened}
      {reader}
      fields={isFolded ? [] : fields}
      title={
        direction === 'in'
          ? `${nameOf(sender)}’s`
          : row.state === 'edited'
            ? 'As you sent it'
            : 'Your replica’s'
      }
      edit={preview && { editor, draft, preview, wordPath, members: [self, ...view.peers] }}
      onChange={(path, change) => (draft = withChange(draft, path, change))}
    />
  {:else}
    <p class="small"><Text value={descriptionText(row.description)} /></p>
  {/if}
  {#if preview && !wordPath && protocol.terms.fixedWordsText}
    <p class="small soft"><Text value={protocol.terms.fixedWordsText} /></p>
  {/if}
  {#if candidates.length > 0}
    <ReceiverGrid
      peers={candidates}
      {receivers}
      {nameOf}
      {labels}
      onChoose={(version, to) => (draft = { ...draft, chosen: { ...draft.chosen, [version]: to } })}
    />
  {/if}
  <MessageActs
    {view}
    {row}
    {remark}
    done={desk ? lastActText(desk, row, nameOf) : ''}
    error={preview?.error || (desk?.problem ?? '')}
    send={candidates.length > 0 ? { label: sendLabel, isReady: commands.length > 0 } : null}
    mayPrepare={direction === 'out' && receivers.edited.length > 0 && !preview?.error}
    onAct={(command) => {
      awaitsReactions = true;
      actions.actAtDesk(command);
    }}
    onSend={send}
    onPrepare={prepare}
  />
  <div bind:this={end} bind:clientHeight={reactionsHeight} class="reactions">
    <Reactions {reactions} {conviction} {nameOf} />
  </div>
</article>

<style>
  article {
    --field-name-width: 6rem;
    --field-height: 30px;

    grid-template-columns: minmax(0, 1fr);
    align-content: start;
  }

  @media (--phone) {
    article {
      --field-name-width: 5.5rem;
      --field-height: 40px;

      gap: var(--s1);
    }
  }

  /* The buttons at the bottom must not cover the field that has the focus. */
  article :global(:is(input, select, button)) {
    scroll-margin-bottom: 80px;
  }

  .reactions {
    scroll-margin-bottom: var(--s2);
  }

  button {
    flex: none;
    padding-inline: var(--s2);
    text-decoration: underline;
  }

  button[aria-pressed='true'] {
    background: var(--sunken);
  }
</style>
