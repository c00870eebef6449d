/** The printer's paper as a panel of a scene. ui/panel-ui.ts draws it. */
import * as v from 'valibot';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { sceneSchemaParts } from '#runtime/hall/cluster-scene.ts';
import { paperLinesMax } from './program/paper.ts';

const { list, text, number } = sceneSchemaParts;

export const paperPanelSchema = v.strictObject({
  type: v.literal('paper'),
  /** The newest lines. `colour` is the same for all lines of one person. */
  lines: list(
    v.strictObject({
      place: number,
      name: text,
      colour: number,
      number,
      token: number,
      fate: v.picklist(['printed', 'mixed', 'refused']),
    }),
    paperLinesMax,
  ),
  pages: number,
});
export type ScenePrintout = DeepReadonly<v.InferOutput<typeof paperPanelSchema>>;

declare module '#runtime/hall/cluster-scene.ts' {
  interface FeaturePanels {
    paper: ScenePrintout;
  }
}
