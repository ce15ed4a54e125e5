// What a charge costs by a simple price list, as every company computes it
// (Tariffs/TariffEngine.cs): integers only, and one rounding at the end.
import { exponent } from '../../shared/format';

export interface Price {
  type: string;
  /** Millionths of the currency per kWh, per hour or per charge. */
  priceMicros: number;
  /** Billed at once, in Wh or seconds. */
  stepSize: number;
}

export interface Line {
  type: string;
  /** Billed Wh, seconds or charges. */
  volume: number;
  priceMicros: number;
}

/** Wh in a kWh, seconds in an hour; a price list with another dimension is not simple. */
const perPrice: Record<string, bigint> = { ENERGY: 1000n, TIME: 3600n, FLAT: 1n };

// The least common multiple of the above, so that no product is rounded.
const unitsPerMicro = 18_000n;

export function canPrice(parts: readonly { type: string }[]): boolean {
  return parts.every(({ type }) => Object.hasOwn(perPrice, type));
}

/** Divides what is not negative; a half goes to the even neighbour. */
export function halfEven(numerator: bigint, denominator: bigint): bigint {
  const quotient = numerator / denominator;
  const twice = (numerator % denominator) * 2n;
  const up = twice > denominator || (twice === denominator && quotient % 2n === 1n);
  return up ? quotient + 1n : quotient;
}

function exactCost(line: Line): bigint {
  return BigInt(line.volume) * BigInt(line.priceMicros) *
    (unitsPerMicro / (perPrice[line.type] ?? 1n));
}

/** The sum of the lines, rounded once to minor units of the currency. */
export function totalOf(lines: readonly Line[], currency: string): number {
  const sum = lines.reduce((all, line) => all + exactCost(line), 0n);
  return Number(halfEven(sum, unitsPerMicro * 10n ** BigInt(6 - exponent(currency))));
}

function volumeOf({ type, stepSize }: Price, lengthMs: number, energyWh: number): number {
  switch (type) {
    case 'ENERGY':
      return Math.ceil(energyWh / stepSize) * stepSize;
    case 'TIME':
      return Math.ceil(lengthMs / (stepSize * 1000)) * stepSize;
    default:
      return 1;
  }
}

/** The lines of a charge: of several prices for one dimension the first counts. */
export function linesOf(prices: readonly Price[], lengthMs: number, energyWh: number): Line[] {
  return Object.keys(perPrice).flatMap((type) => {
    const price = prices.find((each) => each.type === type);
    return price === undefined
      ? []
      : [{ type, priceMicros: price.priceMicros, volume: volumeOf(price, lengthMs, energyWh) }];
  });
}

/** A dispute outranks the CDR's own state, which stays SETTLED once the CDR is netted. */
export function cdrStatus(
  { state, dispute }: { state: string | null; dispute: string | null },
): string {
  if (dispute === 'AWAITS_OWNER' || dispute === 'AWAITS_VOTES') {
    return 'DISPUTED';
  }
  return dispute === 'CREDITED' ? dispute : state ?? '';
}
