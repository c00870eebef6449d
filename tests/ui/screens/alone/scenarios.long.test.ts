/** Each scenario is played to each of its stops, where the run must show what the caption says. */
import { expect, test } from 'vitest';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { runScript } from '#runtime/simulator/run.ts';
import {
  loadScenarioGalleries,
  loadScenario,
  scenarioTaskAt,
} from '#ui/screens/alone/setups/scenarios.ts';
import {
  comparisonAddress,
  parseComparisonPath,
} from '#features/reference/explore/comparison/side-by-side.ts';
import { formatLogs, playTimeline } from './timeline-helpers.ts';
import { sampleProtocols } from '../../../protocols/fixtures/protocol-rows.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';

/** The logs at a stop, and lines that the list of events has until then. A violation must be among them. */
type Claim = readonly [logs: string, ...lines: RegExp[]];

const ab: Claim[] = [
  ['leads 2: tea! pizza | tea! pizza | tea! | tea! | tea!'],
  ['down: tea! pizza | tea! pizza | tea! | tea! | leads 3: tea! soup'],
];
const refusals = [/^S2 .*S5.*log/, /^S3 .*S5.*log/];
const twoLeaders = 'leads 1: tea! | leads 2: tea! soup! | tea! soup! | tea! soup! | tea!';

const slowLeader = 'leads 1: tea! | leads 2: tea! soup! | tea! soup!';
const staleLeader = 'leads 2: tea! | tea! soup | leads 3: tea! soup!';
/** @param also the lines that appear from the refusal on */
const readWaits = (...also: RegExp[]): Claim[] => [
  ['leads 1: tea! | tea | tea!'],
  ['leads 2: tea! | tea! | tea!', /holds a message from S2 to S1/, ...also],
  [staleLeader, /client reads x$(?!\n)/, ...also],
];

const beforeTheChoice: Claim[] = [
  ['leads 0: bread! pizza cake tea | bread! | bread! | bread! | bread!'],
  ['leads 0: bread! pizza cake tea | leads 1: bread! soup! | bread! soup | bread! soup | bread!'],
];
const threeAgain = 'bread! soup! pizza! cake! tea!';
const onlyOneKnows: Claim = ['leads 0: pizza! | pizza | pizza'];
const soupFirst = 'soup! pizza! | leads 1: soup! pizza! | soup! pizza!';
const pizzaUnknown = 'pizza | down: pizza | - | pizza | -';

/** Without a log, only the events show what happened. */
const eventsOnly = (...lines: RegExp[]): Claim => ['- | - | - | -', ...lines];
const never = (text: string) => RegExp(`(?<![^])(?![^]*${text})`);
const fiveWithoutLog = '- | - | - | - | -';
const noDecision = never(' decides ');
const left = (name: string, values: string, round: number) =>
  RegExp(`^${name} is left with ${values} in round ${round}`);
const coin = (round: number, side: string) =>
  RegExp(`coin of round ${round} is open: it shows ${side}`);
const decide = (what: string, ...names: string[]) =>
  names.map((name) => RegExp(`^${name} decides ${what}`));
const unbound = /^Violation: .*after its coin could be known/;
const idaLooks = eventsOnly(
  left('Ana', 'tea and soup', 1),
  left('Ben', 'tea and soup', 1),
  coin(1, 'soup'),
);
const onlyTea = eventsOnly(left('Ana', 'only tea', 1), noDecision);

