/**
 * Keeps the second press of a double click or a double tap from a control that the first press has put under the
 * pointer, or whose meaning it has changed. Nobody can have meant that control. All other presses pass.
 *
 * A control's meaning is its wording and its state. A control whose meaning changes with every press, although its
 * wording may not, has the attribute `data-advances`: *Next* and *Skip* are examples.
 */

const controlSelector = `a[href], button, input, select, summary, label, [role='button'], [role='slider']`;
const meaningAttributes = ['aria-expanded', 'aria-pressed', 'disabled'];

/** The longest pause within a double press, in ms. It is the default of Windows and macOS for a mouse. */
const pauseMsMax = 500;
/** How far apart the two presses can be on each axis, in CSS pixels. */
const mouseSlack = 4;
const fingerSlack = 40;
/** The points around a press that are looked at, in shares of the slack. No control fits between two of them. */
const sampleOffsets = [-1, -0.5, 0, 0.5, 1];

interface Appearance {
  readonly meaning: string;
  readonly box: DOMRect;
}

interface Press {
  readonly down: PointerEvent;
  readonly pressed: Element;
  /** What was in reach around the pointer before the press had any effect. */
  readonly around: ReadonlyMap<Element, Appearance>;
}

interface Click extends Press {
  readonly clickedAt: number;
}

const controlAt = (element: Element): Element => element.closest(controlSelector) ?? element;

const slackOf = ({ pointerType }: PointerEvent): number =>
  pointerType === 'mouse' ? mouseSlack : fingerSlack;

function appearanceOf(element: Element): Appearance {
  const box = element.getBoundingClientRect();
  if (!element.matches(controlSelector)) return { meaning: '', box };
  // A counter or a countdown does not change what a control does.
  const wording = `${element.getAttribute('aria-label')} ${element.textContent}`.replace(
    /\d+/g,
    '',
  );
  const states = meaningAttributes.map((name) => element.getAttribute(name));
  return { meaning: JSON.stringify([wording, states]), box };
}

function pressOf(down: PointerEvent): Press {
  const slack = slackOf(down);
  const pressed = controlAt(down.target as Element);
  const hits = sampleOffsets.flatMap((x) =>
    sampleOffsets.flatMap(
      (y) => document.elementFromPoint(down.clientX + x * slack, down.clientY + y * slack) ?? [],
    ),
  );
  const elements = [...new Set([pressed, ...hits.map(controlAt)])];
  return { down, pressed, around: new Map(elements.map((one) => [one, appearanceOf(one)])) };
}

/** Whether `element` has appeared, changed its meaning, or slid under the pointer since `press` began. */
function isNewSince(press: Press, element: Element): boolean {
  const before = press.around.get(element);
  const { meaning, box } = appearanceOf(element);
  if (before?.meaning !== meaning) return true;
  if (element === press.pressed) return element.hasAttribute('data-advances');
  return Math.hypot(box.x - before.box.x, box.y - before.box.y) > mouseSlack;
}

/** Whether `event`, which belongs to the press that began with `down`, completes a double press with `first`. */
function isSecondPress(first: Click, down: PointerEvent, event: MouseEvent): boolean {
  const { clientX, clientY } = first.down;
  const distance = Math.max(Math.abs(down.clientX - clientX), Math.abs(down.clientY - clientY));
  if (distance > slackOf(down)) return false;
  // The system counts a mouse's clicks by the person's own setting, which may allow a longer pause.
  if (event.detail === 2) return true;
  // No browser counts in `pointerdown`, and Safari on iOS calls every tap the first.
  const isCounted = down.pointerType === 'mouse' && event !== down;
  return down.timeStamp - first.clickedAt < pauseMsMax && (!isCounted || event.detail > 2);
}

/** Guards the whole document. Returns a function that ends that. */
export function guardDoublePresses(): () => void {
  /** The last press that was let through. Ignored presses do not count, so steady tapping gets through. */
  let first: Click | null = null;
  let current: Press | null = null;

  /** Stops `event` if it is a stray second press, and returns whether it was. */
  function stopIfStray(event: MouseEvent): boolean {
    const element = controlAt(event.target as Element);
    if (!first || !current || !isSecondPress(first, current.down, event)) return false;
    if (!isNewSince(first, element)) return false;
    event.stopPropagation();
    // Outside a control, the browser must still select a word.
    if (element.matches(controlSelector)) event.preventDefault();
    return true;
  }

  function onPointerDown(event: PointerEvent): void {
    current = pressOf(event);
    stopIfStray(event);
  }

  function onClick(event: MouseEvent): void {
    // The keyboard's clicks have no count. A click that a label passes on has no press of its own.
    if (event.detail === 0 || !current) return;
    if (!stopIfStray(event)) first = { ...current, clickedAt: event.timeStamp };
    current = null;
  }

  const listeners = new AbortController();
  const options = { capture: true, signal: listeners.signal };
  addEventListener('pointerdown', onPointerDown, options);
  // The browser's own sliders and lists act on `mousedown`.
  addEventListener('mousedown', stopIfStray, options);
  addEventListener('click', onClick, options);
  return () => listeners.abort();
}
