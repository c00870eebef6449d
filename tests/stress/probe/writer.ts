/**
 * Keeps unique writes of this tab's client in flight. It uses the session's clock, which also works on a hidden page.
 */
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { AckedWrite, ProbedPage, WriterOptions } from './types.ts';

/** Runs in the page. */
export function installWriter(): void {
  const page = globalThis as unknown as ProbedPage;
  const acks: AckedWrite[] = [];
  const refusals: string[] = [];
  const asked = new Map<number, { readonly key: string; readonly value: string }>();
  /** Writes outside the load, and who waits for their answers. */
  const single = new Map<number, () => void>();
  let options: WriterOptions | null = null;
  let submitted = 0;

  function submit(): number | null {
    if (!options) return null;
    const { tag, keys } = options;
    const key = `${tag}/${submitted % keys}`;
    const value = `${tag}-${submitted}`;
    const id = page.synod.screen?.session.run?.submit({ op: 'put', key, value }) ?? null;
    if (id === null) return null;
    submitted++;
    asked.set(id, { key, value });
    return id;
  }

  function submitLater(): void {
    if (!options) return;
    const wait = 2 * options.thinkMs * Math.random();
    if (wait < 1) submit();
    else page.synod.screen?.session.clock.setTimeout(submit, wait);
  }

  function take(event: SessionEvent): void {
    if (event.type !== 'settled') return;
    const { id, index, result } = event;
    const write = asked.get(id);
    if (!write) return;
    asked.delete(id);
    if (result.ok) acks.push({ ...write, index });
    else refusals.push(result.error);
    const next = single.get(id) ?? submitLater;
    single.delete(id);
    next();
  }

  const writer: ProbedPage['writer'] = {
    attach: () => void page.synod.screen?.session.listen(take),
    start(wanted) {
      options = wanted;
      for (let i = 0; i < wanted.inFlight; i++) submit();
    },
    once: () =>
      new Promise((resolve, reject) => {
        const id = submit();
        if (id === null) reject(new Error('this tab does not write'));
        else single.set(id, () => resolve(Date.now()));
      }),
    stop: () => void (options = null),
    get submitted() {
      return submitted;
    },
    acks,
    refusals,
  };
  Object.assign(page, { writer });
}
