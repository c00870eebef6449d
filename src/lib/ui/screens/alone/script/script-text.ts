/** Describes the steps of a script: for the list of events, and as the names of branches. */
import type { DeskAct } from '#protocols/shared/checking/desk-act.ts';
import type { ScriptAction, Script } from '#protocols/shared/checking/schedule.ts';
import type { Tone } from '#protocols/shared/contract/display/events.ts';
import { describeCommand } from '#protocols/shared/contract/service/command-text.ts';
import { isAccurateClock } from '#protocols/shared/contract/device-clock.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { protocolNamed, type AnyBuiltInOutline, type ProtocolName } from '#protocols/registry.ts';
import { timerActionText } from '#ui/panels/desk/timer-text.ts';
import { markCommandVerbatim } from '#ui/cluster/model/untrusted/mark-verbatim.ts';
import { describeClockChange, describeDiskChange } from '#ui/cluster/model/seat-text.ts';

export const protocolOfScript = ({ protocol }: Script): AnyBuiltInOutline =>
  protocolNamed(protocol as ProtocolName);

/** The name of a machine, or of a client by its number in the network. */
export function endpointNameIn({ world }: Script, endpoint: number): string {
  const { nodes, names } = world;
  const machine = (i: number): string => names?.[i] ?? `S${i + 1}`;
  if (endpoint < nodes) return machine(endpoint);
  const client = endpoint - nodes;
  return client < nodes ? `${machine(client)}’s client` : `Client ${client + 1}`;
}

/**
 * The tone and sentence template of each step; `{field}` is replaced by that field. A step with the tone `null` is not
 * logged, because the replicas report its effects.
 */
const sentences: Readonly<Record<ScriptAction['type'], readonly [Tone | null, string]>> = {
  request: ['plain', '{client} sends {command}'],
  flood: ['plain', '{client} writes {texts} long values'],
  writer: [null, '{writes}'],
  query: ['plain', '{client} reads {key}'],
  retry: ['plain', '{client} asks again'],
  vanish: ['fault', '{client} is replaced by a new one'],
  propose: [null, '{machine} starts with {value}'],
  toss: [null, '{machine} flips its coin'],
  flips: [null, 'The script fixes the next flips of {machine}'],
  transfer: [null, '{machine} hands over to {to}'],
  membership: [null, '{machine} changes the voters to {voters}'],
  crash: ['fault', '{machine} crashes'],
  restart: ['plain', '{machine} restarts from its disk'],
  lose: ['fault', '{machine} is gone for good'],
  pause: ['fault', '{machine} is paused'],
  wake: ['plain', '{machine} wakes'],
  slow: ['fault', '{machine} is now {ticks} ms late with everything'],
  jump: ['fault', '{machine}’s clock jumps by {ticks} ms'],
  drift: ['plain', '{machine}’s clock runs at {millionths} % of its speed'],
  clock: ['fault', '{machine}’s {clock}'],
  disk: ['fault', '{machine}’s {disk}'],
  turn: ['fault', '{machine} {behaviour}'],
  cut: ['fault', 'The links from {from} to {to} are cut'],
  mend: ['plain', 'The links from {from} to {to} work again'],
  link: ['fault', '{machine} {cut} {peers}'],
  clog: ['fault', 'Messages from {from} to {to} wait for {ticks} ms'],
  filter: ['fault', 'From now on, every {message} from {from} to {to} is lost'],
  block: ['fault', 'For {ticks} ms, {messages} from {from} to {to} are lost'],
  echo: ['fault', 'Old messages from {from} reach {to}'],
  unfilter: ['plain', 'All kinds of messages can arrive'],
  calm: ['plain', 'The network calms down'],
  heal: ['room', 'All faults of {core} end'],
  freeze: [null, 'Time stands still'],
  unfreeze: [null, 'Time runs'],
  deliverAll: [null, 'The messages and their answers arrive'],
  dropAll: ['plain', 'The messages on their way are lost'],
  deliver: [null, '{to} gets {nth} from {from}'],
  pick: [null, 'A message from {from} to {to} {fate}'],
  drop: ['plain', 'The network loses {nth} from {from} to {to}'],
  repeat: ['plain', 'The network repeats {nth} from {from} to {to}'],
  hold: ['plain', 'The network holds {nth} from {from} to {to}'],
  release: ['plain', 'The network releases {nth} from {from} to {to}'],
  desk: [null, '{machine} {act}'],
  ring: [null, '{machine}’s timer expires: {timer}'],
};

