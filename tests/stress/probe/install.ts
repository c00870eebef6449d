/** Installs the probe in a page before the page's own scripts. `script.ts` bundles it into one file. */
import { readJournals } from './journal.ts';
import type { PageProbe, ProbedPage } from './types.ts';
import { watchSession } from './watch-session.ts';
import { observeWorkerMessages } from './worker-messages.ts';
import { installWriter } from './writer.ts';

function installProbe(): void {
  const page = globalThis as unknown as ProbedPage;
  const probe: PageProbe = {
    attach() {
      page.watch.attach();
      page.writer.attach();
    },
    status() {
      const { submitted, acks, refusals } = page.writer;
      return { ...page.watch.status(), submitted, answered: acks.length + refusals.length };
    },
    crash() {
      page.synod.screen?.session.run?.machine?.crash();
      return Date.now();
    },
    readJournal: () => page.journal.read(),
    write: (options) => page.writer.start(options),
    stopWriting: () => page.writer.stop(),
    leaderAbove: (term, ms) => page.watch.leaderAbove(term, ms),
    async evidence() {
      const { self: replica, contradictions, complaints } = page.gathered;
      const { submitted } = page.writer;
      const acks = [...page.writer.acks];
      const refusals = [...page.writer.refusals];
      const { fold } = page.watch;
      const led = [...page.gathered.led];
      const votesSent = [...page.gathered.votesSent.values()];
      // Read the disk last: everything that was sent or committed before must be there now.
      await page.journal.read();
      const { log, votesOnDisk, promises } = page.journal;
      const refused =
        page.synod.screen?.session.network.guard.budgets.refused ?? new Map<string, number>();
      const atSignaling = [...refused].map(([from, count]) => `${count} refused of ${from}`);
      return {
        ...fold,
        replica,
        submitted,
        acks,
        refusals,
        contradictions,
        led,
        votesSent,
        votesOnDisk,
        promises,
        log,
        complaints: [...complaints, ...atSignaling],
      };
    },
  };
  Object.assign(page, { probe });
}

observeWorkerMessages();
readJournals();
watchSession();
installWriter();
installProbe();
