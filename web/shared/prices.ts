// Describes a public tariff in plain words, with every fee and with taxes added.
import { exactEnergy, power, time, unitPrice, visible, type Language } from './format';
import { t } from './prices.texts';
import { weekdays } from './station';

interface Component {
  type: string;
  priceMicros: number;
  vatMicros?: number;
  stepSize: number;
}

interface Restrictions {
  startTime?: string;
  endTime?: string;
  startDate?: string;
  endDate?: string;
  minWh?: number;
  maxWh?: number;
  minPowerW?: number;
  maxPowerW?: number;
  minDurationS?: number;
  maxDurationS?: number;
  days?: string[];
  reservation?: string;
}

interface PriceLimit {
  beforeTaxesMicros: number;
  afterTaxesMicros?: number;
}

/** A tariff as `GET /v1/tariffs` returns it. */
export interface Tariff {
  currency: string;
  elements?: { priceComponents: Component[] }[];
  ocpi?: {
    taxIncluded: string;
    elements: { components: Component[]; restrictions?: Restrictions }[];
    minPrice?: PriceLimit;
    maxPrice?: PriceLimit;
  };
  /** The fees of the driver's provider, taxes included. Only a driver's own prices have them. */
  feePerKwhMicros?: number;
  feePerSessionMicros?: number;
}

export interface PriceRow {
  name: string;
  price: string;
  /** When and how the price applies; may be empty. */
  detail: string;
}

interface Price {
  type: string;
  /** Taxes included. */
  micros: number;
  stepSize: number;
  when: Restrictions;
  /** Prices of one kind exclude each other. */
  kind: string;
}

const kinds = ['ENERGY', 'TIME', 'FLAT', 'PARKING_TIME', 'RESERVATION', 'RESERVATION_EXPIRES'];
const units: Record<string, string> = { ENERGY: '/kWh', TIME: '/h', PARKING_TIME: '/h' };

const isLocal = ({ startTime, endTime, startDate, endDate, days = [] }: Restrictions) =>
  days.length > 0 || (startTime ?? endTime ?? startDate ?? endDate) !== undefined;

const isConditional = (when: Restrictions) =>
  isLocal(when) || Object.values(when).some((value) => typeof value === 'number');

/** Returns the prices that can apply. One without conditions hides all later ones of its kind. */
function pricesOf({ ocpi, elements = [] }: Tariff, hasReservation: boolean): Price[] {
  const all: NonNullable<Tariff['ocpi']>['elements'] =
    ocpi?.elements ?? elements.map((each) => ({ components: each.priceComponents }));
  const prices: Price[] = [];
  for (const { components, restrictions: when = {} } of all) {
    for (const { type, priceMicros, vatMicros = 0, stepSize } of components) {
      const kind = `${when.reservation ?? ''}/${type}`;
      const isHidden = prices.some((each) => each.kind === kind && !isConditional(each.when));
      const tax = ocpi?.taxIncluded === 'NO' ? Math.round(priceMicros * (vatMicros / 1e6)) : 0;
      if (!isHidden && (hasReservation || when.reservation === undefined)) {
        prices.push({ type, micros: priceMicros + tax, stepSize, when, kind });
      }
    }
  }
  const rank = (price: Price) => kinds.indexOf(price.when.reservation ?? price.type);
  return prices
    .filter(({ kind }) => prices.some((each) => each.kind === kind && each.micros > 0))
    .sort((a, b) => rank(a) - rank(b));
}

/** Returns "45 s", "30 min" or "1 h 30 min". */
export function duration(seconds: number): string {
  const parts = { h: Math.floor(seconds / 3600), min: Math.floor(seconds / 60) % 60, s: seconds % 60 };
  return Object.entries(parts).filter(([, count]) => count > 0)
    .map(([unit, count]) => `${count}\u00a0${unit}`).join(' ') || '0\u00a0min';
}

function dayNames(days: string[], language: Language): string {
  const format = new Intl.DateTimeFormat(language, { weekday: 'short', timeZone: 'UTC' });
  const numbers = weekdays.flatMap((day, i) => (days.includes(day) ? [i] : []));
  // 1 January 2024 was a Monday.
  const names = numbers.map((i) => format.format(Date.UTC(2024, 0, 1 + i)).replace('.', ''));
  const isRun = numbers.length > 2 && numbers.every((day, i) => day - i === numbers[0]);
  return isRun ? `${names[0] ?? ''}–${names.at(-1) ?? ''}` : names.join(', ');
}

function conditions(when: Restrictions, language: Language): string[] {
  const text = t.in(language);
  const date = (day: string) => ({ date: time(`${day}T12:00Z`, 'day', language, 'UTC') });
  const { startTime, endTime, startDate, endDate, days = [] } = when;
  const amounts = [
    ['after', when.minWh, exactEnergy], ['first', when.maxWh, exactEnergy],
    ['atLeast', when.minPowerW, power], ['below', when.maxPowerW, power],
    ['after', when.minDurationS, duration], ['first', when.maxDurationS, duration],
  ] as const;
  return [
    dayNames(days, language),
    (startTime ?? endTime) ? `${startTime ?? '00:00'}–${endTime ?? '24:00'}` : '',
    startDate ? text('fromDate', date(startDate)) : '',
    endDate ? text('beforeDate', date(endDate)) : '',
    ...amounts.map(([key, value, show]) => (value ? text(key, { amount: show(value, language) }) : '')),
  ];
}

function stepOf({ type, stepSize, micros }: Price, language: Language): string {
  if (type === 'FLAT' || stepSize <= 1 || micros === 0) {
    return '';
  }
  const amount = type === 'ENERGY' ? exactEnergy(stepSize, language) : duration(stepSize);
  return t.in(language)('step', { amount });
}

