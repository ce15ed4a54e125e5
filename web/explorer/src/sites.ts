// Sites as a map and a list show them: narrowed to what somebody can use, each with one state.
import type { Shape, Tone } from '../../shared/map/things';
import { evseLabel } from '../../shared/station';
import { fold } from '../../shared/table';
import type { Location } from './api';
import { shownBy, type Shown } from './station';

/** A site shows the best of its charging points; this is the order, in OCPI's words. */
export const siteStates = [
  'AVAILABLE', 'CHARGING', 'RESERVED', 'OUTOFORDER', 'UNKNOWN', 'INOPERATIVE',
] as const;
export type SiteState = (typeof siteStates)[number];

export const signs: Record<SiteState, { shape: Shape; tone: Tone }> = {
  AVAILABLE: { shape: 'disc', tone: 'accent' },
  CHARGING: { shape: 'square', tone: 'calm' },
  RESERVED: { shape: 'diamond', tone: 'wait' },
  OUTOFORDER: { shape: 'cross', tone: 'bad' },
  UNKNOWN: { shape: 'ring', tone: 'faint' },
  INOPERATIVE: { shape: 'cross', tone: 'faint' },
};

const states = new Map<string, SiteState>([
  ...siteStates.map((each) => [each, each] as const),
  // Somebody stands there, and nobody can charge there: more is said on the site's own page.
  ['BLOCKED', 'CHARGING'],
]);

/** What a reader looks for; an empty text and 0 narrow nothing. */
export interface Wish {
  text: string;
  company: string;
  /** As OCPI names the plug. */
  plug: string;
  /** At least so much, in kW. */
  kw: number;
  free: boolean;
}

export const anySite: Wish = { text: '', company: '', plug: '', kw: 0, free: false };

export interface SiteNow {
  id: string;
  name: string;
  city: string;
  company: string;
  at: { latitude: number; longitude: number } | null;
  state: SiteState;
  /** Charging points that fit, and those of them that are free. */
  points: number;
  free: number;
  /** By whose word, or why nobody knows; and until when that holds by itself. */
  why: Shown['why'];
  until: string | null;
  /** Plugs that fit, without doubles, and the strongest of them. */
  plugs: string[];
  powerW: number;
}

export function positionOf({ coordinates }: Location): SiteNow['at'] {
  const at = {
    latitude: Number(coordinates?.latitude), longitude: Number(coordinates?.longitude),
  };
  return Math.abs(at.latitude) <= 90 && Math.abs(at.longitude) <= 180 ? at : null;
}

/** When a word ends by itself; one without an end holds longest. */
const endOf = ({ until }: Pick<Shown, 'until'>) => (until === null ? Infinity : Date.parse(until));

function siteNow(site: Location, wish: Wish, ledgerMs: number): SiteNow | null {
  const fits = (plug: Location['evses'][number]['connectors'][number]) =>
    (wish.plug === '' || plug.standard === wish.plug) && (plug.maxPowerW ?? 0) >= wish.kw * 1000;
  const points = site.evses.flatMap((evse) => {
    const plugs = evse.connectors.filter(fits);
    const shown = shownBy(evse, ledgerMs);
    const state = states.get(shown.status) ?? 'UNKNOWN';
    return plugs.length > 0 ? [{ plugs, state, why: shown.why, until: shown.until }] : [];
  });
  const state = siteStates.find((each) => points.some((point) => point.state === each));
  const [best] = points
    .filter((point) => point.state === state)
    .sort((a, b) => (endOf(a) < endOf(b) ? 1 : -1));
  if (state === undefined || best === undefined || (wish.free && state !== 'AVAILABLE')) {
    return null;
  }
  const plugs = points.flatMap((point) => point.plugs);
  return {
    id: site.id,
    name: site.name,
    city: site.city ?? '',
    company: site.company,
    at: positionOf(site),
    state,
    points: points.length,
    free: points.filter((point) => point.state === 'AVAILABLE').length,
    why: best.why,
    until: best.until,
    plugs: [...new Set(plugs.map((plug) => plug.standard))],
    powerW: Math.max(...plugs.map((plug) => plug.maxPowerW ?? 0)),
  };
}

/** When the words of all charging points end, in ledger time, ascending. */
export const endsOf = (sites: readonly Location[]): number[] => sites
  .flatMap((site) => site.evses.flatMap(({ statusValidUntil }) =>
    statusValidUntil === null ? [] : [Date.parse(statusValidUntil)]))
  .sort((a, b) => a - b);

/** The last end that has come: until the next one nothing changes by itself. */
export const lastEnd = (ends: readonly number[], ledgerMs: number): number =>
  ends.findLast((end) => end <= ledgerMs) ?? 0;

/** The sites that fit, in the same order. */
export function sitesNow(sites: readonly Location[], wish: Wish, ledgerMs: number): SiteNow[] {
  const words = fold(wish.text).split(/[\s,]+/).filter((word) => word !== '');
  const hasWords = ({ name, city, address, evses }: Location) => {
    const text = fold([name, city, address, ...evses.map(evseLabel)].join(' '));
    return words.every((word) => text.includes(word));
  };
  return sites.flatMap((site) => {
    const isMeant =
      (wish.company === '' || site.company === wish.company) && (words.length === 0 || hasWords(site));
    return isMeant ? (siteNow(site, wish, ledgerMs) ?? []) : [];
  });
}

/** Leaves out deleted charge points, imported ones without a station, and locations with only those. */
export const withoutHidden = (sites: readonly Location[]): Location[] => sites.flatMap((site) => {
  const evses = site.evses.filter((evse) => !evse.hidden);
  return evses.length > 0 || site.evses.length === 0 ? [{ ...site, evses }] : [];
});

/** By name, as a reader looks a place up. */
export function byName(sites: readonly Location[], language: string): Location[] {
  const { compare } = new Intl.Collator(language, { numeric: true });
  return sites.toSorted((a, b) => compare(a.name, b.name));
}

/** Every plug that there is, the most frequent first. */
export function plugsOf(sites: readonly Location[]): string[] {
  const counts = new Map<string, number>();
  for (const { standard } of sites.flatMap((site) =>
    site.evses.flatMap((evse) => evse.connectors))) {
    counts.set(standard, (counts.get(standard) ?? 0) + 1);
  }
  return [...counts].sort(([, a], [, b]) => b - a).map(([standard]) => standard);
}

/** Counts charge points. One with an unknown status is neither available nor in use. */
export function countStatuses(sites: readonly Location[], ledgerMs: number) {
  const all = sites.flatMap((site) => site.evses.map((evse) => shownBy(evse, ledgerMs).status));
  const count = (status: string) => all.filter((each) => each === status).length;
  return { all: all.length, available: count('AVAILABLE'), unknown: count('UNKNOWN') };
}