const claims: Readonly<Record<string, readonly Claim[]>> = {
  'figure-8 Without the rule': [
    ...ab,
    ['leads 4: tea! pizza! rice | tea! pizza | tea! pizza | tea! | down: tea! soup'],
    [
      'tea! soup! | tea! soup! | tea! soup! | tea! soup! | leads 5: tea! soup!',
      /^Violation: .*lacks committed entry 2/,
    ],
    [
      'down: tea! pizza! rice! | tea! pizza! rice | tea! pizza! rice | tea! | tea soup',
      ...refusals,
    ],
  ],
  'figure-8 With the rule': [
    ...ab,
    ['leads 4: tea pizza rice | tea! pizza | tea! pizza | tea! | down: tea! soup'],
    ['tea soup | tea! soup | tea! soup | tea! soup | leads 5: tea soup'],
    ['down: tea! pizza! rice! | tea! pizza rice | tea! pizza rice | tea! | tea soup', ...refusals],
  ],
  'stale-read': [
    [twoLeaders],
    [twoLeaders, /“get x by local”: = tea/],
    [twoLeaders, /client reads x$(?!\n)/],
    [
      'tea! soup! | leads 2: tea! soup! | tea! soup! | tea! soup! | tea! soup!',
      /“get x by index”: = soup/,
    ],
  ],
  'slow-clock': [
    ['leads 1: tea! | tea! | tea!', /S1’s clock runs at 1\/100× speed/],
    [slowLeader],
    [slowLeader, /“get x by lease”: = tea/, /^Violation/],
    [slowLeader, /^Violation/, /client reads x$(?!\n)/],
  ],
  'lying-disk': [
    ['leads 1: tea! pizza! | tea! pizza! | down: tea!', /S2’s disk lies/, /“put x = pizza”/],
    ['down: tea! pizza! | down: tea! pizza! | down: tea!', /S2 loses \d+ writes? that its disk/],
    [
      'down: tea! pizza! | tea! | leads 2: tea!',
      /“get x by index”: = tea/,
      /^Violation/,
      /forked$/,
    ],
    ['tea! | tea! | leads 2: tea!', /^Violation/],
  ],
  'old-round With the bug': [
    ...readWaits(/^Violation.*term 2, round 1/),
    [staleLeader, /“get x by index”: = tea/, /^Violation/],
  ],
  'old-round Repaired': [...readWaits(), [staleLeader, never('“get x by index”')]],
  'lost-write': [
    ['leads 1: tea! pizza | tea! | tea! | tea! | tea! pizza'],
    ['leads 1: tea! pizza | leads 2: tea! soup! | tea! soup! | tea! soup! | tea! pizza'],
    [
      'tea! soup! pizza! | leads 2: tea! soup! pizza! | tea! soup! pizza! | tea! soup! pizza! | tea! soup! pizza!',
    ],
  ],
  'split-vote': [
    ['- | - | - | -', /S3 votes for S1 in term 1/, /S4 votes for S2 in term 1/],
    ['- | leads 2: - | - | -'],
  ],
  'four-phases': [
    ['tea! pizza | tea! pizza | tea! | tea! | down: tea! pizza soup'],
    ['tea! pizza | tea! pizza | tea! | tea! | down: tea! pizza soup', /S2 is elected.*label 1, 2/],
    [
      'tea! pizza | tea! pizza | tea! | tea! | down: tea! pizza soup',
      /S2 has a majority of promises for epoch 2/,
    ],
    [
      'tea! pizza | tea! pizza | tea! pizza | tea! pizza | down: tea! pizza soup',
      /S3 writes the leader’s history of 2 transactions, and labels it 2/,
    ],
    ['tea! pizza! | leads 2: tea! pizza! | tea! pizza! | tea! pizza! | down: tea! pizza soup'],
    [
      'tea! pizza! | leads 2: tea! pizza! | tea! pizza! | tea! pizza! | tea! pizza!',
      /S5 removes its log from entry 3 on/,
    ],
  ],
  'whose-log By label': [
    ...beforeTheChoice,
    [
      `${threeAgain} | down: bread! soup! | leads 2: ${threeAgain} | ${threeAgain} | ${threeAgain}`,
      /^S1 removes its log from entry 2/,
    ],
  ],
  'whose-log By length': [
    ...beforeTheChoice,
    [
      'bread! pizza! cake! tea! | down: bread! soup! | leads 2: bread! pizza! cake! tea! | bread! pizza! cake! tea! | bread! pizza! cake! tea!',
      /^Violation/,
    ],
  ],
  'state-transfer As published': [
    onlyOneKnows,
    ['pizza | leads 1: pizza! cake | -', /^S3 asks S2 for the log of view 1/],
    ['soup! | leads 1: pizza! cake | leads 2: soup!', /^Violation/],
  ],
  'state-transfer Repaired': [
    onlyOneKnows,
    ['pizza | leads 1: pizza! cake | pizza', /^S3 asks S2 for the log of view 1/],
    ['pizza! soup! | leads 1: pizza! cake | leads 2: pizza! soup!'],
  ],
  'without-disks': [
    ['leads 0: pizza! | pizza! | -', /^S3 is back without its memory/],
    ['leads 0: pizza! | pizza! | pizza!', /^S3 has recovered/],
    ['pizza! soup | - | -'],
  ],
  'two-proposals': [
    ['leads 0: teal plum | plum teal | teal plum | plum teal', /3 replicas agree on slot 1/],
    ['leads 0: teal plum | plum teal | teal plum | plum teal'],
    [
      'plum! teal! | leads 1: plum! teal! | plum! teal! | plum! teal!',
      /S2 proposes “put colour = teal” for slot 2/,
    ],
  ],
  'view-change': [
    ['leads 0: teal! | teal | teal | teal'],
    ['down: teal! | leads 1: teal plum | teal plum | teal plum', /re-proposes one slot/],
    ['down: teal! | leads 1: teal! plum! | teal! plum! | teal! plum!'],
  ],
  fork: [
    ['leads 0: teal | - | teal! | -'],
    [
      'plum! teal! | leads 1: plum! teal! | teal! | plum! teal!',
      /^Violation/,
      /^Fork: slot 1 .* names S1 and S2/,
    ],
  ],
  lock: [
    ['down: teal! | teal | teal | leads 3: teal'],
    [
      'down: teal! | leads 5: teal | teal | teal',
      /^S3 does not vote .* leaves out/,
      /^S4 does not vote .* leaves out/,
    ],
    ['down: teal! | teal! plum! | teal! plum! | leads 11: teal! plum!'],
  ],
  'chosen-and-unknown With the rule': [
    [pizzaUnknown],
    ['pizza | down: pizza | pizza | pizza | -', /Eva wanted .*soup, but must propose .*pizza/],
    ['pizza! soup! | down: pizza | pizza! soup! | pizza! soup! | pizza! soup!'],
  ],
  'chosen-and-unknown Without the rule': [
    [pizzaUnknown],
    ['soup! | down: pizza | soup! | soup! | soup!', /^Violation/],
  ],
  duel: [
    ['- | soup | soup | - | -', /Eva gives up ballot 17/],
    [Array(5).fill('soup! pizza!').join(' | '), /Ben gives up ballot 21/],
  ],
  gaps: [
    ['down: tea soup pizza | pizza | -'],
    ['down: tea soup pizza | leads 4: pizza! | pizza!', /one value again, and fills 2 gaps/],
  ],
  collision: [
    ['leads 5: pizza | pizza | pizza | soup | soup'],
    [`leads 5: ${Array(5).fill('pizza! soup!').join(' | ')}`, /^Values collide in slot 1/],
  ],
  'lock-opens': [
    [
      'leads 1: pizza | pizza | pizza | -',
      /^S1 locks on “put lunch = pizza”/,
      /^S2 precommits nil/,
    ],
    [
      'pizza | leads 1: soup | soup | soup',
      /^S1 prevotes nil in round 1 .* it is locked since round 0/,
    ],
    [
      'pizza | soup | leads 1: soup | soup',
      /S3 proposes “put lunch = soup” .* with a proof from round 1/,
    ],
    [
      'pizza | soup | leads 1: soup | soup',
      /^S1 prevotes “put lunch = soup” .* opens its lock of round 0/,
    ],
    ['soup! | leads 2: soup! | soup! | soup!'],
  ],
  'old-proof': [
    ['leads 1: pizza | pizza | pizza | -', /^S3 locks on “put lunch = pizza”/],
    ['soup | leads 1: soup | pizza | soup', /^S4 locks on “put lunch = soup”/],
    [
      '- | - | leads 1: pizza | soup',
      /S3 proposes “put lunch = pizza” .* with a proof from round 0/,
    ],
    [
      '- | - | leads 1: pizza | soup',
      /^S4 prevotes nil in round 2 .* its lock of round 1 is newer/,
    ],
    ['pizza! soup! | pizza! soup! | leads 3: pizza! soup! | pizza! soup!'],
  ],
  'dead-proposer': [
    ['down: - | - | - | -'],
    ['down: - | - | - | -', /^S4 precommits nil in round 0 .* a quorum prevoted nil/],
    ['down: - | leads 2: soup! | soup! | soup!', /In round 1, S2 proposes/],
  ],
  amnesia: [
    ['pizza! | - | pizza! | pizza!'],
    [
      'pizza! | leads 2: soup! | pizza! | pizza!',
      /^Violation/,
      /^Fork: height 1 .* names S3 and S4/,
    ],
  ],
  'three-generals': [
    ['leads 2: - | - | -', /Ana tells Eva: “attack”/, /Ben tells Eva: “Ana said: retreat”/],
    ['leads 2: - | - | -', /Eva decides retreat/, /^Violation/],
  ],
  'fourth-general': [
    [
      'leads 2: - | - | - | -',
      /Ben tells Ida: “Ana said: retreat”/,
      /Eva tells Ida: “Ana said: attack”/,
    ],
    ['leads 2: - | - | - | -', /Eva decides attack/, /Ida decides attack/],
  ],
  'two-signed-orders': [
    ['leads 1: - | - | -', /Ben tells Eva: “Ana said: retreat”/, /Ana is convicted/],
    ['leads 2: - | - | -', /Ben decides retreat/, /Eva decides retreat/],
  ],
  'last-round': [
    ['leads 1: - | - | - | -', /Ben tells Eva: “Ana said: retreat”/],
    ['leads 2: - | - | - | -', /Eva decides retreat/, /Ida decides attack/, /^Violation/],
  ],
  'one-more-round': [
    ['leads 1: - | - | - | -', /Eva tells Ida: “Ben said: retreat”/],
    ['leads 3: - | - | - | -', /Eva decides retreat/, /Ida decides retreat/],
  ],
  'slow-network': [
    ['leads 2: - | - | - | -', /Ben misses an order from Ana in round 1/],
    ['leads 2: - | - | - | -', /Ida misses an order from Eva/, /Ida decides retreat/, /^Violation/],
  ],
  'never-decided Without a coin': [
    ['- | - | -', /S3 proposes nothing in phase 1/],
    ['- | - | -', /S3 proposes nothing in phase 2/],
  ],
  'never-decided With coins': [
    ['- | - | -', /S1 flips a coin in phase 1 .*: soup/, /S3 flips a coin in phase 1 .*: tea/],
    ['- | - | -', /S3 flips a coin in phase 2 .*: soup/],
    ['- | - | -', ...[1, 2, 3].map((i) => RegExp(`S${i} decides soup in instance 1, phase 3`))],
  ],
  'one-liar-of-six Crash thresholds': [
    ['- | - | - | - | - | -', /S6 lies/],
    ['- | - | - | - | - | -', /S1 decides tea/, /S2 decides soup/, /^Violation/],
  ],
  'one-liar-of-six Byzantine thresholds': [
    ['- | - | - | - | - | -', /S6 lies/],
    ['- | - | - | - | - | -', /S1 decides soup/, /S2 decides soup/],
  ],
  'attack Without CONF': [
    idaLooks,
    eventsOnly(left('Eva', 'only tea', 1), unbound),
    eventsOnly(coin(2, 'tea'), left('Eva', 'only soup', 2), unbound, noDecision),
    eventsOnly(coin(4, 'tea'), left('Eva', 'only soup', 4), unbound, noDecision),
  ],
  'attack With CONF': [
    idaLooks,
    eventsOnly(never('Eva is left')),
    eventsOnly(left('Eva', 'tea and soup', 1)),
    eventsOnly(coin(2, 'tea'), ...decide('soup in instance 1, round 3', 'Ana', 'Ben', 'Eva')),
  ],
  'only-tea-is-left Decide at once': [
    onlyTea,
    eventsOnly(...decide('tea', 'Ana'), left('Ben', 'tea and soup', 1), coin(1, 'soup')),
    eventsOnly(...decide('soup', 'Ben', 'Eva', 'Ida'), /^Violation/),
  ],
  'only-tea-is-left Only if the coin agrees': [
    onlyTea,
    eventsOnly(left('Ben', 'tea and soup', 1), coin(1, 'soup'), noDecision),
    eventsOnly(...decide('soup', 'Ben', 'Eva', 'Ida'), never('Ana decides')),
  ],
  'false-share': [
    eventsOnly(left('Ida', 'only soup', 1), never('is open')),
    eventsOnly(/^Ana finds a false share .* from Ida/, /Ida.*share that is none of its key/),
    eventsOnly(...decide('soup in instance 1, round 1', 'Ana', 'Ben', 'Eva')),
  ],
  'one-slot': [
    ['- | - | - | -', /^S1 proposes “put lunch = soup”/, /^S3 proposes “put drink = tea”/],
    ['- | - | - | -'],
    ['- | - | - | -', /agree on 4 batches for slot 1$/],
    [Array(4).fill('soup and 1 more!').join(' | ')],
  ],
  'left-out': [
    ['- | - | - | -'],
    ['soup! | soup! | soup! | soup!', /without waiting for S4/, /^S4 proposes .*pizza.* slot 2/],
    [Array(4).fill('soup! pizza!').join(' | ')],
  ],
  'two-batches': [
    ['- | - | - | -'],
    ['tea! | tea! | tea! | tea!', /^S4 lacked the batch of S1/, /S1 .*proposed \w+ and \w+/],
  ],
  'two-lunches': [
    [fiveWithoutLog, /^S3 stored “put lunch = soup”/, /^S1 stored “put lunch = pizza”/],
    [fiveWithoutLog, /dropped “put lunch = soup” of .*: it lost to “put lunch = pizza”/],
  ],
  'one-car': [
    [fiveWithoutLog, /sold to S1”: swapped/, /sold to S3”: swapped/],
    [fiveWithoutLog, /dropped “put car = sold to S1”/],
  ],
  'clock-ahead': [
    [fiveWithoutLog, /S1’s clock .*10 s ahead/, /soup”: acknowledged/],
    [fiveWithoutLog, /pizza”: acknowledged/, /“get lunch”: = soup/],
  ],
  'smaller-side-waits': [
    [fiveWithoutLog, /soup”: acknowledged/, never('pizza”: acknowledged')],
    [fiveWithoutLog, /pizza”: acknowledged/],
  ],
  'new-then-old': [
    ['- | - | -', /“get lunch”: = pizza/],
    ['- | - | -', /“get lunch”: = soup/],
  ],
  chat: [
    [fiveWithoutLog, never(' repaired ')],
    [fiveWithoutLog, / repaired /, never(' dropped ')],
  ],
  'stale-candidate Without the rule': [
    ['down: pizza! | soup! | soup! | soup! | leads 2: soup!', /^Violation/],
  ],
  'stale-candidate With the rule': [['down: pizza! | pizza | pizza | - | -', ...refusals]],
  'commit-phase Without the rule': [[`${soupFirst} | down: pizza!`, /^Violation/]],
  'commit-phase With the rule': [[`${soupFirst} | down: pizza`]],
  'no-lock Without the rule': [
    ['leads 4: pizza! | soup! pizza | soup! pizza | soup! pizza', /^Violation/],
  ],
  'no-lock With the rule': [
    [
      'leads 4: pizza! | pizza! soup | pizza! soup | leads 7: pizza! soup',
      /^S3 does not vote/,
      /^S4 does not vote/,
    ],
  ],
  'three-chain': [
    ['teal | teal | leads 2: teal | teal', /quorum voted for the block of view 1/],
    ['teal | teal | teal | leads 3: teal', /quorum voted for the block of view 2/],
    ['leads 4: teal! | teal! | teal! | teal!', /quorum voted for the block of view 3/],
  ],
  'next-leader': [
    ['leads 4: teal! | teal! | teal! | teal!'],
    ['teal! plum | teal! plum | teal! plum | down: teal!', /gives up view/],
    ['teal! plum! | teal! plum! | leads 10: teal! plum! | down: teal!'],
  ],
};

