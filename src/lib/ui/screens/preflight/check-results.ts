/** The results of the preflight as sentences, each with a remedy. */
import type {
  DiskCheckResult,
  ServerCheckResult,
  PreflightResults,
} from '#runtime/room/entry/preflight.ts';
import type { IceSurvey } from '#runtime/mesh/webrtc/ice-survey.ts';
import { isAppleWebKit } from '#runtime/platform/user-agent.ts';
import type { LinkTone } from '#ui/screens/lobby/link-quality.ts';
import { blockedSocketsText, storageAdvice } from '#ui/base/kit/text/notices.ts';

export interface PreflightCheckView {
  readonly title: string;
  readonly tone: LinkTone | 'waiting';
  readonly text: string;
  /** What the user can do about the result; empty if nothing is needed. */
  readonly remedy: string;
}

type CheckResult = Omit<PreflightCheckView, 'title'>;

const good = (text: string): CheckResult => ({ tone: 'ok', text, remedy: '' });
const fair = (text: string, remedy: string): CheckResult => ({ tone: 'unknown', text, remedy });
const bad = (text: string, remedy: string): CheckResult => ({ tone: 'fail', text, remedy });
const waiting: CheckResult = { tone: 'waiting', text: 'Looking…', remedy: '' };

/** The most that a timer may fire late, in ms. A longer delay causes elections under the timing profile `fast`. */
const lateMs = 150;

export function preflightChecksOf(found: PreflightResults): readonly PreflightCheckView[] {
  const { server, ice, clocks, disk } = found;
  return [
    { title: 'Browser', ...good(`${describeBrowser(found.browser)}.`) },
    { title: 'Secure context', ...secureContextResult(found.secure) },
    { title: 'Server', ...(server ? serverResult(server, found.browser) : waiting) },
    { title: 'WebRTC', ...(ice ? webRtcResult(ice, disk) : waiting) },
    { title: 'Own addresses', ...(ice ? hostResult(ice) : waiting) },
    { title: 'STUN', ...(ice && server ? stunResult(ice, server) : waiting) },
    { title: 'TURN', ...(server ? turnResult(server) : waiting) },
    { title: 'Clock', ...(clocks ? clockResult(clocks.workerMs, clocks.pageMs) : waiting) },
    { title: 'Storage', ...(disk ? diskResult(disk, found.browser) : waiting) },
    { title: 'Screen', ...screenResult(found.screen, found.secure) },
  ];
}

/** All checks in one sentence. */
export function preflightSummary(checks: readonly PreflightCheckView[]): {
  tone: LinkTone | 'waiting';
  text: string;
} {
  const titles = (tone: PreflightCheckView['tone']) => checks.filter((one) => one.tone === tone);
  if (titles('waiting').length > 0) return { tone: 'waiting', text: 'Looking at this device…' };
  const names = (all: readonly PreflightCheckView[]) => all.map(({ title }) => title).join(', ');
  if (titles('fail').length > 0) {
    return { tone: 'fail', text: `Fix this first: ${names(titles('fail'))}.` };
  }
  const fairs = titles('unknown');
  if (fairs.length === 0) return { tone: 'ok', text: 'Ready: everything works here.' };
  return { tone: 'ok', text: `Ready. Could be better: ${names(fairs)}.` };
}

function secureContextResult(secure: boolean): CheckResult {
  if (secure) return good('Yes: the browser offers this page every feature.');
  const text =
    'No, this is plain HTTP. It works, but the screen may turn off and signatures are slower.';
  return fair(text, 'Serve the page over HTTPS.');
}

function serverResult(
  { answerMs, areSocketsBlocked }: ServerCheckResult,
  agent: string,
): CheckResult {
  if (answerMs !== null) {
    return good(
      `Answers in ${Math.round(answerMs)} ms. It relays for pairs without a direct link.`,
    );
  }
  if (areSocketsBlocked) {
    return bad(
      blockedSocketsText(agent),
      'Try another network, such as mobile data. If the proxy is yours, let it pass WebSockets. The demos work without them.',
    );
  }
  return bad(
    'It does not answer: you cannot enter a room, and nothing can be relayed.',
    'Is it running, and does the network let WebSockets through? Try another network, such as mobile data.',
  );
}

function webRtcResult({ webRtc, openMs }: IceSurvey, disk: DiskCheckResult | null): CheckResult {
  if (!webRtc && disk?.problem === 'lockdownMode') return fair('Lockdown Mode blocks it.', '');
  const remedy =
    'Try another browser, or allow WebRTC in its settings. Until then the server relays.';
  if (!webRtc) return fair('This browser does not support it, or blocks it.', remedy);
  if (openMs !== null) return good(`A channel opens within this page in ${openMs} ms.`);
  return fair('It is supported, but no channel opens, even within this page.', remedy);
}

