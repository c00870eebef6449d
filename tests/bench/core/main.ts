/**
 * `npm run bench`: measures cores and simulator in Node on one processor core, and compares them with an npm package
 * and a bare message pattern. Figures are medians of interleaved repetitions. Ratios are computed within each
 * repetition.
 *
 * All subjects of `commits` get the same requests in the same closed loop. They use plain function calls, write at
 * once, and have their own services. They are all protocols of the registry that sign nothing, the npm package's Raft,
 * which takes no snapshots, and Raft's bare message pattern.
 *
 *   --repeat 5       repetitions
 *   --commands 40000 commands per measurement; with Ed25519, one decision for each 100, or each 400 in batches
 *   --only commits   only one section: commits, log, codec, pbft, hotstuff, byzantine, pbft-signatures, hotstuff-signatures,
 *                    honeybadger, simulator, signatures, certificates, answers, recording, history
 *   --json           one JSON object instead of the tables
 */
import { parseArgs } from 'node:util';
import { measureAnswers } from './answers.ts';
import { measureCertificates } from './certificates.ts';
import { measureCodec } from './codec.ts';
import { measureCommits } from './commits.ts';
import { measureHistory } from './history.ts';
import { measureLog } from './log.ts';
import { measureByzantine, measureHoneyBadger, measureHotStuff, measurePbft } from './decisions.ts';
import { measureHotStuffSignatures, measurePbftSignatures } from './decision-signatures.ts';
import { measureRecording } from './recording.ts';
import { measureSimulator } from './simulator.ts';
import { measureSignatures } from './signatures.ts';

const { values } = parseArgs({
  options: {
    repeat: { type: 'string', default: '5' },
    commands: { type: 'string', default: '40000' },
    only: { type: 'string' },
    json: { type: 'boolean', default: false },
  },
});

/** All sections by name. Each returns the rows of a table. */
const sections = {
  commits: measureCommits,
  log: measureLog,
  codec: measureCodec,
  pbft: measurePbft,
  hotstuff: measureHotStuff,
  byzantine: measureByzantine,
  honeybadger: measureHoneyBadger,
  'pbft-signatures': measurePbftSignatures,
  'hotstuff-signatures': measureHotStuffSignatures,
  simulator: measureSimulator,
  signatures: measureSignatures,
  certificates: measureCertificates,
  answers: measureAnswers,
  recording: measureRecording,
  history: measureHistory,
};

const options = { repeat: Number(values.repeat), commands: Number(values.commands) };
const results: Record<string, unknown> = {};
for (const [name, measure] of Object.entries(sections)) {
  if (values.only !== undefined && values.only !== name) continue;
  const rows = await measure(options);
  results[name] = rows;
  if (values.json) continue;
  console.log(`\n${name}`);
  console.table(rows);
}
if (values.json) console.log(JSON.stringify(results));
