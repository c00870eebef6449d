/** K24: how much history a replica of a protocol for crashes asks for. */
import { expect, test } from 'vitest';
import { initialWindow, resizeWindow, sizeToAsk } from '#protocols/shared/log/fetch-window.ts';

test.each([
  [
    'doubles up to a limit while answers come in time',
    [0, 0, 0, 0, 0],
    50_000,
    [40, 80, 160, 320, 320],
  ],
  ['halves after a late answer', [0, 0, 1, 2, 1], 50_000, [40, 80, 40, 20, 20]],
  ['stays after a lost answer', [0, 0, 1], 2_000, [40, 80, 80]],
  ['grows on a link that always takes a timeout', [1, 1, 2], 50_000, [40, 80, 40]],
])('[K24] the window %s', (_what, timeouts, answered, expected) => {
  const fetchWindow = initialWindow();
  const thousands = timeouts.map((count) => {
    fetchWindow.timeouts += count;
    resizeWindow(fetchWindow, answered);
    return sizeToAsk(fetchWindow) / 1_000;
  });
  expect(thousands).toEqual(expected);
});
