// Locations as map markers. Each status has a shape as well as a color.
import { visible, type Language } from '../../shared/format';
import type { MapGroup, MapPoint } from '../../shared/map/things';
import { statusName, statusTone } from '../../shared/station';
import type { Location } from '../node';
import { t } from './find.texts';
import type { Availability } from './search';

const looks = {
  good: { tone: 'accent', shape: 'disc' },
  wait: { tone: 'wait', shape: 'square' },
  bad: { tone: 'bad', shape: 'cross' },
  calm: { tone: 'faint', shape: 'ring' },
} as const;

export const loadMap = () => import('../../shared/map/Map.svelte');

export function pinOf({ id, at, name }: Location, { status }: Availability, language: Language): MapPoint {
  const state = statusName(status === 'CHECKING' ? 'UNKNOWN' : status, language);
  return { id, at, name: `${visible(name)}: ${state}`, ...looks[statusTone(status)] };
}

/** A cluster is green only if one of its locations is available. */
export function groupsOf(pins: readonly MapPoint[], language: Language): (ids: string[]) => MapGroup {
  const available = new Set(pins.filter((each) => each.tone === 'accent').map((each) => each.id));
  return (ids) => {
    const isAvailable = ids.some((id) => available.has(id));
    return {
      name: t.in(language)('count', { n: ids.length }),
      tone: isAvailable ? 'accent' : 'faint',
      hollow: !isAvailable,
    };
  };
}
