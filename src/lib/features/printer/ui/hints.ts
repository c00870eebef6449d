/** What a person who plays alone can do next, to see a mixed page and then a refused line. */
import { isPageUnderWay } from '#features/printer/program/page-program.ts';
import type { PrintClientView } from '#features/printer/device/print-client.ts';
import type { PrinterStatusBoard, PrinterGuard } from '#features/printer/device/messages.ts';

interface Situation {
  readonly guard: PrinterGuard;
  readonly board: PrinterStatusBoard;
  readonly printClients: readonly (PrintClientView & { readonly name: string })[];
}

export function nextPrinterHint({ guard, board, printClients }: Situation): string {
  if (guard === 'none') return 'Press “Everybody prints”. Then choose “Lock”, and compare.';
  const { lines } = board.paper;
  const sleeper = printClients.find(({ sleepState }) => sleepState === 'asleep');
  if (sleeper) {
    const { name, line } = sleeper;
    const others = printClients.filter((printClient) => printClient !== sleeper);
    if (lines.some(({ token }) => token > line.token)) {
      return `The lock has passed on, and ${name} does not know it. Choose ${name}, and press “Wake up”.`;
    }
    return others.some(({ phase }) => isPageUnderWay(phase))
      ? `Let ${name} sleep until the next page begins.`
      : `${name} sleeps with the lock. Choose ${others[0]?.name}, and press “Print my page”.`;
  }
  const tired = printClients.find(({ sleepState }) => sleepState === 'set');
  if (tired) {
    return isPageUnderWay(tired.phase)
      ? `${tired.name} will fall asleep in the middle of the page.`
      : `Now press “Print my page” on the phone of ${tired.name}.`;
  }
  if (guard === 'lock' && lines.some(({ fate, token }) => fate === 'mixed' && token > 0)) {
    return 'A correct lock has mixed a page. Choose “Lock and fencing”, and do the same again.';
  }
  if (guard === 'fencing' && lines.some(({ fate }) => fate === 'refused')) {
    return 'Fencing has kept the page clean. Under “More”, also try a slow clock or a cut.';
  }
  return 'Press “Fall asleep during my page”, and then “Print my page”.';
}