const harnesses = await Promise.all(protocolNames.map((name) => protocolNamed(name).harness()));
const versions = harnesses
  .flatMap(({ scenarios }) => scenarios)
  .flatMap(({ name, script, versions }) =>
    versions.map((one) => ({ ...one, script, name: `${name} ${one.title}`.trim() })),
  )
  .filter(({ stops }) => stops.length > 0);

const ofSample = versions.filter(({ script }) =>
  sampleProtocols(protocolNames).some((name) => name === script.protocol),
);

test.each(bySuiteSize({ quick: ofSample, full: versions }))(
  '$name shows what its captions say',
  async ({ name, script, bug, stops }) => {
    expect(stops).toHaveLength(claims[name]?.length ?? 0);
    const usual = await playTimeline({ ...script, bug });
    for (const [i, { at, steps }] of nonEmpty(stops).entries()) {
      const timeline = steps ? await playTimeline({ ...script, bug, steps: [...steps] }) : usual;
      const [logs, ...lines] = claims[name]?.[i] ?? [''];
      const eventText = timeline.run.events
        .flatMap(({ moment, text }) => (moment <= at ? text : []))
        .join('\n');
      expect(at).toBeLessThanOrEqual(timeline.now);
      expect(formatLogs(timeline.frameAt(at))).toBe(logs);
      expect(
        lines.filter((line) => !new RegExp(line, 'm').test(eventText)),
        eventText,
      ).toEqual([]);
      expect(eventText.includes('Violation')).toBe(lines.join().includes('Violation'));
    }
  },
);

