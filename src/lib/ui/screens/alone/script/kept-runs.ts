/**
 * Keeps the runs that a person has changed in this tab, with all their branches. The address holds only one branch, so a
 * run is stored under its address. It is then found after a reload, and after *Back* or *Forward*.
 */
import * as v from 'valibot';
import { protocolNames } from '#protocols/registry.ts';
import type { Scenario } from '#protocols/shared/checking/scenario.ts';
import { scriptSchema } from '#protocols/shared/checking/schedule.ts';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { downloadFile } from '#ui/base/kit/download.ts';
import { readableItems, StoredWork } from '#ui/base/work/stored-work.ts';
import { playbackRates } from '#ui/cluster/time/time-travel.svelte.ts';
import { scenarioOf } from '../setups/scenarios.ts';
import { protocolOfScript } from './script-text.ts';
import type { ClusterSnapshot, SimulatedCluster } from '../simulated-cluster.svelte.ts';

const storageKey = 'synod-runs';
/** The tab keeps this many runs, the newest last. A browser's history has about as many entries. */
const runsMax = 50;
/** For all runs together. Safari gives a tab 2.5 million characters, and a seat's values need room too. */
export const keptCharactersMax = 2_000_000;

const indexSchema = v.pipe(v.number(), v.integer(), v.minValue(0));
const sideSchema = v.array(replicaIdSchema);
const { bug, steps, until } = scriptSchema.entries;

/** A scenario has functions, so only what its name does not tell is stored. */
const epochSchema = v.object({
  name: v.string(),
  title: v.string(),
  intro: v.exactOptional(v.string()),
  hasStops: v.boolean(),
  script: v.object({ ...scriptSchema.entries, protocol: v.picklist(protocolNames) }),
});

const runSchema = v.pipe(
  v.object({
    epochs: v.array(epochSchema),
    /** The steps of all branches. Branches have most steps in common, and name them by their index here. */
    steps,
    branches: v.array(v.object({ epoch: indexSchema, bug, steps: v.array(indexSchema), until })),
    shown: indexSchema,
    endDigest: v.optional(v.string()),
    position: v.number(),
    rate: v.picklist(playbackRates),
    machine: indexSchema,
    isSubjective: v.boolean(),
    isByHand: v.boolean(),
    isDeskOpen: v.optional(v.boolean(), false),
    partitions: v.array(v.strictTuple([sideSchema, sideSchema])),
    carriedStore: v.nullable(
      v.object({
        entries: v.array(v.object({ key: v.string(), value: v.string() })),
        total: indexSchema,
        holder: v.string(),
      }),
    ),
  }),
  v.check(
    (run) =>
      run.branches[run.shown - 1] !== undefined &&
      run.branches.every(
        (one) => one.epoch < run.epochs.length && one.steps.every((i) => i < run.steps.length),
      ),
  ),
);
type KeptRun = v.InferOutput<typeof runSchema>;

/** Each run is validated only when it is opened, so that a damaged one leaves the others alone. */
const entrySchema = v.object({ address: v.string(), run: v.unknown() });
type Entry = v.InferOutput<typeof entrySchema>;
const kind = { label: 'your run', schema: readableItems(entrySchema), blank: [], isOfTab: true };

/**
 * Stores a run under `address`. The oldest runs make room for it.
 * @param formerAddress the address under which this run was stored so far
 * @param saveFile downloads the run, if the browser refuses it
 * @returns `false` if the run alone is too large. Nothing is changed then.
 */
export function keepRun(
  snapshot: ClusterSnapshot,
  address: string,
  formerAddress = address,
  saveFile?: () => void,
): boolean {
  const entry = { address, run: keptRunOf(snapshot) };
  if (JSON.stringify([entry]).length > keptCharactersMax) return false;
  new StoredWork<Entry[]>(storageKey, { ...kind, saveFile }).change((entries) => {
    const others = entries.filter((one) => ![address, formerAddress].includes(one.address));
    const kept = [...others, entry].slice(-runsMax);
    const lengths = kept.map((one) => JSON.stringify(one).length + 1);
    while (lengths.reduce((sum, length) => sum + length, 1) > keptCharactersMax) lengths.shift();
    return kept.slice(-lengths.length);
  });
  return true;
}

/** The run that is stored under `address`; `null` if there is none, or if it is damaged. */
export function keptRunAt(address: string): Promise<ClusterSnapshot> | null {
  const { value: entries } = new StoredWork<Entry[]>(storageKey, kind);
  const entry = entries.find((one) => one.address === address);
  const run = v.safeParse(runSchema, entry?.run);
  return run.success ? snapshotOf(run.output) : null;
}

/** Downloads the script of the branch on the stage. */
export function saveScriptFile({ timeline, scenario }: SimulatedCluster): void {
  const script = { ...timeline.storedScript, title: scenario.title };
  const file = new Blob([`${JSON.stringify(script, null, 2)}\n`], { type: 'application/json' });
  downloadFile(file, `synod-${script.protocol}.json`);
}

function keptRunOf({ epochs, branches, ...rest }: ClusterSnapshot): unknown {
  const steps = [...new Set(branches.flatMap(({ script }) => script.steps))];
  const indices = new Map(steps.map((step, index) => [step, index]));
  return {
    ...rest,
    epochs: epochs.map(({ name, title, intro, versions, script }) => {
      const hasStops = versions.some(({ stops }) => stops.length > 0);
      return { name, title, intro, hasStops, script };
    }),
    steps,
    branches: branches.map(({ epoch, script }) => ({
      epoch,
      bug: script.bug,
      steps: script.steps.map((step) => indices.get(step)),
      until: script.until,
    })),
  };
}

async function snapshotOf({ steps, ...run }: KeptRun): Promise<ClusterSnapshot> {
  const epochs = await Promise.all(run.epochs.map(scenarioOfEpoch));
  const branches = run.branches.map(({ epoch, ...own }, index) => ({
    number: index + 1,
    epoch,
    script: {
      ...(epochs[epoch] as Scenario).script,
      ...own,
      steps: own.steps.flatMap((step) => steps[step] ?? []),
    },
  }));
  return { ...run, endDigest: run.endDigest, epochs, branches };
}

async function scenarioOfEpoch({ hasStops, ...own }: KeptRun['epochs'][number]): Promise<Scenario> {
  const { scenarios } = await protocolOfScript(own.script).harness();
  const origin = scenarios.find(({ name }) => name === own.name) ?? scenarioOf(own.script);
  // After an upgrade, the scenario may have other steps, and its captions would not fit the kept run.
  const keepsStops = hasStops && isSame(origin.script.steps, own.script.steps);
  const versions = origin.versions.map((one) => (keepsStops ? one : { ...one, stops: [] }));
  return { ...origin, ...own, versions };
}
