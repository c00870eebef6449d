<script lang="ts">
  import type { Snippet } from 'svelte';
  import { distanceBetween, type Point } from './geometry.ts';

  /** Puts the sign of a replica at its place, and lets people press it and drag it. */
  interface Props {
    readonly place: Point;
    /** Describes the replica's state, for screen readers and the tooltip. */
    readonly label: string;
    readonly isPressed: boolean;
    /** Whether the replica has the dock in place of the person's own. */
    readonly hasDock: boolean;
    readonly isDragged: boolean;
    readonly onPress?: ((element: HTMLElement) => void) | undefined;
    /** The handlers for dragging and arrow keys. Set only while the replica can be moved across a partition. */
    readonly moves?:
      | {
          /** Reports the pointer's position in window coordinates, or `null` if the drag was cancelled. */
          readonly onDrag: (at: Point | null) => void;
          readonly onDrop: () => void;
          readonly onArrow: (side: 0 | 1) => void;
        }
      | undefined;
    /** The sign. It takes this id, because the button's name ends with the words in it. */
    readonly sign: Snippet<[id: string]>;
  }
  const { place, label, isPressed, hasDock, isDragged, onPress, moves, sign }: Props = $props();
  const id = $props.id();

  /** How far a pointer may move, in px, before a press counts as a drag. */
  const slack = 8;
  const sidesByKey: Readonly<Record<string, 0 | 1>> = {
    ArrowLeft: 0,
    ArrowUp: 0,
    ArrowRight: 1,
    ArrowDown: 1,
  };

  let element: HTMLElement;
  let downAt: Point | null = null;
  /** Set by a drag, so that the click event after it is ignored. */
  let hasDragged = false;

  function onpointerdown({ button, pointerId, clientX: x, clientY: y }: PointerEvent) {
    hasDragged = false;
    if (!moves || button !== 0) return;
    downAt = { x, y };
    element.setPointerCapture(pointerId);
  }

  function onpointermove({ clientX: x, clientY: y }: PointerEvent) {
    if (!downAt) return;
    hasDragged ||= distanceBetween(downAt, { x, y }) > slack;
    if (hasDragged) moves?.onDrag({ x, y });
  }

  function onpointerup() {
    if (downAt && hasDragged) moves?.onDrop();
    downAt = null;
  }

  function giveUp() {
    downAt = null;
    moves?.onDrag(null);
  }

  function onkeydown(event: KeyboardEvent) {
    const side = sidesByKey[event.key];
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'Enter' || event.key === ' ') onPress?.(element);
    else if (event.key === 'Escape' && downAt) giveUp();
    else if (moves && side !== undefined) moves.onArrow(side);
    else return;
    // Stop the event here, because the time bar handles the same keys.
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it has a tabindex only together with the role of a button) -->
<div
  bind:this={element}
  {id}
  class={['node', { pressable: onPress, movable: moves, dragged: isDragged }]}
  style:left="{place.x}px"
  style:top="{place.y}px"
  role={onPress ? 'button' : 'img'}
  tabindex={onPress ? 0 : undefined}
  title={label}
  aria-label={label}
  aria-labelledby={onPress && `${id} ${id}-sign`}
  aria-current={hasDock || undefined}
  aria-haspopup={onPress && 'dialog'}
  aria-expanded={onPress && isPressed}
  onclick={() => !hasDragged && onPress?.(element)}
  {onkeydown}
  {onpointerdown}
  {onpointermove}
  {onpointerup}
  onpointercancel={giveUp}
>
  {@render sign(`${id}-sign`)}
</div>

<style>
  .node {
    position: absolute;
    border-radius: 50%;
    outline-offset: 4px;
    translate: -50% -50%;
    transition: var(--glide, none);
  }

  .pressable {
    cursor: pointer;
  }

  .node[aria-expanded='true']:not([aria-current]) {
    outline: 2.5px solid var(--ink);
  }

  /* The corners of a square, because a circle around a replica is a liar's halo or a timer. */
  .node[aria-current]::after {
    position: absolute;
    inset: -11%;
    border: 3px solid var(--ok);
    border-radius: 14%;
    /* Two crossed bands are cut out of the frame, so only its corners show. */
    clip-path: polygon(
      0 0,
      22% 0,
      22% 100%,
      0 100%,
      0 78%,
      100% 78%,
      100% 100%,
      78% 100%,
      78% 0,
      100% 0,
      100% 22%,
      0 22%
    );
    content: '';
    pointer-events: none;
  }

  .movable {
    cursor: grab;
    touch-action: none;
  }

  .dragged {
    cursor: grabbing;
    opacity: 0.4;
  }
</style>
