// Addresses inside the page: everything behind '#', so that a reload or a shared link finds it.
import type { Wish } from './sites';

export type Route =
  | { view: 'overview' }
  | { view: 'blocks' }
  | { view: 'block'; height: string }
  | { view: 'transactions'; kind: string; outcome: string; company: string }
  | { view: 'transaction'; id: string }
  | { view: 'companies'; id: string }
  | { view: 'stations'; wish: Wish }
  | { view: 'site'; id: string }
  | { view: 'consensus' }
  | { view: 'governance' }
  | { view: 'waiting' }
  | { view: 'bill'; id: string }
  | { view: 'search'; text: string }
  | { view: 'trips' }
  | { view: 'trip'; id: string }
  | { view: 'settlements' }
  | { view: 'settlement'; period: string }
  | { view: 'numbers' }
  | { view: 'evidences' }
  | { view: 'evidence'; id: string }
  | { view: 'unknown'; hash: string };

const wishOf = (query: URLSearchParams): Wish => ({
  text: query.get('q') ?? '',
  company: query.get('company') ?? '',
  plug: query.get('plug') ?? '',
  kw: Math.max(0, Number(query.get('kw')) || 0),
  free: query.get('free') === 'yes',
});

/** The address of the sites that fit. */
export const linkToStations = ({ text, kw, free, ...rest }: Wish): string => link(
  ['stations'], { q: text, ...rest, kw: kw > 0 ? String(kw) : '', free: free ? 'yes' : '' },
);

/** Whether only the filters of a list changed: then the reader stays where they are. */
export const isNarrowed = (before: Route, now: Route): boolean =>
  before.view === now.view && (now.view === 'stations' || now.view === 'transactions');

function decoded(part: string): string | null {
  try {
    return decodeURIComponent(part);
  } catch {
    return null;
  }
}

export function parseRoute(hash: string): Route {
  const [path = '', search = ''] = hash.replace(/^#/, '').split('?', 2);
  const parts = path
    .split('/')
    .filter((part) => part !== '')
    .map(decoded);
  const [view, id, ...rest] = parts;
  if (parts.includes(null) || rest.length > 0) {
    return { view: 'unknown', hash };
  }
  const query = new URLSearchParams(search);
  const one = id ?? undefined;
  switch (view) {
    case undefined:
      return { view: 'overview' };
    case 'blocks':
      return one === undefined ? { view } : { view: 'block', height: one };
    case 'transactions':
      return one === undefined
        ? {
            view,
            kind: query.get('kind') ?? '',
            outcome: query.get('outcome') ?? '',
            company: query.get('company') ?? '',
          }
        : { view: 'transaction', id: one };
    case 'trips':
      return one === undefined ? { view } : { view: 'trip', id: one };
    case 'settlements':
      return one === undefined ? { view } : { view: 'settlement', period: one };
    case 'numbers':
    case 'consensus':
    case 'governance':
    case 'waiting':
      return one === undefined ? { view } : { view: 'unknown', hash };
    case 'stations':
      return one === undefined ? { view, wish: wishOf(query) } : { view: 'unknown', hash };
    case 'evidence':
      return one === undefined ? { view: 'evidences' } : { view, id: one };
    case 'companies':
      return { view, id: one ?? '' };
    case 'bills':
      return one === undefined ? { view: 'unknown', hash } : { view: 'bill', id: one };
    case 'search':
      return one === undefined
        ? { view, text: query.get('q') ?? '' }
        : { view: 'unknown', hash };
    case 'sites':
      return one === undefined ? { view: 'companies', id: '' } : { view: 'site', id: one };
    default:
      return { view: 'unknown', hash };
  }
}

/** The address of a thing: ['blocks', 12] → "#/blocks/12". */
export function link(parts: (string | number)[], query: Record<string, string> = {}): string {
  const filled = Object.entries(query).filter(([, value]) => value !== '');
  const tail = new URLSearchParams(filled).toString();
  const path = parts.map((part) => encodeURIComponent(String(part))).join('/');
  return tail === '' ? `#/${path}` : `#/${path}?${tail}`;
}
