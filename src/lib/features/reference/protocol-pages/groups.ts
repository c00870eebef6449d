/** The protocols of the registry, grouped by the faults that they tolerate. */
import {
  families,
  protocolNamed,
  type ProtocolFamily,
  type ProtocolName,
} from '#protocols/registry.ts';
import type { ClusterSketchData } from '#ui/base/kit/graphics/cluster-sketch.ts';

export interface ProtocolGroup {
  readonly title: string;
  readonly families: readonly ProtocolFamily[];
}

export const protocolGroups: readonly ProtocolGroup[] = [
  {
    title: 'For replicas that may crash',
    families: families.filter(({ hasLog, signed }) => hasLog && !signed),
  },
  {
    title: 'For replicas that may also lie',
    families: families.filter(({ hasLog, signed }) => hasLog && signed),
  },
  { title: 'For single decisions', families: families.filter(({ hasClients }) => !hasClients) },
  {
    title: 'For data that needs no order',
    families: families.filter(({ hasClients, hasLog }) => hasClients && !hasLog),
  },
];

export const protocolAddress = (name: ProtocolName): string => `#/protocols/${name}`;

/** The anchor of *Where it is used* on a protocol's page. */
export const usesAnchor = 'uses';

/** The cluster that *Try alone* starts, with a leader if the protocol has one, and a liar if it tolerates one. */
export function clusterSketchOf(family: ProtocolFamily): ClusterSketchData {
  const { terms } = protocolNamed(family.forms[0].name);
  const place = families.indexOf(family);
  return {
    seats: family.demoSeats,
    colours: [place % 6],
    leaders: terms.roleLegend.leader === null ? [] : [0],
    liars: family.signed ? [1 + (place % 3)] : [],
  };
}
