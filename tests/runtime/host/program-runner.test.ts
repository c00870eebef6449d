import { describe, expect, it } from 'vitest';
import { quietWorld, type ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { Program, ProgramEffect } from '#protocols/shared/programs/program.ts';
import { simulateClientProgram } from '#runtime/simulator/client-programs.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';

type Effects = readonly ProgramEffect<string>[];

/** Performs the effects that it is given, and reports each other event with its clock. */
const puppet: Program<Effects, string> = {
  step(event, { now, timeOfDay }) {
    if (event.type === 'input') return event.input;
    const what = event.type === 'answer' ? `answer ${event.result.value}` : event.type;
    const output = event.type === 'timer' ? `${event.timer} ${now} ${timeOfDay}` : what;
    return [{ type: 'output', output }];
  },
};

const harness = harnessOf('raft');
const timer = (ticks: number): Effects => [{ type: 'setTimer', timer: 'bell', ticks }];

function started() {
  const simulation = new Simulation({ harness, world: quietWorld });
  simulation.start();
  const outputs: string[] = [];
  const runner = simulateClientProgram(simulation, 0, puppet, {
    output: (output) => outputs.push(output),
    routeTo: (store) => (_, answer) => answer({ ok: true, value: store }),
  });
  const at = (tick: number, action: ScriptAction = { type: 'calm' }): void => {
    while (simulation.queue.next <= tick) simulation.runNext();
    simulation.inject({ ...action, at: tick });
  };
  return { runner, outputs, at };
}

describe('a program in the simulator', () => {
  it('gets the answers of its own cluster, and of another store', () => {
    const { runner, outputs, at } = started();
    runner.input([
      { type: 'send', id: 1, command: { op: 'cas', key: 'k', expected: null, value: 'v' } },
      { type: 'send', id: 2, command: { op: 'get', key: 'k' }, store: 'other' },
    ]);
    at(3_000);
    expect(outputs).toEqual(['start', 'answer other', 'answer v']);
  });

  it('[CK2] a new rate bends a running timer, and the offset moves only the time of day', () => {
    const { runner, outputs, at } = started();
    runner.input(timer(1_000));
    at(500, { type: 'clock', machine: 0, clock: { rate: 0.5, offsetMs: 10_000 } });
    at(3_000);
    expect(outputs).toEqual(['start', 'bell 1000 11500']);
  });

  it('[CK5] a freeze stops its clock', () => {
    const { runner, outputs, at } = started();
    runner.input(timer(1_000));
    at(500, { type: 'freeze' });
    at(2_500, { type: 'unfreeze' });
    at(4_000);
    expect(outputs).toEqual(['start', 'bell 1000 3000']);
  });

  it('[LK12] a pause stops it, while its clock runs on', () => {
    const { runner, outputs, at } = started();
    runner.input(timer(1_000));
    at(500, { type: 'pause', machine: 0 });
    at(2_500, { type: 'wake', machine: 0 });
    expect(outputs).toEqual(['start', 'bell 2500 2500']);
  });

  it('[LK12] stops between two effects of one step, and goes on there', () => {
    const { runner, outputs, at } = started();
    runner.stopBefore((effect) => effect.type === 'output');
    runner.input([...timer(100), { type: 'output', output: 'line' }]);
    at(900);
    expect([runner.isStopped, outputs]).toEqual([true, ['start']]);
    runner.resume();
    expect(outputs).toEqual(['start', 'line', 'bell 900 900']);
  });

  it('survives a crash of its replica, and ends with its client', () => {
    const { runner, outputs, at } = started();
    runner.input(timer(100));
    at(50, { type: 'crash', machine: 0, write: 'lost' });
    at(200);
    runner.input(timer(100));
    at(250, { type: 'vanish', client: 0 });
    at(900);
    expect([runner.hasEnded, outputs]).toEqual([true, ['start', 'bell 100 100']]);
  });
});
