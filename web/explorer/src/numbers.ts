// What the numbers of some days come to.
import type { Money, Statistics } from './api';
import { sumsOf, type Language } from '../../shared/format';

export type Day = Statistics['days'][number];
type Own = Day['companies'][number];
type Cause = Own['tripsRefused'][number];
type Netting = Day['netting'][number];

const dayMs = 24 * 60 * 60 * 1000;

export interface Totals {
  sessions: number;
  energyWh: number;
  /** Of the energy, what other companies' drivers took. */
  roamingWh: number;
  revenue: Money[];
  revenueOf(company: string): Money[];
  evses: number;
  /** Of the EVSEs' time, what somebody charged in; from 0 to 1, null without any EVSE. */
  utilisation: number | null;
  asked: number;
  waited: number;
  confirmed: number;
  unused: number;
  broken: number;
  /** Why trips and legs were refused, the most frequent first. */
  refusals: Cause[];
}

export const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

export function of(days: readonly Day[], pick: (own: Own) => number): number {
  return sum(days.flatMap((day) => day.companies.map(pick)));
}

export function totals(statistics: Statistics): Totals {
  const { days, uptime } = statistics;
  const all = days.flatMap((day) => day.companies);
  const evses = sum(uptime.map((each) => each.evses));
  return {
    sessions: of(days, (own) => own.sessions),
    energyWh: of(days, (own) => own.energyWh),
    roamingWh: of(days, (own) => own.roamingEnergyWh),
    revenue: sumsOf(all.flatMap((own) => own.revenue)),
    revenueOf: (company) =>
      sumsOf(all.filter((own) => own.company === company).flatMap((own) => own.revenue)),
    evses,
    utilisation: utilisation(days, evses),
    asked: of(days, (own) => own.tripsAsked),
    waited: of(days, (own) => own.tripsWaited),
    confirmed: sum(days.map((day) => day.tripsConfirmed)),
    unused: sum(days.map((day) => day.legsUnused)),
    broken: of(days, (own) => own.legsBroken),
    refusals: causes(all.flatMap((own) => [...own.tripsRefused, ...own.legsRefused])),
  };
}

/** Counted from the first day on which anything happened. */
function utilisation(days: readonly Day[], evses: number): number | null {
  const [first] = days;
  const last = days.at(-1);
  if (first === undefined || last === undefined || evses === 0) {
    return null;
  }
  const spanMs = Date.parse(last.day) - Date.parse(first.day) + dayMs;
  return of(days, (own) => own.chargingMs) / (spanMs * evses);
}

function causes(all: readonly Cause[]): Cause[] {
  const counts = new Map<string, number>();
  for (const { cause, count } of all) {
    counts.set(cause, (counts.get(cause) ?? 0) + count);
  }
  return Array.from(counts, ([cause, count]) => ({ cause, count })).sort(
    (a, b) => b.count - a.count || a.cause.localeCompare(b.cause),
  );
}

/** What netting saved in these days, each currency by itself. */
export function nettings(days: readonly Day[]): Netting[] {
  const all = days.flatMap((day) => day.netting);
  const currencies = new Set(all.map((each) => each.owed.currency));
  return Array.from(currencies, (currency) => {
    const own = all.filter((each) => each.owed.currency === currency);
    return {
      owed: { amount: sum(own.map((each) => each.owed.amount)), currency },
      debts: sum(own.map((each) => each.debts)),
      paid: { amount: sum(own.map((each) => each.paid.amount)), currency },
      payments: sum(own.map((each) => each.payments)),
    };
  });
}

/** The part of what was owed that nobody had to pay; null where nothing was owed. */
export function saved({ owed, paid }: Netting): number | null {
  return owed.amount > 0 ? 1 - paid.amount / owed.amount : null;
}

/** A day's bar, and a second number in another colour: a part of it, or one beside it. */
export interface Bar { day: string; whole: number; part: number }

/** A number of days, up to the one that starts at `today`. */
export interface Range { today: number; days: number }

/** Returns one bar for each day of the range. */
export function filled(
  days: readonly Day[], pick: (day: Day) => Omit<Bar, 'day'>, range: Range,
): Bar[] {
  const known = new Map(days.map((day) => [Date.parse(day.day), day]));
  const bars = [];
  for (let at = range.today - (range.days - 1) * dayMs; at <= range.today; at += dayMs) {
    const day = known.get(at);
    const bar = day === undefined ? { whole: 0, part: 0 } : pick(day);
    bars.push({ day: new Date(at).toISOString(), ...bar });
  }
  return bars;
}

/** Energy, and what other companies' drivers took of it. */
export const energyOf = (day: Day): Omit<Bar, 'day'> => ({
  whole: of([day], (own) => own.energyWh),
  part: of([day], (own) => own.roamingEnergyWh),
});

/** Of the time of so many EVSEs, what somebody charged in, in ten-thousandths. */
export const useOf = (evses: number) => (day: Day): Omit<Bar, 'day'> => ({
  whole: evses === 0 ? 0 : Math.round(of([day], (own) => own.chargingMs) / (dayMs * evses) * 10_000),
  part: 0,
});

/** What charging cost in a currency, and what of it other companies' drivers. */
export const revenueIn = (currency: string) => (day: Day): Omit<Bar, 'day'> => {
  const amount = (all: Money[]) =>
    sum(all.filter((each) => each.currency === currency).map((each) => each.amount));
  return {
    whole: of([day], (own) => amount(own.revenue)),
    part: of([day], (own) => amount(own.roamingRevenue)),
  };
};

/** Reservations to which nobody came, and beside them those that their owners did not keep. */
export const unusedOf = (day: Day): Omit<Bar, 'day'> =>
  ({ whole: day.legsUnused, part: of([day], (own) => own.legsBroken) });

/** Trips that began to wait, and beside them those that were served: maybe of an earlier day. */
export const waitingOf = (day: Day): Omit<Bar, 'day'> =>
  ({ whole: of([day], (own) => own.tripsWaited), part: day.tripsServed });

/** What was owed in a currency, and what was left of it to pay. */
export const debtsIn = (currency: string) => (day: Day): Omit<Bar, 'day'> => {
  const own = day.netting.filter((each) => each.owed.currency === currency);
  return {
    whole: sum(own.map((each) => each.owed.amount)),
    part: sum(own.map((each) => each.paid.amount)),
  };
};

/** The uptime that 23 CFR 680.116 requires a charge point to exceed. */
export const uptimeTarget = 0.97;

/** Returns the share of the offered time without an outage, or null if nothing was offered. */
export function uptimeOf(companies: Statistics['uptime']): number | null {
  const offeredMs = sum(companies.map((each) => each.offeredMs));
  return offeredMs === 0 ? null : 1 - sum(companies.map((each) => each.outageMs)) / offeredMs;
}

export const percent = (share: number, language: Language): string =>
  new Intl.NumberFormat(language, { style: 'percent', maximumFractionDigits: 2 }).format(share);
