/** The one planted bug that breaks no rule of Raft: the logs stay equal, and the commands in them are not deterministic. */
import { callsRandom, withDieRoll } from '#protocols/shared/checking/dice.ts';
import type { Bug } from '#protocols/shared/checking/harness.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { withSnapshotInterval } from '#protocols/shared/log/faults.ts';
import type { RaftNote } from '../events.ts';
import type { RaftMessage } from '../messages.ts';
import { createReplica } from '../replica.ts';
import * as honest from '../rules.ts';
import type { RaftState } from '../state.ts';
import { oneRandomCall } from './schedules.ts';

export const nondeterminismBug: Bug<RaftMessage, RaftState, RaftNote> = {
  name: 'each-replica-rolls',
  title: 'Each replica draws its own number when it executes “put ticket = random()”',
  seenIn: 'rqlite before 7.7.0',
  breaks: 'safety',
  scripts: [oneRandomCall],
  create(context, snapshots) {
    /** The random seed comes from the host as an event, after each start. So the core stays pure, and a recording has it. */
    let seed = 0;
    const execute: honest.Rules['execute'] = (service, request, index) => {
      if (!callsRandom(request.command)) return honest.execute(service, request, index);
      const random = Number.parseInt(sha256Hex(`${seed} ${index}`).slice(0, 8), 16);
      const command = withDieRoll(request.command, random);
      return honest.execute(service, { ...request, command }, index);
    };
    const core = createReplica(context, withSnapshotInterval({ ...honest, execute }, snapshots));
    return {
      state: core.state,
      step(event) {
        if (event.type === 'answer' && event.answer.type === 'flipped') seed = event.answer.value;
        const effects = core.step(event);
        if (event.type !== 'start') return effects;
        return [{ type: 'ask', job: { type: 'flip', below: 2 ** 32 } }, ...effects];
      },
    };
  },
};
