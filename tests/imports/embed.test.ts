/** `embed.html` cannot enter a room or touch a seat, because it does not contain the code for that. */
import { expect, test } from 'vitest';
import { importsReachableFrom } from '../setup/reachable-imports.ts';

const forbidden = [
  // The router does not run there.
  '$app/navigation',
  '$app/state',
  'src/lib/app/shell/app.svelte.ts',
  'src/lib/runtime/room/session.ts',
  'src/lib/runtime/room/entry/signaling-client.ts',
  'src/lib/runtime/mesh/mesh.ts',
  'src/lib/runtime/room/seats/seats.ts',
  'src/lib/runtime/tab/storage/seat-db.ts',
  'src/lib/runtime/tab/storage/seat-index.ts',
  'src/lib/runtime/version/offline-copy.ts',
];

test('the main page has the code for rooms and seats, and embed.html has none of it', () => {
  expect(importsReachableFrom('src/routes/+layout.svelte')).toEqual(
    expect.arrayContaining(forbidden),
  );
  const embedded = importsReachableFrom('src/lib/app/embed/main.ts');
  expect(embedded).toContain('src/lib/features/workshop/ui/lessons/slide/LessonSlide.svelte');
  expect(embedded.filter((path) => forbidden.includes(path))).toEqual([]);
});

test('the code for entering the hall has no protocol, no lesson and no code of members', () => {
  const heavy = [
    'protocols/registry.ts',
    'src/lib/features/workshop/lessons/content/index.ts',
    'src/lib/runtime/room/session.ts',
    'src/lib/runtime/mesh/mesh.ts',
    'src/lib/runtime/mesh/webrtc/simple-peer-channel.ts',
    'src/lib/runtime/host/crypto/bls.ts',
  ];
  const members = ['member-bundle', 'open-lessons'].flatMap((name) =>
    importsReachableFrom(`src/lib/app/room/${name}.ts`, 'at once'),
  );
  expect(members).toEqual(expect.arrayContaining(heavy));
  const hall = [
    'src/lib/app/pages/EnterRoom.svelte',
    'src/lib/runtime/platform/browser.ts',
  ].flatMap((entry) => importsReachableFrom(entry, 'at once'));
  expect(hall).toContain('src/lib/features/workshop/ui/hall/HallPage.svelte');
  expect(hall.filter((path) => heavy.includes(path))).toEqual([]);
});
