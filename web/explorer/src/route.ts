// Maps the explorer's addresses to its views. Released addresses must keep working.
import { link, type Address } from '../../shared/router';
import type { Wish } from './sites';

export type Route =
  | { view: 'overview' }
  | { view: 'ledger' }
  | { view: 'sign-in' }
  | { view: 'prices' }
  | { view: 'bills' }
  | { view: 'disputes' }
  | { view: 'blocks' }
  | { view: 'genesis' }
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

/** The address of the map with these filters. */
export const linkToStations = ({ text, kw, free, ...rest }: Wish): string => link(
  ['stations'], { q: text, ...rest, kw: kw > 0 ? String(kw) : '', free: free ? 'yes' : '' },
);

export function routeOf({ parts, query }: Address): Route {
  const [view, one, ...rest] = parts;
  const hash = `#/${parts.join('/')}`;
  if (rest.length > 0) {
    return { view: 'unknown', hash };
  }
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
    case 'ledger':
    case 'genesis':
    case 'sign-in':
    case 'prices':
    case 'disputes':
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
      return one === undefined ? { view } : { view: 'bill', id: one };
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
