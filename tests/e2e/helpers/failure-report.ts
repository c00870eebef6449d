/** What the tabs of a failed test knew, as text for the log. */
import type { BrowserContext, Page } from '@playwright/test';

/** A tab may be frozen, by the test or by its failure. */
const answerMs = 3_000;

/** Some lines for each tab that is in a room: its links, its ring and its last events. */
export async function describeTabs(contexts: Iterable<BrowserContext>): Promise<string> {
  const pages = [...contexts].flatMap((context) => context.pages());
  const texts = await Promise.all(pages.map(describeTab));
  return texts.filter((text) => text !== '').join('\n');
}

function describeTab(page: Page): Promise<string> {
  const silence = new Promise<string>((resolve) => {
    setTimeout(resolve, answerMs, `${page.url()} does not answer.`).unref();
  });
  return Promise.race([page.evaluate(describeOwnScreen).catch(String), silence]);
}

/** Runs in the page. */
function describeOwnScreen(): string {
  const screen = 'synod' in globalThis ? globalThis.synod.screen : null;
  if (!screen?.view) return '';
  const { session, view } = screen;
  const nameOf = (id: string): string => view.members.find((one) => one.id === id)?.name ?? id;
  const links = session.mesh.links().map(({ peer, state }) => `${nameOf(peer)} ${state}`);
  const seats = view.seats.map(({ name, summary }) => {
    if (!summary) return `${name} not heard`;
    return `${name} ${summary.role}, term ${summary.term}, committed ${summary.commitIndex}`;
  });
  return [
    `${nameOf(session.id)}'s tab`,
    `  links: ${links.join('; ')}`,
    `  seats: ${seats.join('; ')}`,
    ...view.events.slice(-6).map(({ text }) => `  ${text}`),
  ].join('\n');
}
