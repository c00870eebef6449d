/** Two banks with their accounts, as a panel of a scene. ui/panel-ui.ts draws it. */
import * as v from 'valibot';
import type { Frozen } from '#protocols/shared/contract/display/summary.ts';
import { sceneSchemaParts } from '#runtime/hall/cluster-scene.ts';

const { list, text, cellSchema } = sceneSchemaParts;
const money = v.pipe(v.number(), v.safeInteger());

export const banksPanelSchema = v.strictObject({
  type: v.literal('banks'),
  banks: list(
    v.strictObject({
      name: text,
      /** Where it runs. */
      note: text,
      accounts: list(
        v.strictObject({
          name: text,
          /** `null`: it is not known. */
          balance: v.nullable(money),
          isHeld: v.boolean(),
          /** The decision that has just ended a hold on it. */
          freedBy: v.exactOptional(text),
          /** Its owner's payment. */
          transfer: v.nullable(cellSchema),
          /** The balance that `count` has found; `null` until it has read this account. */
          read: v.nullable(money),
        }),
        2,
      ),
      /** The decisions that its log has. */
      records: list(cellSchema, 2),
    }),
    2,
  ),
  /** Somebody adds the accounts up. */
  count: v.nullable(v.strictObject({ label: text, sum: cellSchema })),
});
export type SceneBanks = Frozen<v.InferOutput<typeof banksPanelSchema>>;

declare module '#runtime/hall/cluster-scene.ts' {
  interface FeaturePanels {
    banks: SceneBanks;
  }
}
