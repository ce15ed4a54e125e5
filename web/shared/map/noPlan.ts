// Explains in the driver's language why a trip could not be planned, or is not planned exactly.
import { money, visible, type Language } from '../format';
import { formatDistance } from './geo';
import { t } from './noPlan.texts';

type Field = 'from' | 'to' | 'via';

interface Money {
  amount: number;
  currency: string;
}

/** The field `noPlan` of a rejected reply. Each optional value alone would allow a plan. */
export interface NoPlan {
  reason: string;
  field?: Field;
  from?: string;
  to?: string;
  startSocPermille?: number;
  reserveSocPermille?: number;
  arrivalSocPermille?: number;
  speedMaxKmh?: number;
  waitMaxMs?: number;
  priceMax?: Money;
  pricePerKwhMax?: Money;
  connectors?: string[];
  companies?: string[];
}

/** An item of `snapped` in a plan reply. */
export interface Snapped {
  field: Field;
  index?: number;
  name: string;
  distanceM: number;
}

/** Returns the reason, and changes of which any one would allow a plan. */
export function noPlanText(why: NoPlan, language: Language): { text: string; tips: string[] } {
  const text = t.in(language);
  const tips: string[] = [];
  const tip = <T>(value: T | undefined, write: (known: T) => string) =>
    value !== undefined && tips.push(write(value));
  const priced = (price: Money) => ({ price: money(price, language) });
  // Each value is rounded in the direction that still allows the plan.
  tip(why.startSocPermille, (soc) => text('start', { n: Math.ceil(soc / 10) }));
  tip(why.speedMaxKmh, (n) => text('speed', { n }));
  tip(why.reserveSocPermille, (soc) => text('reserve', { n: Math.floor(soc / 10) }));
  tip(why.arrivalSocPermille, (soc) => text('arrival', { n: Math.floor(soc / 10) }));
  tip(why.waitMaxMs, (ms) => text('wait', { n: Math.ceil(ms / 60_000) }));
  tip(why.priceMax, (price) => text('price', priced(price)));
  tip(why.pricePerKwhMax, (price) => text('pricePerKwh', priced(price)));
  tip(why.connectors, () => text('connectors'));
  tip(why.companies, () => text('companies'));
  const values = {
    field: text(why.field ?? 'to'), from: visible(why.from ?? ''), to: visible(why.to ?? ''),
  };
  const key = `reason.${why.reason}`;
  return { text: text(t.has(key) ? key : 'unknown', values), tips };
}

/** Returns a warning that a position of the trip is some distance from the road map. */
export function snappedText({ field, name, distanceM }: Snapped, language: Language): string {
  const text = t.in(language);
  return text('snapped', {
    field: text(field), name: visible(name), distance: formatDistance(distanceM, language),
  });
}
