<script lang="ts">
  import type { RoomFilesState, RoomFiles } from '#runtime/room/files/room-files.ts';
  import { sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import OpenFileButton from './OpenFileButton.svelte';
  import {
    formatLineCount,
    fileOriginLabels,
    describeClaimedStages,
    hasPassedAll,
  } from './file-text.ts';

  /** The facilitator's panel: it lists each member's passed stages and running file, and can offer a file to all. */
  interface Props {
    readonly files: RoomFiles;
    readonly filesState: RoomFilesState;
    readonly members: readonly LobbyMember[];
    /** Whether the panel is open at first. */
    readonly open: boolean;
  }
  const { files, filesState, members, open }: Props = $props();
  const { draft, offer, claims } = $derived(filesState);
  const rows = $derived(
    members
      .filter(({ bot, wantsSeat }) => bot === '' && wantsSeat)
      .map(({ id, name }) => ({ id, name, claim: claims.get(id) })),
  );
  const done = $derived(rows.filter(({ claim }) => claim && hasPassedAll(claim)).length);
  const isMine = $derived(members.some(({ id, mine }) => mine && id === offer?.from));
</script>

<Disclosure
  look="card"
  title="Everybody’s files"
  summary="{done} of {rows.length} passed all"
  isOpen={open}
>
  <div class="stack small" role="group" aria-label="Everybody’s files">
    <table class="ruled">
      <thead>
        <tr class="soft">
          <th scope="col">Who</th>
          <th scope="col">Stages passed</th>
          <th scope="col">Runs</th>
        </tr>
      </thead>
      <tbody>
        {#each rows as { id, name, claim } (id)}
          <tr>
            <th scope="row" translate="no">{name}</th>
            <td class="number">
              <Text value={claim ? describeClaimedStages(claim) : 'no news'} />
            </td>
            <td><Text value={claim ? fileOriginLabels[claim.runs].theirs : ''} /></td>
          </tr>
        {/each}
      </tbody>
    </table>
    <p class="soft">
      Each tab says this about its own draft, as it is now. Nobody checks it. A skeleton or the
      sample has solved the given stages.
    </p>
    {#if offer && isMine}
      <p role="status">
        <Text value="You offer a file of {formatLineCount(offer.source)}. Each person decides." />
      </p>
    {/if}
    <div class="row wrap tight">
      <OpenFileButton label="Offer a file to all" onOpen={(source) => files.offer(source)} />
      {#if draft && draft.source !== offer?.source && draft.source.length <= sourceCharactersMax}
        <button class="compact" type="button" onclick={() => files.offer(draft.source)}>
          Offer my draft
        </button>
      {/if}
      {#if isMine}
        <button class="compact" type="button" onclick={() => files.offer(null)}>
          End the offer
        </button>
      {/if}
    </div>
  </div>
</Disclosure>

<style>
  .stack {
    grid-template-columns: minmax(0, 1fr);
  }

  th,
  td {
    padding: 2px var(--s1);
    overflow-wrap: anywhere;
  }

  thead th {
    font-weight: var(--regular);
  }
</style>