/** With more prices of one kind than this, a row shows their range. */
const listedMax = 12;

/**
 * Returns one row for each price and limit, and the notes that apply to all of them. The schedule
 * has the prices that the rows only summarize.
 */
export function priceRows(
  tariff: Tariff, language: Language, hasReservation = true,
): { rows: PriceRow[]; schedule: PriceRow[]; notes: string[] } {
  const text = t.in(language);
  const amount = (micros: number) => unitPrice(micros, tariff.currency, language);
  const prices = pricesOf(tariff, hasReservation);
  const rivalsOf = (price: Price) => prices.filter((each) => each !== price && each.kind === price.kind);
  const rowOf = (price: Price): PriceRow => {
    const name = price.when.reservation ?? price.type;
    const isFallback = !isConditional(price.when) && rivalsOf(price).length > 0;
    return {
      name: t.has(name) ? text(name) : visible(name),
      price: price.micros === 0 ? text('free') : amount(price.micros) + (units[price.type] ?? ''),
      detail: [
        name === 'PARKING_TIME' ? text('parked') : '',
        name === 'RESERVATION' && price.type === 'TIME' ? text('reserved') : '',
        ...conditions(price.when, language),
        isFallback ? text('otherwise') : '',
        stepOf(price, language),
      ].filter((each) => each !== '').join(', '),
    };
  };
  const isScheduled = (price: Price) => rivalsOf(price).length >= listedMax;
  const rangeOf = (price: Price): PriceRow => {
    const all = [price, ...rivalsOf(price)].map((each) => each.micros);
    const ends = [...new Set([Math.min(...all), Math.max(...all)])];
    const range = ends.map(amount).join('–') + (units[price.type] ?? '');
    return { name: rowOf(price).name, price: range, detail: text('varies') };
  };
  const rows = prices
    .filter((price) => !isScheduled(price) || price === prices.find(({ kind }) => kind === price.kind))
    .map((price) => (isScheduled(price) ? rangeOf(price) : rowOf(price)));
  const { ocpi, feePerKwhMicros, feePerSessionMicros } = tariff;
  if (feePerKwhMicros) {
    rows.push({ name: text('providerEnergy'), price: `${amount(feePerKwhMicros)}/kWh`, detail: '' });
  }
  if (feePerSessionMicros) {
    rows.push({ name: text('providerSession'), price: amount(feePerSessionMicros), detail: '' });
  }
  const hasTax = ocpi !== undefined && ocpi.taxIncluded !== 'NOT_APPLICABLE'
    && ocpi.elements.some(({ components }) => components.some((each) => each.vatMicros));
  for (const [name, limit] of [['minimum', ocpi?.minPrice], ['maximum', ocpi?.maxPrice]] as const) {
    if (limit) {
      rows.push({
        name: text(name),
        price: amount(limit.afterTaxesMicros ?? limit.beforeTaxesMicros),
        detail: hasTax && limit.afterTaxesMicros === undefined ? text('beforeTax') : '',
      });
    }
  }
  const canOverlap = prices.some((price) =>
    isConditional(price.when) && rivalsOf(price).some((each) => isConditional(each.when)));
  return {
    rows: rows.length > 0 ? rows : [{ name: text('ENERGY'), price: text('free'), detail: '' }],
    schedule: prices.filter(isScheduled).map(rowOf),
    notes: [
      ...(hasTax ? [text('taxed')] : []),
      ...(prices.some((each) => isLocal(each.when)) ? [text('local')] : []),
      ...(canOverlap ? [text('order')] : []),
    ],
  };
}

export interface EnergyPrice {
  currency: string;
  /** The lowest and highest price of a kWh, taxes included, in millionths of the currency. */
  low: number;
  high: number;
  /** Whether a session without a reservation can cost anything besides its energy. */
  hasFees: boolean;
}

/** A tariff that bills only time or sessions has no price per kWh to compare. */
export const isComparable = (price: EnergyPrice): boolean => price.high > 0 || !price.hasFees;

export function energyPrice(tariff: Tariff): EnergyPrice {
  const prices = pricesOf(tariff, false);
  const perKwh = prices.filter((each) => each.type === 'ENERGY').map((each) => each.micros);
  const minimum = tariff.ocpi?.minPrice;
  const { feePerKwhMicros = 0, feePerSessionMicros = 0 } = tariff;
  return {
    currency: tariff.currency,
    low: feePerKwhMicros + (perKwh.length > 0 ? Math.min(...perKwh) : 0),
    high: feePerKwhMicros + Math.max(0, ...perKwh),
    hasFees: prices.length > perKwh.length || feePerSessionMicros > 0
      || (minimum?.afterTaxesMicros ?? minimum?.beforeTaxesMicros ?? 0) > 0,
  };
}

/** Summarizes the prices of a location's connectors: "R$1.49–R$2.09/kWh + fees". */
export function priceSummary(prices: readonly EnergyPrice[], language: Language): string {
  const text = t.in(language);
  const currencies = [...new Set(prices.map((each) => each.currency))];
  return currencies.map((currency) => {
    const own = prices.filter((each) => each.currency === currency);
    const ends = own.filter(isComparable).flatMap(({ low, high }) => [low, high]).sort((a, b) => a - b);
    const hasFees = own.some((each) => each.hasFees);
    if (ends.every((each) => each === 0)) {
      return text(hasFees ? 'otherFees' : 'free');
    }
    const range = [...new Set([ends[0] ?? 0, ends.at(-1) ?? 0])];
    const price = `${range.map((each) => unitPrice(each, currency, language)).join('–')}/kWh`;
    return hasFees ? text('withFees', { price }) : price;
  }).join(', ');
}
