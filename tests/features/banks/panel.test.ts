import * as v from 'valibot';
import { expect, test } from 'vitest';
import { banksPanelSchema } from '#features/banks/panel-schema.ts';
import { banksSizeOf } from '#features/banks/ui/panel-layout.ts';
import { banksPanel } from '#features/banks/ui/panels.ts';
import { emptyScene, sceneSchemaWith } from '#runtime/hall/cluster-scene.ts';
import { describeScene } from '#ui/cluster/scene/scene-text.ts';

const customers = ['Ana', 'Ben', 'Cleo', 'Dan'].map((name) => ({ name }));
const panel = banksPanel(customers, { notes: ['', ''], total: 400 });
const scene = { ...emptyScene, panels: [panel] };

test('a scene accepts the panel only with its schema, and checks it strictly', () => {
  const schema = sceneSchemaWith([banksPanelSchema]);
  expect(v.is(schema, scene)).toBe(true);
  expect(v.is(schema, { ...scene, panels: [{ ...panel, extra: 1 }] })).toBe(false);
  expect(v.is(sceneSchemaWith([]), scene)).toBe(false);
});

test('a scene without the UI of its panel says so', () => {
  expect(() => describeScene(scene)).toThrow('no UI for a panel of the type “banks”');
});

test('on half of a wall, the banks get type of at least 40 px', () => {
  const halfWallPx = { width: 840, height: 560 };
  const { width, height } = banksSizeOf(panel, {
    scene,
    room: 'half',
    hasFacts: false,
    hasStatuses: false,
    featureUis: {},
  });
  expect(Math.min(halfWallPx.width / width, halfWallPx.height / height)).toBeGreaterThan(40);
});
