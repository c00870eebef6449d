/** The planted bugs. Each is the honest protocol with a rule replaced, or with its events and effects changed. */
import * as honest from '../rules.ts';
import type { Bug } from '#protocols/shared/checking/harness.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import type { Event } from '#protocols/shared/contract/replica.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { CoinName } from '#protocols/shared/kit/signatures/threshold.ts';
import type { CoinNote } from '../events.ts';
import type { CoinMessage } from '../messages.ts';
import { createReplica, type CoinEffect, type CoinReplica } from '../replica.ts';
import type { Rules } from '../rules.ts';
import type { CoinState } from '../state.ts';
import { soleValueScript } from './schedules.ts';

type CoinBug = Bug<CoinMessage, CoinState, CoinNote>;
type PartialBugSpec = Pick<CoinBug, 'name' | 'title' | 'seenIn'> & Partial<CoinBug>;
type StepWrapper = (replica: CoinReplica) => CoinReplica['step'];

function plantBug(description: PartialBugSpec, change: Partial<Rules> | StepWrapper): CoinBug {
  const create: CoinBug['create'] = (context) => {
    if (typeof change !== 'function') return createReplica(context, { ...honest, ...change });
    const replica = createReplica(context);
    return { state: replica.state, step: change(replica) };
  };
  return { breaks: 'safety', scripts: [], create, ...description };
}

/** Names every coin as if it belonged to instance 1, so all instances get the same sequence of coins. */
const reusesCoins: StepWrapper = (replica) => {
  const withInstance = (share: Signed<CoinName>, instance: number) => ({
    ...share,
    body: { ...share.body, instance },
  });
  const mapEvent = (event: Event<CoinMessage>): Event<CoinMessage> => {
    const { instance } = replica.state.open;
    if (event.type === 'answer' && event.answer.type === 'coin') {
      return { ...event, answer: { ...event.answer, body: { ...event.answer.body, instance } } };
    }
    if (event.type !== 'receive' || event.message.type !== 'COIN') return event;
    return {
      ...event,
      message: { type: 'COIN', statement: withInstance(event.message.statement, instance) },
    };
  };
  const mapEffect = (effect: CoinEffect): CoinEffect => {
    if (effect.type === 'ask' && effect.job.type === 'coin') {
      return {
        ...effect,
        job: { type: 'coin', shares: effect.job.shares.map((share) => withInstance(share, 1)) },
      };
    }
    if (effect.type !== 'send' || effect.message.type !== 'COIN') return effect;
    return {
      ...effect,
      message: { type: 'COIN', statement: withInstance(effect.message.statement, 1) },
    };
  };
  return (event) => replica.step(mapEvent(event)).map(mapEffect);
};

const throwsOnRepeatedAux: StepWrapper = (replica) => (event) => {
  if (event.type === 'receive' && event.message.type === 'AUX') {
    const { signer, body } = event.message.statement;
    const round = replica.state.agreements.get(body.instance)?.rounds.get(body.round);
    if (round?.auxes.has(signer)) throw new Error('redundant AUX');
  }
  return replica.step(event);
};

export const bugs: readonly CoinBug[] = [
  plantBug(
    {
      name: 'no-conf',
      title: 'A replica gives its share after the AUX messages, without CONF',
      seenIn: 'the paper of 2014, and HoneyBadgerBFT until issue 59',
      breaks: 'liveness',
    },
    { hasConfPhase: () => false },
  ),
  plantBug(
    {
      name: 'coin-without-instance',
      title: 'The name of a coin lacks the instance, so yesterday’s coins predict today’s',
      seenIn: 'CC10 left out',
    },
    reusesCoins,
  ),
  plantBug(
    {
      name: 'aux-for-both',
      title: 'A replica sends an AUX for each value that it accepts',
      seenIn: 'CC4 misread',
    },
    { sendsAux: () => true },
  ),
  plantBug(
    {
      name: 'bval-not-passed-on',
      title: 'A replica sends only its own estimate',
      seenIn: 'CC2 left out',
    },
    { relaysBval: () => false },
  ),
  plantBug(
    {
      name: 'bval-of-liars-passed-on',
      title: 'A replica passes on a value that only f replicas have sent',
      seenIn: 'CC2, off by one',
    },
    { relaysBval: (bvals, n) => bvals >= faultsTolerated(n) },
  ),
  plantBug(
    {
      name: 'decides-without-coin',
      title: 'A replica decides the only value that is left, whatever the coin shows',
      seenIn: 'CC8 without its comparison',
      scripts: [soleValueScript],
    },
    { decides: (union) => union.length === 1 },
  ),
  plantBug(
    {
      name: 'believes-f',
      title: 'A replica believes a decision that only f replicas announce',
      seenIn: 'CC9, off by one',
    },
    { provesDecision: (decided, n) => decided >= faultsTolerated(n) },
  ),
  plantBug(
    {
      name: 'decided-counts-for-nothing',
      title: 'The others wait for the votes of a replica that has decided and stopped',
      seenIn: 'hbbft, issue 55',
      breaks: 'liveness',
    },
    { countsInRound: () => false },
  ),
  plantBug(
    {
      name: 'repeated-message-throws',
      title: 'A message that comes twice is an error',
      seenIn: 'HoneyBadgerBFT in Python',
    },
    throwsOnRepeatedAux,
  ),
  plantBug(
    {
      name: 'votes-not-persisted',
      title: 'A replica forgets its votes in a crash',
      seenIn: 'the paper has no restarts',
    },
    (replica) => (event) => replica.step(event).filter(({ type }) => type !== 'persist'),
  ),
];
