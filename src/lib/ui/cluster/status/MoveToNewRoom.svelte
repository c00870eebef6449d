<script lang="ts">
  import type { RoomHeader } from './room-header.ts';
  import type { RoomMoveActions } from './facilitation.ts';
  import ConfirmButton from '#ui/base/kit/controls/ConfirmButton.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** What people can do when all facilitators are gone: stay, open a new room, or follow somebody who did. */
  interface Props {
    readonly header: RoomHeader;
    readonly actions: RoomMoveActions;
  }
  const { header, actions }: Props = $props();
  const { invitations } = $derived(header.facilitation);
  const [first] = $derived(invitations);
  const isOffline = $derived(header.signaling.state !== 'connected');
  let isOpen = $state(false);
</script>

<button
  class={{ primary: first }}
  type="button"
  aria-haspopup="dialog"
  onclick={() => (isOpen = true)}
>
  <Text value={first ? `${first.name} invites you to a new room` : 'Move to a new room'} />
</button>

{#if isOpen}
  <Sheet title="Move to a new room" onClose={() => (isOpen = false)}>
    <div class="choices stack loose">
      <p>
        You can stay: when a facilitator comes back, all is as before. If you move, your replica
        leaves this cluster, and the new room starts with an empty log.
      </p>
      {#if isOffline}
        <p class="tone-fail" role="status">You can move when the server answers again.</p>
      {/if}
      {#each invitations as invitation (invitation.from)}
        <div class="choice wrap">
          <p>
            <bdi><Text value={invitation.name} /></bdi> has opened a new room, and runs it.
          </p>
          <button
            class="primary"
            type="button"
            disabled={isOffline}
            onclick={() => actions.acceptInvitation(invitation)}
          >
            <Text value="Join {invitation.name}" />
          </button>
          <button type="button" onclick={() => actions.declineInvitation(invitation.from)}>
            Ignore
          </button>
        </div>
      {/each}
      <div class="choice wrap">
        <p>
          <Text
            value="{first ? 'Or open' : 'Open'} a room that you run. Everybody here gets an
            invitation."
          />
        </p>
        <ConfirmButton
          label="Open a new room"
          confirm="Leave this room?"
          disabled={isOffline}
          onConfirm={actions.openNewRoom}
        />
      </div>
    </div>
  </Sheet>
{/if}

<style>
  /* The sheet is nested in a note, and must not inherit the note's font. */
  .choices {
    font-size: var(--t-m);
    font-weight: var(--regular);
  }

  .choice {
    padding-top: var(--s3);
    border-top: 1px solid var(--line);
  }

  .choice p {
    flex-basis: 100%;
  }

  bdi {
    font-weight: var(--semibold);
  }
</style>
