// The priced lines of a CDR, as the driver's receipt and the explorer show them.
import { exactEnergy, exponent, integer, unitPrice, type Language } from './format';
import { t } from './prices.texts';

interface Priced {
  type: string;
  reservation?: string | null;
  priceMicros: number;
  costMicros: number;
}

export interface PricedLine extends Priced {
  /** In Wh or seconds. */
  volume: number;
}

/** A line of the CDR's `price`. */
export interface BilledLine extends Priced {
  /** In Wh or milliseconds. */
  billed: number;
}

export const fromBilled = (line: BilledLine): PricedLine =>
  ({ ...line, volume: line.type === 'ENERGY' ? line.billed : line.billed / 1000 });

function rateOf({ type, volume, priceMicros }: PricedLine, currency: string, language: Language) {
  const price = unitPrice(priceMicros, currency, language);
  const seconds = Math.round(volume);
  const minutes = `${integer(Math.floor(seconds / 60), language)} min`;
  return type === 'ENERGY'
    ? `${exactEnergy(volume, language)} × ${price}/kWh`
    : `${minutes}${seconds % 60 === 0 ? '' : ` ${seconds % 60} s`} × ${price}/h`;
}

/** Returns named amounts that add up to the total. A last row has any difference. */
export function itemize(
  lines: readonly PricedLine[], total: { amount: number; currency: string }, language: Language,
) {
  const { currency } = total;
  const say = t.in(language);
  const rows = lines.map((line) => {
    const key = line.reservation ?? line.type;
    return {
      name: say(t.has(key) ? key : 'other'),
      rate: line.type === 'FLAT' ? '' : rateOf(line, currency, language),
      cost: { amount: Math.round(line.costMicros / 10 ** (6 - exponent(currency))), currency },
    };
  });
  const amount = rows.reduce((left, { cost }) => left - cost.amount, total.amount);
  return amount === 0
    ? rows
    : [...rows, { name: say('adjustment'), rate: '', cost: { amount, currency } }];
}
