/** The second press of a double click or a double tap, with the input events of a real Chromium. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { cdp } from 'vitest/browser';
import { guardDoublePresses } from '#ui/base/kit/double-press.ts';
import { present } from '../../../setup/present.ts';

let pressed: string[];
let stopGuarding: () => void;
const stage = document.createElement('div');

beforeEach(() => {
  pressed = [];
  document.body.append(stage);
  stopGuarding = guardDoublePresses();
});
afterEach(() => {
  stopGuarding();
  stage.replaceChildren();
});

/** Adds an element of 40 × 40 pixels, `left` pixels from the edge. */
function add(html: string, effect?: (self: HTMLElement) => unknown, left = 0): HTMLElement {
  stage.insertAdjacentHTML('beforeend', html);
  const element = stage.lastElementChild as HTMLElement;
  element.style.cssText = `position: fixed; margin: 0; top: 0; left: ${left}px; width: 40px; height: 40px`;
  element.addEventListener('click', () => {
    pressed.push(element.textContent);
    effect?.(element);
  });
  return element;
}

/** The runner shows this document in a scaled frame. */
function inWindow(x: number): { x: number; y: number } {
  const frame = present(window.frameElement).getBoundingClientRect();
  const scale = frame.width / innerWidth;
  return { x: frame.x + x * scale, y: frame.y + 10 * scale };
}

/** Each event states its time, in seconds, so that a slow machine does not pull two presses apart. */
let timestamp = Date.now() / 1_000;

async function click(x: number, clickCount: number): Promise<void> {
  for (const type of ['mousePressed', 'mouseReleased'] as const) {
    const event = { type, ...inWindow(x), button: 'left', clickCount, timestamp } as const;
    await cdp().send('Input.dispatchMouseEvent', event);
  }
}

/** Safari on iOS gives every tap the count 1. */
function tapOnIphone(x: number): void {
  const init = { bubbles: true, cancelable: true, clientX: x, clientY: 10, pointerType: 'touch' };
  for (const type of ['pointerdown', 'click']) {
    const event = new PointerEvent(type, { ...init, detail: Number(type === 'click') });
    Object.defineProperty(event, 'timeStamp', { value: timestamp * 1_000 });
    present(document.elementFromPoint(x, 10)).dispatchEvent(event);
  }
}

describe.each([
  { device: 'a mouse', press: click },
  { device: 'an iPhone', press: tapOnIphone },
])('with $device', ({ press }) => {
  async function pressTwice(first = 10, second = first): Promise<void> {
    timestamp += 2;
    await press(first, 1);
    timestamp += 0.2;
    await press(second, first === second ? 2 : 1);
  }

  test.each<[string, (self: HTMLElement) => unknown]>([
    ['appears', () => add('<button>Skip</button>')],
    ['changes its label', (self) => (self.textContent = 'Skip')],
    ['advances', (self) => self.toggleAttribute('data-advances', true)],
    ['is uncovered', (self) => self.remove()],
    ['has no role', () => add('<div>A link of the ring</div>')],
  ])('a control that %s gets no second press, but a later one', async (_, effect) => {
    add('<button>Below</button>');
    add('<button>Next</button>', effect);
    await pressTwice();
    expect(pressed).toEqual(['Next']);
    timestamp += 0.6;
    await press(10, 1);
    expect(pressed).toHaveLength(2);
  });

  test('a box that appears is not ticked, and one that was there is, through its label', async () => {
    add('<button>Next</button>', () => add('<label>Box<input type="checkbox"></label>'));
    await pressTwice();
    expect(stage.querySelector('input')?.checked).toBe(false);
    timestamp += 2;
    await press(10, 1);
    expect(stage.querySelector('input')?.checked).toBe(true);
  });

  test('the same control takes both presses, also if it counts them', async () => {
    add('<button>Step 1</button>', (self) => (self.textContent = 'Step 2'));
    await pressTwice();
    expect(pressed).toEqual(['Step 1', 'Step 2']);
  });

  test('a neighbour takes a quick press', async () => {
    add('<button>Minus</button>');
    add('<button>Plus</button>', undefined, 40);
    await pressTwice(30, 50);
    expect(pressed).toEqual(['Minus', 'Plus']);
  });

  test('the keyboard presses a control that has just appeared', async () => {
    add('<button>Next</button>', () => add('<button>Skip</button>'));
    await pressTwice();
    (stage.lastElementChild as HTMLElement).click();
    expect(pressed).toEqual(['Next', 'Skip']);
  });
});

test('a neighbour that slides under the finger gets no second tap', () => {
  const next = add('<button>Remove B</button>', undefined, 40);
  add('<button>Remove A</button>', (self) => {
    self.remove();
    next.style.left = '0';
  });
  tapOnIphone(30);
  tapOnIphone(30);
  expect(pressed).toEqual(['Remove A']);
});

test('a double click selects a word', async () => {
  add('<p>quorum</p>');
  await click(10, 1);
  await click(10, 2);
  expect(getSelection()?.toString().trim()).toBe('quorum');
});
