/** States that only some runs reach. A campaign counts them, so that the fuzzer cannot grow shallow unnoticed. */
import type { ProblemNoticeKind } from '#app/shell/tab-navigation-state.ts';
import type { Person } from '../person.ts';

const sees =
  (notice: ProblemNoticeKind) =>
  ({ place }: Person): boolean =>
    place?.at === 'notice' && place.notice === notice;

export const rareStates = {
  'a link through the server': ({ view }) =>
    view?.members.some(({ link }) => link?.path === 'relayed'),
  'a page that is slow, not dead': ({ view }) =>
    view?.members.some(({ link }) => link?.deviceAnswers),
  'no line to the server': ({ view }) => view?.header.signaling.state === 'reconnecting',
  'an abandoned room': ({ screen }) => screen?.session.facilitatorPresence.isAbandoned,
  'no quorum on a screen': ({ view }) =>
    view?.header.phase === 'running' &&
    view.header.unheard === 0 &&
    view.header.alive < view.header.quorum,
  'an epoch that waits': ({ view }) => view?.header.nextEpoch?.isLate,
  'an epoch that carries a state': ({ screen }) => screen?.session.run?.genesis.carried,
  'a change of members': ({ screen }) => {
    const run = screen?.session.run;
    return run && run.membership.voters.join() !== run.setting.voters.join();
  },
  'a wiped seat': ({ view }) => view?.seats.some(({ condition }) => condition === 'wiped'),
  'a convicted liar': ({ view }) => view?.seats.some(({ liar }) => liar === 'convicted'),
  'a write without an outcome': ({ view }) =>
    view?.commands.some(({ state }) => state === 'unknown'),
  'an order of a deputy': ({ screen }) =>
    screen?.session.roomConfig?.changes.some(
      ({ by, count }) => by !== screen.session.founder && count > 0,
    ),
  'a guest who waits at the door': sees('waiting'),
  'a locked door': sees('roomLocked'),
  'a removed guest': sees('removed'),
  'a name that is taken': sees('nameTaken'),
  'a seat that is lost': sees('lostStorage'),
  'a write from the hall': ({ guest }) =>
    guest?.state.writes.some(({ outcome }) => outcome.type === 'answered'),
  'the room of a group': ({ view }) => view?.header.group,
  'a question of a lesson': ({ screen }) => screen?.lessons.view?.phase === 'ask',
  'a result of a lesson': ({ screen }) => screen?.lessons.view?.phase === 'result',
} satisfies Record<string, (person: Person) => unknown>;

export type RareState = keyof typeof rareStates;
export const rareStateNames = Object.keys(rareStates) as RareState[];
