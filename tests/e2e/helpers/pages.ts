/** Every route of the site, with its pages. `tests/ui/base/site/routes.test.ts` compares this list with the folder of routes. */
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';

export interface SitePage {
  /** The part after `#`. */
  readonly address: string;
  readonly title: RegExp;
  /** Shows once the page is complete, if that is later than its title. */
  readonly text?: string | RegExp;
  /** A tool fills the window, and has no header. */
  readonly isTool?: true;
}

const missing = (what: string, address: string): SitePage => ({
  address,
  title: new RegExp(`^There is no such ${what}`),
});

/** By the folder of their route. People have links to these addresses, so none may change. */
export const pagesByRoute: Readonly<Record<string, readonly SitePage[]>> = {
  '.': [{ address: '/', title: /^Consensus between browsers/, text: 'a replica to crash it' }],
  '[...unknown]': [missing('page', '/no/such/page')],
  about: [{ address: '/about', title: /^About/ }],
  'agenda/[...code]': [{ address: '/agenda/damaged', title: /^This agenda cannot be opened/ }],
  agendas: [{ address: '/agendas', title: /^Your agendas/ }],
  'agendas/[id]': [{ address: '/agendas/unknown', title: /^This browser has no such agenda/ }],
  'alone/[protocol]': [
    { address: '/alone/raft', title: /^Raft, 5 replicas/, isTool: true },
    missing('protocol', '/alone/unknown'),
  ],
  'alone/[protocol]/[kind]/[name]': [
    { address: '/alone/pbft/lie/PB1', title: /^PBFT, 4 replicas/, isTool: true },
  ],
  'code/[...link]': [
    { address: '/code', title: /^Write a Raft/, text: 'Not checked yet' },
    { address: '/code/damaged', title: /^A Raft from a link/, text: 'cannot be opened' },
  ],
  'code/lie/[...link]': [
    { address: '/code/lie', title: /^Write your own lie/, text: 'Nobody has lied' },
    {
      address: '/code/lie/damaged',
      title: /^This lie cannot be opened/,
      text: 'The link is damaged',
    },
  ],
  'compare/[...choice]': [
    { address: '/compare/leader-crashes/3/raft', title: /^Side by side/, text: 'were measured' },
  ],
  explore: [{ address: '/explore', title: /^Explore/ }],
  generals: [{ address: '/generals', title: /^Three generals/ }],
  'guides/[[id]]': [
    { address: '/guides', title: /^Guides/ },
    { address: '/guides/first-workshop', title: /^Your first workshop/ },
    { address: '/guides/hosting', title: /^Hosting Synod/ },
    missing('guide', '/guides/unknown'),
  ],
  learn: [{ address: '/learn', title: /^Learn/ }],
  'lessons/[id]/[...step]': [
    { address: '/lessons/who-takes-over', title: /^Who takes over/, isTool: true },
    { address: '/lessons/both-sides/99', title: /^Both sides/, text: 'no such step', isTool: true },
    missing('lesson', '/lessons/unknown'),
  ],
  'moment/[at]': [{ address: '/moment/0', title: /^A moment/ }],
  network: [{ address: '/network', title: /^You are the network/ }],
  preflight: [{ address: '/preflight', title: /^Check this device/, text: 'Look again' }],
  banks: [{ address: '/banks', title: /^Two banks/, text: 'Step by step' }],
  printer: [{ address: '/printer', title: /^The printer/, text: 'Print my page' }],
  protocols: [{ address: '/protocols', title: /^Protocols/ }],
  'protocols/[name]': [
    ...protocolRows(protocolNames).map((name) => ({
      address: `/protocols/${name}`,
      title: new RegExp(`^${protocolNamed(name).title}`),
      text: 'Where it is used',
    })),
    missing('protocol', '/protocols/unknown'),
  ],
  'r/[code]': [{ address: '/r/K7PQ2X?by=Mia', title: /^Join Mia’s room/ }],
  rooms: [{ address: '/rooms', title: /^Rooms/, text: 'How the tabs find each other' }],
  'run/[version]/[...code]': [{ address: '/run/1/damaged', title: /^This run cannot be played/ }],
  scenarios: [{ address: '/scenarios', title: /^Scenarios/, text: /^Figure 8/ }],
  'scenarios/[protocol]/[name]': [
    { address: '/scenarios/raft/figure-8', title: /^Figure 8/, isTool: true },
    missing('scenario', '/scenarios/raft/unknown'),
  ],
  search: [{ address: '/search?q=quorum', title: /^Search/, text: 'The best matches' }],
  'tabs/[...ticket]': [{ address: '/tabs/group/Ben', title: /^This tab has no room/ }],
  'watch/[code]': [{ address: '/watch/ZZZZZZ', title: /^There is no room with this code/ }],
};