const cuts = { both: 'is cut off from', out: 'cannot send to', in: 'cannot hear' } as const;

export function describeScriptStep(
  step: ScriptAction,
  script: Script,
): { tone: Tone | null; text: string } {
  const [tone, sentence] = sentences[step.type];
  const special = specialFieldTexts(step, script);
  const text = sentence.replace(/\{(\w+)\}/g, (_, field: string) => {
    const value: unknown = step[field as keyof ScriptAction];
    if (field in special) return special[field] ?? '';
    if (['texts', 'ticks', 'key', 'message'].includes(field)) return String(value);
    if (value === null) return 'anybody';
    const first = field === 'client' ? script.world.nodes : 0;
    return joinNames(([value].flat() as number[]).map((i) => endpointNameIn(script, first + i)));
  });
  return { tone: endsFault(step) ? 'plain' : tone, text };
}

function endsFault(step: ScriptAction): boolean {
  if (step.type === 'clock') return isAccurateClock(step.clock);
  if (step.type === 'disk') return step.disk === null;
  return step.type === 'link' && !step.cut && !step.faults;
}

/** A step names a message only by its row. The list of events has the desk's own report, which names the kind. */
function describeDeskAct(act: DeskAct<number>, script: Script): string {
  switch (act.type) {
    case 'stopAt': {
      const kinds = act.kinds.map(
        ({ direction, kind }) => `${direction === 'in' ? 'incoming' : 'outgoing'} ${kind}`,
      );
      return `stops at ${kinds.length > 0 ? joinNames(kinds) : 'no message'}`;
    }
    case 'send':
    case 'prepare': {
      const namesOf = (machines: readonly number[]): string =>
        joinNames(machines.map((machine) => endpointNameIn(script, machine)));
      const word = act.changes.find((change) => change.type === 'word')?.value;
      const edit = word === undefined ? 'an edited message' : `“${word}”`;
      const versions = [
        ...(act.edited.length > 0 ? [`${edit} to ${namesOf(act.edited)}`] : []),
        ...(act.original.length > 0 ? [`the original to ${namesOf(act.original)}`] : []),
      ];
      const verb = act.type === 'send' ? 'sends' : 'prepares to send';
      return `${verb} ${versions.join(', and ') || 'nothing'}`;
    }
    case 'unprepare':
      return 'cancels its prepared edit';
    case 'clear':
      return 'lets all its messages pass';
    default:
      return `${act.type}s ${act.ids.length === 1 ? 'a message' : `${act.ids.length} messages`}`;
  }
}

/** Texts for the fields that are neither machines nor plain values. */
function specialFieldTexts(step: ScriptAction, script: Script): Readonly<Record<string, string>> {
  if ('nth' in step) return { nth: step.nth === 0 ? 'a message' : `message ${step.nth + 1}` };
  switch (step.type) {
    case 'request':
      markCommandVerbatim(step.command);
      return { command: describeCommand(step.command) };
    case 'writer': {
      const subject = protocolOfScript(script).instances
        ? 'The random inputs'
        : 'The client’s writes';
      return { writes: `${subject} ${step.pauseTicks === null ? 'stop' : 'start'}` };
    }
    case 'propose':
      return { value: protocolOfScript(script).instances?.values[step.value] ?? '' };
    case 'pick':
      return { fate: step.fate === 'deliver' ? 'arrives' : 'is lost' };
    case 'block':
      return {
        messages: step.messages ? `the messages ${joinNames(step.messages)}` : 'all messages',
      };
    case 'drift':
      return { millionths: `${Math.round(100 + step.millionths / 10_000)}` };
    case 'clock':
      return { clock: describeClockChange(step.clock) };
    case 'disk':
      return { disk: describeDiskChange(step.disk) };
    case 'turn':
      return { behaviour: step.behaviour ? `lies (${step.behaviour.what})` : 'stops lying' };
    case 'link':
      if (step.cut) return { cut: cuts[step.cut] };
      return { cut: step.faults ? 'has a bad link to' : 'has a good link again to' };
    case 'desk':
      return { act: describeDeskAct(step.act, script) };
    case 'ring':
      return { timer: timerActionText(protocolOfScript(script).terms, step.timer).toLowerCase() };
    default:
      return {};
  }
}
