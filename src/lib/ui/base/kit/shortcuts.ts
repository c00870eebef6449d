/** The keyboard shortcuts of the room. */

export type KeyAction =
  | 'legend'
  | 'command'
  | 'freeze'
  | 'groups'
  | 'measured'
  | 'people'
  | 'steps';

const actions: Readonly<Record<string, KeyAction>> = {
  '?': 'legend',
  c: 'command',
  f: 'freeze',
  g: 'groups',
  m: 'measured',
  p: 'people',
  w: 'steps',
};

export type TimeBarAction = 'play' | 'earlier' | 'later' | 'start' | 'live';

/** The time bar's shortcuts, modelled on a video player. */
const timeActions: Readonly<Record<string, TimeBarAction>> = {
  ' ': 'play',
  ArrowLeft: 'earlier',
  ArrowRight: 'later',
  Home: 'start',
  Escape: 'live',
  End: 'live',
};

/** What a key of a presentation clicker does. `ignore` only suppresses the browser's default action. */
export type ClickerAction = 'next' | 'back' | 'blank' | 'ignore';

const pageActions: Readonly<Record<string, ClickerAction>> = { PageDown: 'next', PageUp: 'back' };

/** The clicker keys that work only on a wall. Clickers also send F5, which we block: a reload would restart the bots. */
const wallActions: Readonly<Record<string, ClickerAction>> = {
  ArrowRight: 'next',
  ArrowDown: 'next',
  ArrowLeft: 'back',
  ArrowUp: 'back',
  b: 'blank',
  B: 'blank',
  '.': 'blank',
};

const choiceSteps: Readonly<Record<string, 1 | -1>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
};

/** The fields of a KeyboardEvent that matter here. */
export interface KeyPress {
  readonly key: string;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
  readonly repeat: boolean;
}

/** The action of `press`; `null` for the browser's own shortcuts and while somebody is typing. */
export function keyAction(press: KeyPress, target: unknown): KeyAction | null {
  if (press.ctrlKey || press.metaKey || press.altKey || press.repeat) return null;
  return isTyping(target) ? null : (actions[press.key] ?? null);
}

/** The action of `press` on the time bar; `null` where the focused element needs the key itself. */
export function timeBarAction(press: KeyPress, target: object): TimeBarAction | null {
  if (press.ctrlKey || press.metaKey || press.altKey) return null;
  // The target may be the document, which has no `matches` method.
  const is = (selector: string): boolean =>
    (target as Partial<Element>).matches?.(selector) ?? false;
  const isTaken =
    // A slider and a read-only field need the arrow keys, but not Space and Escape.
    (isTyping(target) &&
      !(is('[type=range], [readonly]') && [' ', 'Escape'].includes(press.key))) ||
    // `:has` matches the page behind a dialog, which gets the focus when the focused button is disabled.
    is('dialog, dialog *, :has(dialog[open])') ||
    (press.key === ' ' && is('button, a, [role=button]')) ||
    (press.key !== 'Escape' && is('[role=region], [role=log]'));
  return isTaken ? null : (timeActions[press.key] ?? null);
}

/**
 * The action of `press` while somebody leads lessons. The page keys work wherever the focus is. The others work only on
 * a wall, without Shift, and not where the focused element needs them.
 */
export function clickerAction(
  press: KeyPress & { readonly shiftKey: boolean },
  target: object,
  isWall: boolean,
): ClickerAction | null {
  if (press.ctrlKey || press.metaKey || press.altKey) return null;
  if (isWall && press.key === 'F5') return 'ignore';
  const isTaken =
    isTyping(target) ||
    (target as Partial<Element>).matches?.('dialog, dialog *, [role=radio]') === true;
  const isFree = isWall && !press.shiftKey && !isTaken;
  return pageActions[press.key] ?? (isFree ? (wallActions[press.key] ?? null) : null);
}

/** Whether `press` chooses the next or the previous option of a radio group; `null` if neither. */
export function radioGroupStep(press: KeyPress): 1 | -1 | null {
  if (press.ctrlKey || press.metaKey || press.altKey || press.repeat) return null;
  return choiceSteps[press.key] ?? null;
}

function isTyping(target: unknown): boolean {
  if (typeof target !== 'object' || target === null) return false;
  const { tagName, isContentEditable } = target as Partial<HTMLElement>;
  return isContentEditable === true || ['INPUT', 'TEXTAREA', 'SELECT'].includes(tagName ?? '');
}