test('Figure 8 has the indices and terms of the paper, with and without the rule', async () => {
  const { script, versions } = (await loadScenario('raft', 'figure-8')).scenario;
  for (const { bug, stops } of nonEmpty(versions)) {
    const panels = stops.map(async ({ at, steps = script.steps }) => {
      const { replicas } = (await playTimeline({ ...script, bug, steps: [...steps] })).frameAt(at);
      return replicas.map(({ summary }) => summary?.log.map(({ term }) => term).join('')).join(' ');
    });
    expect(await Promise.all(panels)).toEqual([
      '12 12 1 1 1',
      '12 12 1 1 13',
      '124 12 12 1 13',
      '13 13 13 13 13',
      '124 124 124 1 13',
    ]);
  }
});

test('the tasks of Figure 8 are done only while the figure can still come about', async () => {
  const { scenario } = await loadScenario('raft', 'figure-8-by-hand');
  const { script } = (await loadScenario('raft', 'figure-8')).scenario;
  // The person presses “Deliver all” in place of the step at this tick.
  const slipped = async (at: number) => {
    const steps = script.steps.map((step) =>
      step.at === at ? { type: 'deliverAll' as const, at } : step,
    );
    return scenarioTaskAt(scenario, (await playTimeline({ ...script, steps })).run, Infinity);
  };
  expect(await slipped(-1)).toMatchObject({ number: 9 });
  expect(await slipped(900)).toMatchObject({ number: 2 });
  const stuck = await slipped(1_100);
  expect([stuck?.number, Math.floor((stuck?.since ?? 0) / 100)]).toEqual([3, 9]);
  expect(await slipped(1_600)).toMatchObject({ number: 5 });
});

