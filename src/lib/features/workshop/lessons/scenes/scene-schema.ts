/** The scenes that members and the hall accept: those with built-in panels, and with the panels of these features. */
import * as v from 'valibot';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { sceneLimits, sceneSchemaParts, sceneSchemaWith } from '#runtime/hall/cluster-scene.ts';
import { banksPanelSchema } from '#features/banks/panel-schema.ts';
import { paperPanelSchema } from '#features/printer/panel-schema.ts';

const { list, number } = sceneSchemaParts;

export const clusterSceneSchema = sceneSchemaWith([paperPanelSchema, banksPanelSchema]);

/** What a screen needs to show a result again, slowly. */
export const sceneReplaySchema = v.strictObject({
  /** The scenes that led to the result, oldest first. `seconds` is the time between a scene and the result. */
  earlier: list(
    v.strictObject({ seconds: number, scene: clusterSceneSchema }),
    sceneLimits.earlierMax,
  ),
  /** How many times the facilitator has replayed the result on all screens. */
  shown: number,
});
export type SceneReplay = DeepReadonly<v.InferOutput<typeof sceneReplaySchema>>;
