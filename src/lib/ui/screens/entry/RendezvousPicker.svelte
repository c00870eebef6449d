<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { RendezvousView } from './entry-actions.ts';

  /** Lets the user choose a room's signaling server: this page's Synod server, or a PeerServer. */
  const { rendezvous }: { readonly rendezvous: RendezvousView } = $props();
  const { place, hasOwnServer, actions } = $derived(rendezvous);
</script>

<div class="stack loose">
  {#if hasOwnServer}
    <fieldset class="row wrap">
      <legend class="unseen">Tabs find each other</legend>
      <label class="checkable">
        <input type="radio" name="rendezvous" checked={!place} onchange={actions.useOwnServer} />
        Through this server
      </label>
      <label class="checkable">
        <input
          type="radio"
          name="rendezvous"
          checked={place !== null}
          onchange={actions.usePeerServer}
        />
        <Text value="Through a PeerServer instead" />
      </label>
    </fieldset>
  {:else}
    <p class="words soft">
      <Text
        value="No Synod server answers here: this page comes from an ordinary web host. That is
        enough, because the tabs of a room find each other through a PeerServer instead."
      />
    </p>
  {/if}

  {#if place}
    <div class="fields">
      <div>
        <label for="peer-server"><Text value="PeerServer" /></label>
        <input
          id="peer-server"
          value={place.server}
          oninput={({ currentTarget }) => actions.choose({ ...place, server: currentTarget.value })}
          maxlength="256"
          autocomplete="off"
          spellcheck="false"
          inputmode="url"
          required
          aria-describedby="peer-note"
        />
      </div>
      <div>
        <label for="ice"><Text value="STUN or TURN servers" /></label>
        <input
          id="ice"
          value={place.ice}
          oninput={({ currentTarget }) => actions.choose({ ...place, ice: currentTarget.value })}
          maxlength="512"
          autocomplete="off"
          spellcheck="false"
          placeholder="none"
          aria-describedby="ice-note"
        />
      </div>
      <p class="small soft" id="peer-note">
        It connects the tabs. It sees their addresses and the room’s code, but not their messages.
        Everybody in a room needs the same one. The invite link contains it.
      </p>
      <p class="small soft" id="ice-note">
        They help tabs in different networks to reach each other. Within one network you need none.
        If two devices still cannot reach each other, nobody relays their messages.
      </p>
    </div>
  {/if}
</div>

<style>
  .words {
    max-width: 52em;
    text-wrap: pretty;
  }

  fieldset {
    gap: 0 var(--s5);
  }

  .checkable {
    font-size: inherit;
  }

  .fields {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s2) var(--s4);
  }

  .fields label {
    display: block;
    padding-bottom: 2px;
  }

  @media (--narrow) {
    .fields {
      grid-template-columns: minmax(0, 1fr);
    }

    .fields div:first-child,
    #peer-note {
      order: -1;
    }

    #peer-note {
      padding-bottom: var(--s2);
    }
  }
</style>
