// A national network for the apps, because publishing 50,000 locations takes minutes.
import type { Page } from '@playwright/test';

const count = 50_000;

const all = Array.from({ length: count }, (_, i) => ({
  i,
  id: `br-aaa/p${i}`,
  name: `Posto ${i}`,
  // The fractions of multiples of irrational numbers spread evenly.
  north: -5 - 20 * ((i * Math.SQRT2) % 1),
  east: -54 + 13 * ((i * Math.PI) % 1),
}));
type Place = (typeof all)[number];

const evsesOf = ({ i, id }: Place) => [1, 2, 3, 4].map((n) => ({
  id: `${id}-${n}`, label: `${i}*${n}`, status: 'AVAILABLE', statusSource: 'OWNER',
  stationKey: '0'.repeat(64), keeps: 'LOCKED',
  connectors: [
    { id: '1', standard: 'IEC_62196_T2', powerType: 'AC_3_PHASE', maxPowerW: 22_000, tariff: 'br-aaa/ac' },
  ],
}));

const coordinatesOf = ({ north, east }: Place) => ({ latitude: north.toFixed(6), longitude: east.toFixed(6) });

function select(query: URLSearchParams): Place[] {
  const [north = 0, east = 0] = query.get('near')?.split(',').map(Number) ?? [];
  const ids = query.get('id')?.split(',').map((id) => id.replace(/-\d$/, ''));
  const [text, code] = [query.get('text')?.toLowerCase(), query.get('code')];
  const far = (each: Place) => (query.has('near') ? (each.north - north) ** 2 + (each.east - east) ** 2 : 0);
  return all
    .filter(({ i, id, name }) => (!ids || ids.includes(id)) && (!code || code.startsWith(`${i}*`))
      && (!text || name.toLowerCase().includes(text)))
    .sort((a, b) => far(a) - far(b));
}

function clustersOf(places: Place[], area: string) {
  const [south = 0, west = 0, north = 0, east = 0] = area.split(',').map(Number);
  const size = Math.max(north - south, east - west) / 32;
  const cells = new Map<string, { count: number; coordinates: object }>();
  for (const each of places) {
    if (each.north >= south && each.north <= north && each.east >= west && each.east <= east) {
      const key = `${Math.floor(each.north / size)} ${Math.floor(each.east / size)}`;
      cells.set(key, { count: (cells.get(key)?.count ?? 0) + 1, coordinates: coordinatesOf(each) });
    }
  }
  return [...cells.values()];
}

/** Serves 50,000 locations with four EVSEs each. Returns the requests for them so far. */
export async function serveManyLocations(page: Page): Promise<{ query: URLSearchParams; bytes: number }[]> {
  const requests: { query: URLSearchParams; bytes: number }[] = [];
  await page.route('**/v1/companies', async (route) => {
    const json = await (await route.fetch()).json() as { items: object[] };
    Object.assign(json.items[0] ?? {}, { locations: count, evses: 4 * count });
    await route.fulfill({ json });
  });
  await page.route(/\/v1\/(locations|statuses)/, (route) => {
    const { pathname, searchParams: query } = new URL(route.request().url());
    const matches = select(query);
    const first = matches.slice(0, Number(query.get('limit') ?? count));
    const area = query.get('clusters');
    const body = JSON.stringify({
      items: pathname.endsWith('statuses')
        ? first.flatMap(evsesOf).map(({ id, status }) => ({ id, status }))
        : first.map((each) => ({
          id: each.id, company: 'br-aaa', name: each.name, address: 'Rua A', city: 'Cidade',
          coordinates: coordinatesOf(each), timeZone: 'America/Bahia', evses: evsesOf(each),
        })),
      next: first.length < matches.length ? 'more' : null,
      ...area && {
        total: matches.length,
        extent: [-25, -54, -5, -41],
        clusters: clustersOf(matches.slice(first.length), area),
      },
    });
    requests.push({ query, bytes: body.length });
    return route.fulfill({ body, contentType: 'application/json' });
  });
  return requests;
}
