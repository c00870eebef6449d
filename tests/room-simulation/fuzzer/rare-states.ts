/** States that only some runs reach. A campaign counts them, so that the fuzzer cannot grow shallow unnoticed. */
import type { ProblemNoticeKind } from '#app/shell/tab-navigation-state.ts';
import type { GroupPicture } from '#runtime/hall/group-messages.ts';
import { policyLimits } from '#signaling/rules/signed-policy.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import type { FuzzOracle } from './oracle.ts';
import { scriptTextPattern, type Script } from './script/script.ts';

const sees =
  (notice: ProblemNoticeKind) =>
  ({ place }: Person): boolean =>
    place?.at === 'notice' && place.notice === notice;

const truePicture =
  (has: (picture: GroupPicture) => boolean) =>
  (_: Person, { truePictures }: FuzzOracle): boolean =>
    truePictures.some(has);

const screenStates = {
  'a link through the server': ({ view }) =>
    view?.members.some(({ link }) => link?.path === 'relayed'),
  'a page that is slow, not dead': ({ view }) =>
    view?.members.some(({ link }) => link?.deviceAnswers),
  'no line to the server': ({ view }) => view?.header.signaling.state === 'reconnecting',
  'an abandoned room': ({ screen }) => screen?.session.presence.facilitators.isAbandoned,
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
  'a demo': ({ tab, view }) => view && tab.app?.tabs.isDemo(view.header.code),
  'a guest who has a seat in a demo': ({ view }) =>
    view?.guests.some(({ state }) => state === 'seated'),
  'a bot that another tab has restarted': ({ sessions: [own, ...bots] }) =>
    own?.seat.pageIncarnation === 1 && bots.some(({ seat }) => seat.pageIncarnation > 1),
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
  'a split lobby': ({ view }) => view?.split.plan && view.header.phase === 'lobby',
  'a split hall': ({ view }) => view?.split.plan && view.hall.isOpen,
  'a split during a lesson': ({ view, screen }) => view?.split.plan && screen?.lessonsLoader.isOn,
  'a board of a deputy': ({ view, groups }) =>
    groups?.board && view?.header.facilitator && !view.header.facilitation.isFounder,
  'a refused change of group': ({ groups }) => groups?.request?.refusal,
  'a silent group': ({ groups }) => groups?.board?.groups.some(({ state }) => state === 'silent'),
  'a true board: commits': truePicture(({ state }) => state === 'commits'),
  'a true board: no quorum': truePicture(({ state }) => state === 'no quorum'),
  'a true board: a sleeper': truePicture(({ seats }) =>
    seats.some(({ condition }) => condition === 'unknown'),
  ),
  'a true board: a liar': truePicture(({ seats }) => seats.some(({ liar }) => liar !== null)),
  'a true board: a fork': truePicture(({ state }) => state === 'forked'),
  'a true board: a conviction': truePicture(({ seats }) =>
    seats.some(({ liar }) => liar === 'convicted'),
  ),
  'a true board: an experiment is done': truePicture(({ isDone }) => isDone === true),
  'a gathered group': ({ groups }) => groups?.waitsFor === 'start' && groups.place,
  'a question of a lesson': ({ screen }) => screen?.lessons?.view?.phase === 'ask',
  'a result of a lesson': ({ screen }) => screen?.lessons?.view?.phase === 'result',
} satisfies Record<string, (person: Person, oracle: FuzzOracle) => unknown>;

const keysInside = ({ keys }: Script): number => keys.filter(({ isInside }) => isInside).length;
const hasKeyAt = (place: Script['keys'][number]['place']) => (script: Script) =>
  script.keys.some((key) => key.place === place);
const onScreens =
  (read: (person: Person, script: Script) => unknown) =>
  (script: Script): boolean =>
    script.room.people.some((person) => read(person, script));
const removedBy = (way: Script['setup']['way']) => (script: Script) => script.removedBy.has(way);

const scriptStates = {
  'keys in the lobby': (script) => script.setup.comesAfter !== null && keysInside(script) > 0,
  'a person after the first keys': onScreens(
    (person, script) => (person.view ?? person.guest?.state.name) && !script.cameEarlier(person),
  ),
  'an earlier person in the hall': onScreens(
    (person, script) => person.guest && script.cameEarlier(person) && hasKeyAt('hall')(script),
  ),
  'keys as members': hasKeyAt('members'),
  'keys in the hall': hasKeyAt('hall'),
  'keys at the door': hasKeyAt('door'),
  'over 256 keys inside': (script) => keysInside(script) > policyLimits.removedMax,
  'over 1,000 keys inside': (script) => keysInside(script) > 1_000,
  'counted votes of keys': onScreens(({ screen }, script) =>
    [...(screen?.lessons?.controller?.ballots.names.keys() ?? [])].some((id) => script.owns(id)),
  ),
  'raised hands of keys': onScreens(({ view }, script) =>
    view?.hall.hands.some((id) => script.owns(id)),
  ),
  'a key called from the hall': onScreens(({ screen }, { keys }) =>
    screen?.session.door.hall?.members.some((id) => keys.some((key) => key.id === id)),
  ),
  'junk on a screen': onScreens(({ view }) =>
    view?.store.entries.some(({ key }) => scriptTextPattern.value.test(key)),
  ),
  'keys beside a deputy': onScreens(
    ({ screen }, script) => (screen?.session.facilitators.length ?? 0) > 1 && keysInside(script),
  ),
  'keys during a lesson': onScreens(
    ({ screen }, script) => screen?.lessons?.view?.epoch && keysInside(script),
  ),
  'a key as a first member': onScreens(
    ({ groups }, { keys }) => groups?.place && keys.some(({ id }) => id === groups.place?.founder),
  ),
  'a false report of a member': onScreens(
    ({ groups }, { forger }) => groups?.place && forger.accusersIn(groups.place.number),
  ),
  'a seat of the script': ({ tabs }) => tabs.some(({ view }) => view?.header.seated),
  'a lie of that seat': ({ tabs }) => tabs.some(({ screen }) => screen?.session.forensics.lies[0]),
  'no space for the script': ({ errors }) =>
    errors.has('state-full') || errors.has('too-many-clients'),
  'an order of the script refused': ({ errors }) => errors.has('not-authorized'),
  'removed one by one': removedBy('one by one'),
  'removed as all who came after': removedBy('all who came after'),
  'removed by a roll call': removedBy('roll call'),
} satisfies Record<string, (script: Script) => unknown>;

const namesOf = <T extends object>(states: T) => Object.keys(states) as (keyof T)[];
export const screenStateNames = namesOf(screenStates);
export const scriptStateNames = namesOf(scriptStates);
export type RareState = keyof typeof screenStates | keyof typeof scriptStates;

/** The states that `room` is in now, apart from those that are `known`. */
export function rareStatesIn(
  { people }: SimulatedRoom,
  oracle: FuzzOracle,
  known: ReadonlySet<RareState>,
): readonly RareState[] {
  const { script } = oracle;
  return [
    ...screenStateNames.filter(
      (name) => !known.has(name) && people.some((one) => screenStates[name](one, oracle)),
    ),
    ...scriptStateNames.filter((name) => !known.has(name) && script && scriptStates[name](script)),
  ];
}
