/** Two banks with their accounts, as a panel of a scene. ui/panel-ui.ts draws it. */
import * as v from 'valibot';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { sceneSchemaParts } from '#runtime/hall/cluster-scene.ts';

const { list, text, cellSchema } = sceneSchemaParts;
const money = v.pipe(v.number(), v.safeInteger());

export const banksPanelSchema = v.strictObject({
  type: v.literal('banks'),
  banks: list(
    v.strictObject({
      name: text,
      /** Says where the bank runs. */
      note: text,
      accounts: list(
        v.strictObject({
          name: text,
          /** The account's balance; `null` if it is unknown. */
          balance: v.nullable(money),
          isHeld: v.boolean(),
          /** The decision that has just released a hold on this account. */
          freedBy: v.exactOptional(text),
          /** The payment that the account's owner has started, if any. */
          transfer: v.nullable(cellSchema),
          /** The balance that `count` has found; `null` until it has read this account. */
          read: v.nullable(money),
        }),
        2,
      ),
      /** The transfer records to show from this bank's log. */
      records: list(cellSchema, 2),
    }),
    2,
  ),
  /** The sum of all accounts, as a reader has found it; `null` if nobody is counting. */
  count: v.nullable(v.strictObject({ label: text, sum: cellSchema })),
});
export type SceneBanks = DeepReadonly<v.InferOutput<typeof banksPanelSchema>>;

declare module '#runtime/hall/cluster-scene.ts' {
  interface FeaturePanels {
    banks: SceneBanks;
  }
}