function hostResult({ webRtc, kinds, named }: IceSurvey): CheckResult {
  if (!webRtc) return fair('Needs WebRTC.', '');
  if (!kinds.includes('host')) {
    return fair(
      'The browser shows none.',
      'Check the network. A privacy setting may also hide them.',
    );
  }
  if (!named) return good('The browser shows them.');
  return good(
    'Shown as names that need multicast. Where the network blocks it, STUN or the relay helps.',
  );
}

function stunResult(
  { webRtc, kinds }: IceSurvey,
  { answerMs, stun, untestedHosts = [] }: ServerCheckResult,
): CheckResult {
  if (!webRtc || answerMs === null) return fair('Needs WebRTC and the server.', '');
  if (kinds.includes('srflx')) return good('A STUN server told this device its address.');
  if (untestedHosts.length > 0) {
    return fair(
      `The server names ${untestedHosts.join(', ')}, which this check has not contacted.`,
      'Press “Also test …” below. A STUN server learns your IP address.',
    );
  }
  if (!stun) return good('The server offers none. It relays where no direct link opens.');
  return fair(
    'It found no other address. That is normal on the server’s own device; elsewhere UDP is blocked.',
    'It works as it is: the server relays where no direct link opens.',
  );
}

function turnResult({ answerMs, turn }: ServerCheckResult): CheckResult {
  if (answerMs === null) return fair('Needs the server.', '');
  if (!turn) return good('None is set up or needed: the server relays.');
  return good('The server has one. Only people in a room may use it, so this page cannot test it.');
}

function clockResult(workerMs: number, pageMs: number): CheckResult {
  const text = `The replica’s clock was at most ${workerMs} ms late, the page’s own ${pageMs} ms.`;
  if (workerMs <= lateMs) return good(text);
  return fair(text, 'Close other tabs and programs, or choose the Wi-Fi timeouts.');
}

function diskResult(
  { writeMs, problem, persisted, quota }: DiskCheckResult,
  agent: string,
): CheckResult {
  if (writeMs === null) {
    const { remedy } = storageAdvice[problem ?? 'noStorage'];
    return bad('Writing fails, and a replica without a disk cannot vote.', remedy);
  }
  const room = quota === null ? '' : `, room for ${formatQuota(quota)}`;
  const text = `A safe write takes ${writeMs < 9.95 ? writeMs.toFixed(1) : Math.round(writeMs)} ms${room}`;
  if (persisted) return good(`${text}. The browser keeps it.`);
  const lost = 'You then lose your seats, with their keys and logs.';
  if (isAppleWebKit(agent)) {
    return fair(
      `${text}. Safari clears it after seven days without a visit, and when a private tab closes. ${lost}`,
      'Come back within a week, or use the page from the home screen.',
    );
  }
  return fair(
    `${text}. The browser may clear it when space runs short. ${lost}`,
    'It is asked to keep them when you enter a room. Bookmarking this page may help.',
  );
}

function screenResult(screen: boolean, secure: boolean): CheckResult {
  if (screen) return good('Stays on while this tab holds a seat.');
  const remedy = secure
    ? 'Keep it on by hand.'
    : 'Keep it on by hand, or serve the page over HTTPS.';
  return fair('This page cannot keep it on, and a sleeping phone is a slow replica.', remedy);
}

/** Formats a storage quota, such as `1.2 GB` or `300 MB`. */
function formatQuota(bytes: number): string {
  const gigabytes = bytes / 1e9;
  return gigabytes >= 1
    ? `${gigabytes.toFixed(1)} GB`
    : `${Math.max(1, Math.round(bytes / 1e6))} MB`;
}

const browsers: readonly (readonly [RegExp, string])[] = [
  [/Firefox\/(\d+)/, 'Firefox'],
  [/FxiOS\/(\d+)/, 'Firefox'],
  [/Edg[A-Za-z]*\/(\d+)/, 'Edge'],
  [/(?:Headless)?Chrom(?:e|ium)\/(\d+)/, 'Chromium'],
  [/CriOS\/(\d+)/, 'Chrome'],
  [/Version\/(\d+).*Safari/, 'Safari'],
];

const systems: readonly (readonly [RegExp, string])[] = [
  [/Android/, 'Android'],
  [/iPhone|iPad/, 'iOS'],
  [/CrOS/, 'ChromeOS'],
  [/Windows/, 'Windows'],
  [/Mac OS X/, 'macOS'],
  [/Linux/, 'Linux'],
];

/** `Chromium 156 on Linux`, from a user agent. */
export function describeBrowser(agent: string): string {
  const [pattern, name] = browsers.find(([known]) => known.test(agent)) ?? [];
  const version = pattern?.exec(agent)?.[1];
  const system = systems.find(([known]) => known.test(agent))?.[1];
  const browser =
    name === undefined ? 'A browser that this page does not know' : `${name} ${version}`;
  return system === undefined ? browser : `${browser} on ${system}`;
}
