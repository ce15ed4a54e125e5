// Whether a bill is right, computed anew from what was charged, the pinned price list and the cap.
import type { Cdr, Leg, readPinnedTariff } from './api';
import { canPrice, halfEven, linesOf, totalOf, type Line, type Price } from './bill';

/** `part`: what is there fits, and something that counts too is not there or not simple. */
export type Verdict = 'same' | 'wrong' | 'part';

export interface BillCheck {
  verdict: Verdict;
  lines: readonly Line[];
  /** Of the lines, before the cap. */
  sum: number;
  /** The most that the stop may cost; null when it is not known. */
  cap: number | null;
  /** What it should be; null where this page cannot say it. */
  owed: number | null;
}

type Known = Pick<Cdr, 'lines' | 'period' | 'energyWh' | 'total' | 'price'>;

export const tableOf = ({ price }: Pick<Cdr, 'price'>) =>
  (price ? 'ocpi-tariff-content' : 'tariff-content');

/** Returns a tariff's prices, unless a condition, a limit or an added tax changes a session's. */
export function unconditionalPrices(tariff: ReturnType<typeof readPinnedTariff>): Price[] | null {
  const elements = (tariff?.elements ?? [])
    .filter((each) => each.restrictions?.reservation !== 'RESERVATION_EXPIRES');
  const prices = elements.flatMap((each) => each.components);
  const isPlain = tariff && !tariff.minPrice && !tariff.maxPrice && canPrice(prices)
    && elements.every((each) => !each.restrictions)
    && (tariff.taxIncluded !== 'NO' || prices.every((each) => !each.vatMicros));
  return isPlain ? prices.map(({ vatMicros, ...price }) => price) : null;
}

/** An OCPI tariff bills time only while energy flows, so the CDR's period does not give it. */
export const chargingMsOf = ({ lines }: { lines: readonly { type: string; volume: number }[] }) =>
  lines.find(({ type }) => type === 'TIME')?.volume ?? 0;

const same = (a: readonly Line[], b: readonly Line[]) =>
  a.length === b.length &&
  a.every((line, i) =>
    line.type === b[i]?.type && line.volume === b[i].volume &&
    line.priceMicros === b[i].priceMicros);

/**
 * What is owed: the cap bounds what the window cost, and a share of it what the time after it cost
 * (Charging/CdrRules.cs). null where something that counts is not known.
 */
function owedOf(
  cdr: Known, prices: readonly Price[] | null, leg: Pick<Leg, 'window' | 'priceCap'> | null,
  idlePermille: number | null | undefined, sum: number,
): number | null {
  const cap = leg?.priceCap?.amount;
  if (leg === null || cap === undefined) {
    return null;
  }
  const end = Date.parse(leg.window.until);
  if (Date.parse(cdr.period.until) <= end || idlePermille === null) {
    return Math.min(sum, cap);
  }
  if (prices === null || idlePermille === undefined || (cdr.price && chargingMsOf(cdr.price))) {
    return null;
  }
  const inWindow = linesOf(prices, end - Date.parse(cdr.period.from), cdr.energyWh);
  const within = Math.min(totalOf(inWindow, cdr.total.currency), sum);
  const idleMost = Number(halfEven(BigInt(cap) * BigInt(idlePermille), 1000n));
  return Math.min(within, cap) + Math.min(sum - within, idleMost);
}

/**
 * `idlePermille` is the rules' share of the cap for a car that stayed after its window: null for
 * none, undefined when it is not known. The answer is null when the price list is not simple.
 */
export function checkBill(
  cdr: Known, prices: readonly Price[] | null, leg: Pick<Leg, 'window' | 'priceCap'> | null,
  idlePermille: number | null | undefined,
): BillCheck | null {
  if ((cdr.price && !prices) || !canPrice(cdr.lines) || !canPrice(prices ?? [])) {
    return null;
  }
  const lengthMs = cdr.price
    ? chargingMsOf(cdr.price)
    : Date.parse(cdr.period.until) - Date.parse(cdr.period.from);
  const lines = prices === null ? cdr.lines : linesOf(prices, lengthMs, cdr.energyWh);
  const sum = totalOf(lines, cdr.total.currency);
  const most = owedOf(cdr, prices, leg, idlePermille, sum);
  // A backend can ask for less than its tariff gives, and a reverse charge leaves out the tax.
  const owed = cdr.price && cdr.total.amount < (most ?? 0) ? null : most;
  const wrong = (!cdr.price && !same(lines, cdr.lines)) ||
    (owed === null ? cdr.total.amount > sum : cdr.total.amount !== owed);
  return {
    lines, sum, owed, cap: leg?.priceCap?.amount ?? null,
    verdict: wrong ? 'wrong' : owed === null || prices === null ? 'part' : 'same',
  };
}
