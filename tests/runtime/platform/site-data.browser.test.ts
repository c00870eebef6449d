/** Stored values in a browser with full storage: Chromium keeps 5 million characters per origin. */
import { afterEach, expect, test } from 'vitest';
import { browserStorage, restoreTabStorage, tabStorage } from '#runtime/platform/site-data.ts';

const storages = {
  browser: [browserStorage, localStorage],
  tab: [tabStorage, sessionStorage],
} as const;

afterEach(() => {
  for (const [, storage] of Object.values(storages)) storage.clear();
});

/** One value grows until no character fits. With many keys, the space for a shorter key could stay free. */
function fill(storage: Storage): void {
  let length = 0;
  for (let more = 2 ** 23; more >= 1; more /= 2) {
    try {
      storage.setItem('filling', 'x'.repeat(length + more));
      length += more;
    } catch {
      // So much more does not fit.
    }
  }
}

test.each(Object.keys(storages) as (keyof typeof storages)[])(
  'notes that a full %s refuses last as long as the page',
  (name) => {
    const [notes, storage] = storages[name];
    notes.set('before', 'kept');
    fill(storage);
    notes.set('seat', 'Ana');
    expect(storage.getItem('seat')).toBeNull();
    expect([notes.get('seat'), notes.get('before')]).toEqual(['Ana', 'kept']);
    expect(notes.keys()).toContain('seat');
    storage.clear();
    notes.set('seat', 'Ben');
    expect([storage.getItem('seat'), notes.get('seat')]).toEqual(['Ben', 'Ben']);
    notes.drop('seat');
    expect([storage.getItem('seat'), notes.get('seat')]).toEqual([null, null]);
  },
);

test('a refused value does not hide a newer one of another tab', () => {
  fill(localStorage);
  browserStorage.set('name', 'Ana');
  localStorage.clear();
  localStorage.setItem('name', 'Ben');
  expect(browserStorage.get('name')).toBe('Ben');
});

test('a page that was not reloaded takes no values from its window’s name', () => {
  const { name } = window;
  window.name = 'synod-tab?planted=yes';
  restoreTabStorage();
  expect([tabStorage.get('planted'), window.name]).toEqual([null, '']);
  window.name = name;
});
