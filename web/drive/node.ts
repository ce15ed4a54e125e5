// Reads the public API of the driver's company.
import type { paths } from '../explorer/src/api-types';
import { queryOf, request } from '../shared/http';
import type { Position } from '../shared/map/geo';
import { restOf, type LocationQuery, type Rest } from '../shared/map/locationQuery';
import type { Tariff } from '../shared/prices';
import { ChargeLimits } from './charge/limits';

export interface Connector {
  number: number;
  standard: string;
  maxPowerW: number;
  tariff: string;
}

export interface Evse {
  id: string;
  /** The number printed on it. */
  label?: string | undefined;
  /** How firmly it holds a reservation. Absent means LOCKED. */
  keeps?: string | undefined;
  connectors: Connector[];
}

export interface Location {
  id: string;
  name: string;
  /** The street, number and city. */
  address: string;
  city: string;
  at: Position;
  evses: Evse[];
}

export interface PublicTariff extends Tariff {
  id: string;
  hash: string;
}

/** What rarely changes. It has no statuses, because a stored status would be wrong. */
export interface Catalog {
  /** The whole network, or with `isPartial` the most recently loaded locations. */
  locations: Location[];
  isPartial?: boolean;
  /** The locations that were loaded by id, newest first. */
  usedIds?: string[];
  tariffs: PublicTariff[];
  companies: { id: string; name: string }[];
  /** Whether the network hides its records from the public. */
  isRestricted?: boolean;
}

export interface Found {
  locations: Location[];
  /** Whether no other location matches. */
  isComplete: boolean;
  rest: Rest | undefined;
}

export interface EvseStatus {
  id: string;
  status: string;
  statusValidUntil?: string;
  closed?: boolean;
}

type Json<P extends keyof paths> =
  paths[P] extends { get: { responses: { 200: { content: { 'application/json': infer T } } } } } ? T : never;
type Item<P extends keyof paths> = Json<P> extends { items: (infer T)[] } ? T : never;

const list = async <P extends keyof paths>(path: P, query = '', signal?: AbortSignal) =>
  (await request<{ items: Item<P>[] }>(path + query, { signal, timeoutMs: ChargeLimits.listTimeoutMs })).items;

const locationOf = ({ id, name, address, city, coordinates, evses }: Item<'/v1/locations'>): Location => ({
  id,
  name,
  address: address.toLowerCase().includes(city.toLowerCase()) ? address : `${address}, ${city}`,
  city,
  at: { latitude: Number(coordinates.latitude), longitude: Number(coordinates.longitude) },
  evses: evses.map((evse) => ({
    id: evse.id,
    label: evse.label,
    keeps: evse.keeps === 'LOCKED' ? undefined : evse.keeps,
    connectors: evse.connectors.map(({ id: number, standard, maxPowerW, tariff }) =>
      ({ number: Number(number), standard, maxPowerW, tariff })),
  })),
});

export const readTariffs = (query: { id?: string; hash?: string } = {}): Promise<PublicTariff[]> =>
  list('/v1/tariffs', queryOf(query));

export async function readLocations(query: LocationQuery, signal?: AbortSignal): Promise<Found> {
  const page = await request<Json<'/v1/locations'>>(
    `/v1/locations${queryOf(query)}`, { signal, timeoutMs: ChargeLimits.listTimeoutMs });
  return {
    locations: page.items.filter((each) => each.evses.length > 0).map(locationOf),
    isComplete: !page.next,
    rest: restOf(page),
  };
}

/** Includes the locations and tariffs only if the network is small. */
export async function readCatalog(): Promise<Catalog> {
  const companies = await list('/v1/companies');
  const count = (what: 'locations' | 'evses') => companies.reduce((sum, each) => sum + each[what], 0);
  const isPartial = count('locations') > ChargeLimits.locationsMax || count('evses') > ChargeLimits.evsesMax;
  const [found, tariffs] = isPartial ? [undefined, []] : await Promise.all([readLocations({}), readTariffs()]);
  return {
    locations: found?.locations ?? [],
    isPartial,
    tariffs,
    companies: companies.map(({ id, name }) => ({ id, name })),
    ...(companies.some((each) => each.countsWithheld) && { isRestricted: true }),
  };
}

export const readStatuses = (query: LocationQuery, signal: AbortSignal): Promise<EvseStatus[]> =>
  list('/v1/statuses', queryOf(query), signal);