test('each link of the gallery leads to its scenario or comparison', async () => {
  const links = (await loadScenarioGalleries()).flatMap(({ scenarios, bugs }) => [
    ...scenarios,
    ...bugs,
  ]);
  expect(links.length).toBeGreaterThan(40);
  for (const { href, title } of nonEmpty(links)) {
    const [, page, ...rest] = href.split('/');
    const [protocol = '', name = ''] = rest;
    if (page === 'compare')
      expect(comparisonAddress(parseComparisonPath(rest.join('/')))).toBe(href);
    else expect((await loadScenario(protocol, name)).scenario.title).toBe(title);
  }
  await expect(loadScenario('raft', 'figure-9')).rejects.toThrow('no such scenario');
});

const bugs = [
  ['raft', 'longer-log-wins'],
  ['raft', 'no-entry-of-its-own'],
  ['pbft', 'new-view-not-recomputed'],
] as const;

test.each(bySuiteSize({ quick: bugs.slice(-1), full: [...bugs] }))(
  'the page finds the violation of %s %s at the same tick as the command line',
  async (protocol, name) => {
    const { script } = (await loadScenario(protocol, name)).scenario;
    const { harness, observer } = await playTimeline(script);
    const { violation, ticks } = runScript(
      { harness, bug: harness.bugs.find((bug) => bug.name === name) ?? null },
      script,
    );
    expect(observer.violation).toMatchObject({
      at: ticks,
      id: violation?.id,
    });
  },
);
