// Reads the public API of the driver's company.
import { request } from '../shared/http';
import type { Bounds, Position } from '../shared/map/geo';
import type { Tariff } from '../shared/prices';
import { ChargeLimits } from './charge/limits';
import type { PublicTrip } from './trips';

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
  locations: Location[];
  tariffs: PublicTariff[];
  companies: { id: string; name: string }[];
}

export interface EvseStatus {
  id: string;
  status: string;
  statusValidUntil?: string;
  closed?: boolean;
}

interface LocationResponse extends Omit<Location, 'at' | 'evses'> {
  coordinates: { latitude: string; longitude: string };
  evses: (Omit<Evse, 'connectors'> & { connectors: (Omit<Connector, 'number'> & { id: string })[] })[];
}

const list = async <T>(path: string, signal?: AbortSignal) =>
  (await request<{ items: T[] }>(path, { signal, timeoutMs: ChargeLimits.listTimeoutMs })).items;

const locationOf = ({ id, name, address, city, coordinates, evses }: LocationResponse): Location => ({
  id,
  name,
  address: address.includes(city) ? address : `${address}, ${city}`,
  city,
  at: { latitude: Number(coordinates.latitude), longitude: Number(coordinates.longitude) },
  evses: evses.map((evse) => ({
    id: evse.id,
    label: evse.label,
    connectors: evse.connectors.map(({ id: number, standard, maxPowerW, tariff }) =>
      ({ number: Number(number), standard, maxPowerW, tariff })),
  })),
});

export const readTariffs = () => list<PublicTariff>('/v1/tariffs');

export async function readCatalog(): Promise<Catalog> {
  const [locations, tariffs, companies] = await Promise.all([
    list<LocationResponse>('/v1/locations'),
    readTariffs(),
    list<Catalog['companies'][number]>('/v1/companies'),
  ]);
  return {
    locations: locations.filter((each) => each.evses.length > 0).map(locationOf),
    tariffs,
    companies: companies.map(({ id, name }) => ({ id, name })),
  };
}

export const readStatuses = ({ south, west, north, east }: Bounds, signal: AbortSignal) =>
  list<EvseStatus>(
    `/v1/statuses?bounds=${[south, west, north, east].map((each) => each.toFixed(6)).join()}`, signal);

export const readTrip = (id: string) => request<PublicTrip>(`/v1/trips/${id}`);

export type Site = Location;
export interface Place { id: string; name: string; state?: string; at: Position }
type Coordinates = LocationResponse['coordinates'];
const positionOf = (at: Coordinates) => ({ latitude: Number(at.latitude), longitude: Number(at.longitude) });
const get = <T>(path: string, signal?: AbortSignal) => request<T>(path, { signal });

async function places(query: string, signal?: AbortSignal): Promise<Place[]> {
  const { items } = await get<{ items: (Omit<Place, 'at'> & { coordinates: Coordinates })[] }>(
    `/v1/places?${query}`,
    signal,
  );
  return items.map(({ coordinates, ...place }) => ({ ...place, at: positionOf(coordinates) }));
}

export const findPlaces = (name: string, signal: AbortSignal) =>
  places(`name=${encodeURIComponent(name)}`, signal);

const known = new Map<string, Place>();

/** By id; those that the company does not know are missing. */
export async function readPlaces(ids: readonly string[]): Promise<Map<string, Place>> {
  const wanted = [...new Set(ids)].filter((id) => !known.has(id));
  for (let i = 0; i < wanted.length; i += 100) {
    for (const place of await places(`id=${wanted.slice(i, i + 100).join()}`)) {
      known.set(place.id, place);
    }
  }
  return new Map(ids.flatMap((id) => (known.has(id) ? [[id, known.get(id)] as [string, Place]] : [])));
}
