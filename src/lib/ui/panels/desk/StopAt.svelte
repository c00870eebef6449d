<script lang="ts">
  import { protocolNamed } from '#protocols/registry.ts';
  import type { DirectedKind } from '#protocols/shared/checking/desk-act.ts';
  import type { DeskView } from '#runtime/tab/desk-view.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { lightDismiss, type PopoverFocus } from '#ui/base/kit/overlays/popover.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { isSameKind, stopKindsOf } from './stop-kinds.ts';

  /** Chooses the kinds of messages that the desk holds. */
  interface Props {
    readonly desk: DeskView;
    readonly onChange: (kinds: readonly DirectedKind[]) => void;
  }
  const { desk, onChange }: Props = $props();
  const room = getRoomProtocol();
  const directions = [
    { direction: 'out', word: 'outgoing' },
    { direction: 'in', word: 'incoming' },
  ] as const;

  let opener: HTMLElement;
  let isOpen = $state(false);
  // A second press may come before the replica has confirmed the first, so the choice is kept here meanwhile.
  const confirmed = $derived(JSON.stringify(desk.stopAt));
  let chosen: readonly DirectedKind[] = $derived(JSON.parse(confirmed) as DirectedKind[]);
  const names = $derived([...new Set(chosen.map(({ kind }) => kind))].join(', '));

  function toggle(kind: DirectedKind) {
    const others = chosen.filter((one) => !isSameKind(one, kind));
    chosen = others.length < chosen.length ? others : [...chosen, kind];
    onChange(chosen);
  }

  function close(focus: PopoverFocus) {
    isOpen = false;
    if (focus === 'inside') opener.focus({ preventScroll: true });
  }
</script>

<div class="stop-at">
  <button
    bind:this={opener}
    class={['compact', { 'wash-unknown': names !== '' }]}
    type="button"
    aria-expanded={isOpen}
    onclick={() => (isOpen = !isOpen)}
  >
    <span class="ellipsis"><Text value={names === '' ? 'Stop at…' : `Stop at ${names}`} /></span>
    <Icon name="down" size={16} />
  </button>
  <div
    {@attach isOpen && lightDismiss(close)}
    hidden={!isOpen}
    class="popover small"
    role="group"
    aria-label="Stop at"
  >
    <div class="title row spread">
      <p>The desk holds the next messages of these kinds.</p>
      <button class="compact" type="button" onclick={() => close('inside')}>Done</button>
    </div>
    <table class="ruled">
      <thead>
        <tr>
          <th>Kind</th>
          <th>Outgoing</th>
          <th>Incoming</th>
        </tr>
      </thead>
      <tbody>
        {#each stopKindsOf(protocolNamed(room.screen.name), desk) as kind (kind)}
          <tr>
            <th scope="row" translate="no">{kind}</th>
            {#each directions as { direction, word } (direction)}
              <td>
                <label class="checkable">
                  <input
                    type="checkbox"
                    aria-label="{word} {kind}"
                    checked={chosen.some((one) => isSameKind(one, { direction, kind }))}
                    onchange={() => toggle({ direction, kind })}
                  />
                </label>
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
</div>

<style>
  .stop-at {
    display: flex;
    min-width: 0;
  }

  .stop-at > button {
    gap: var(--s1);
    min-width: 0;
    padding-right: var(--s2);
  }

  .popover {
    position: absolute;
    top: calc(100% + var(--s1));
    right: var(--s2);
    z-index: 6;
    width: min(24rem, 100% - 2 * var(--s2));
    max-height: min(28rem, 100dvh - 240px);
    padding: 0 var(--s3) var(--s2);
    scroll-padding-top: 4rem;
    scrollbar-width: thin;
  }

  .title {
    position: sticky;
    top: 0;
    padding-block: var(--s2);
    background: inherit;
  }

  .title button {
    flex: none;
  }

  tbody th {
    font-weight: var(--semibold);
    overflow-wrap: anywhere;
  }

  td {
    padding: 0;
  }

  thead th:not(:first-child) {
    width: 5.2em;
    text-align: center;
  }

  label {
    justify-content: center;
  }

  @media (--phone) {
    .popover {
      position: fixed;
      inset: auto 0 0;
      width: 100%;
      max-height: 72dvh;
      border-radius: var(--radius-l) var(--radius-l) 0 0;
    }
  }
</style>
