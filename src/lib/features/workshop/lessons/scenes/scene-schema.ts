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
  /** From the beginning of the step, oldest first. `seconds`: how long before the result. */
  earlier: list(
    v.strictObject({ seconds: number, scene: clusterSceneSchema }),
    sceneLimits.earlierMax,
  ),
  /** How often the facilitator has shown it again on all screens. */
  shown: number,
});
export type SceneReplay = DeepReadonly<v.InferOutput<typeof sceneReplaySchema>>;
