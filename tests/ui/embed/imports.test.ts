/** `embed.html` cannot enter a room or touch a seat, because it does not contain the code for that. */
import { expect, test } from 'vitest';
import { reachedFrom } from '../../setup/reached.ts';

const forbidden = [
  // The router does not run there.
  '$app/navigation',
  '$app/state',
  'src/lib/ui/app/app.svelte.ts',
  'src/lib/room/session.ts',
  'src/lib/room/entry/signaling-client.ts',
  'src/lib/mesh/mesh.ts',
  'src/lib/room/seats/seats.ts',
  'src/lib/tab/storage/seat-db.ts',
  'src/lib/tab/storage/seat-index.ts',
  'src/lib/version/offline-copy.ts',
];

test('the main page has the code for rooms and seats, and embed.html has none of it', () => {
  expect(reachedFrom('src/routes/+layout.svelte')).toEqual(expect.arrayContaining(forbidden));
  const embedded = reachedFrom('src/lib/ui/embed/main.ts');
  expect(embedded).toContain('src/lib/ui/lessons/slide/LessonSlide.svelte');
  expect(embedded.filter((path) => forbidden.includes(path))).toEqual([]);
});

test('the way into the hall has no protocol, no lesson and no code of members', () => {
  const heavy = [
    'protocols/registry.ts',
    'src/lib/lessons/content/index.ts',
    'src/lib/room/session.ts',
    'src/lib/mesh/mesh.ts',
    'src/lib/mesh/webrtc/simple-peer-channel.ts',
    'src/lib/host/crypto/bls.ts',
  ];
  const members = reachedFrom('src/lib/ui/app/member-page.ts', 'at once');
  expect(members).toEqual(expect.arrayContaining(heavy));
  const hall = ['src/lib/ui/app/Arrival.svelte', 'src/lib/platform/browser.ts'].flatMap((entry) =>
    reachedFrom(entry, 'at once'),
  );
  expect(hall).toContain('src/lib/ui/hall/HallPage.svelte');
  expect(hall.filter((path) => heavy.includes(path))).toEqual([]);
});
