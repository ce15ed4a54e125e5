import type { Company, Location } from './api';
import type { Names } from './sentences/telling';

/** Names by id; an EVSE has that of its site, which is what drivers look for. */
export function namesOf(
  companies: readonly Pick<Company, 'id' | 'name'>[],
  locations: readonly (Pick<Location, 'id' | 'name'> & { evses: { id: string }[] })[],
): Names {
  const all = [
    ...companies.map(({ id, name }) => [id, name] as const),
    ...locations.flatMap(({ id, name, evses }) =>
      [id, ...evses.map((evse) => evse.id)].map((each) => [each, name] as const)),
  ];
  return new Map(all.filter(([, name]) => name !== ''));
}

/** Removes the company from an id: "br-aaa/fast" becomes "fast". */
export const localName = (id: string): string => id.slice(id.indexOf('/') + 1);
