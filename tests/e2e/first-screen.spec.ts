/** How many bytes are loaded before the first screen, and how many after it. */
import { loadOf } from './first-screen.ts';
import { expect, test } from './fixtures.ts';

for (const [screen, url, allBytesMax] of [
  ['the home page', '/', 330_000],
  ['a scanned link', '/#/r/K7PQ2X', 430_000],
] as const) {
  test(`${screen} takes 80 kB until a name can be typed, and loads the rest then`, async ({
    page,
  }) => {
    const { firstBytes, allBytes } = await loadOf(page, url);
    console.log(`${screen}: ${firstBytes} bytes, with all else ${allBytes}`);
    expect(firstBytes).toBeLessThan(80_000);
    expect(allBytes).toBeLessThan(allBytesMax);
    // Something must be left to load later.
    expect(firstBytes).toBeLessThan(allBytes / 2);
  });
}
