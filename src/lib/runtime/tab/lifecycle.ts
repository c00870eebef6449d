/**
 * The life cycle of a tab, and what its links do in each state: a pure state machine. Its inputs are the browser's
 * events and the tab's own clock.
 *
 * | state | what happened | its links |
 * |---|---|---|
 * | `visible` | the tab is in front | stay open |
 * | `hidden` | another tab or program is in front; the page's timers are slowed, its workers are not | stay open |
 * | `frozen` | the browser has stopped the tab | stay open; it has broadcast that it sleeps |
 * | `away` | the person left the page; the browser may keep it for a return | have said goodbye |
 *
 * Messages sent during a sleep are as stale as after a crash. So replicas learn how long they slept, and a page that
 * was `away` returns with a higher incarnation number. It keeps its seat and its disk all the time.
 */
import type { TabEvent } from '#runtime/platform/platform.ts';

export type TabPresence = 'visible' | 'hidden' | 'frozen' | 'away';

export interface TabState {
  readonly presence: TabPresence;
  readonly network: 'online' | 'offline';
}

export type TabEffect =
  /** Broadcasts the new state of this tab at once. */
  | 'broadcast'
  /** Closes all links with a goodbye, because the page may never run again. */
  | 'goodbye'
  /** Takes the seat again as after a reload: next incarnation, same key, same disk. */
  | 'enter again'
  /** Probes the links and the signaling connection; any that does not answer is replaced. */
  | 'probe links'
  /** Replaces the links and the signaling connection at once: their addresses belong to another network. */
  | 'restart links'
  /** Requests the screen lock again, because the browser released it. */
  | 'hold the screen';

export interface TabTransition {
  readonly state: TabState;
  readonly effects: readonly TabEffect[];
}

/**
 * Links are probed only after a sleep of at least this length, because peers and ICE keep a silent link that long. On
 * an overloaded machine every page stalls now and then; replacing links after each stall would leave the pages no time
 * for anything else.
 */
export const linksSurviveSleepMs = 10_000;

const transition = (state: TabState, ...effects: TabEffect[]): TabTransition => ({
  state,
  effects,
});

/** Returns the next state and its effects. An event that is impossible in the current state changes nothing. */
export function stepTabLifecycle(state: TabState, event: TabEvent): TabTransition {
  const { presence, network } = state;
  // A page that was left ignores all events until it is restored.
  if (presence === 'away') {
    if (event.type !== 'pageshow' || !event.kept) return transition(state);
    return transition({ presence: 'visible', network }, 'enter again', 'hold the screen');
  }
  switch (event.type) {
    case 'visible':
      return transition({ presence: 'visible', network }, 'hold the screen', 'broadcast');
    case 'hidden':
      return transition(
        { presence: presence === 'frozen' ? 'frozen' : 'hidden', network },
        'broadcast',
      );
    case 'freeze':
      return transition({ presence: 'frozen', network }, 'broadcast');
    case 'resume':
      if (presence !== 'frozen') return transition(state);
      return transition({ presence: 'hidden', network }, 'probe links', 'broadcast');
    case 'slept':
      return event.ms < linksSurviveSleepMs
        ? transition(state, 'broadcast')
        : transition(state, 'probe links', 'broadcast');
    case 'pagehide':
      return transition({ presence: 'away', network }, 'goodbye');
    case 'offline':
      return transition({ presence, network: 'offline' });
    case 'online':
      return transition({ presence, network: 'online' }, 'restart links');
    case 'network':
      return transition(state, 'restart links');
    case 'pageshow':
      return transition(state);
  }
}
