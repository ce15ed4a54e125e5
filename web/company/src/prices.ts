// A price list as a form. What a driver pays by it, the node computes.
import { decimalDigits, type Language } from '../../shared/format';
import type { PriceList, Published, Restrictions } from './answers';

export interface Field {
  element: number;
  component: number;
  type: string;
  priceMicros: number;
  restrictions: Restrictions | null;
}

type Listed = Extract<Published, { kind: 'PutTariff' | 'PutOcpiTariff' }>;
export type { Listed };

export const fieldsOf = (list: PriceList): Field[] =>
  list.tariff.elements.flatMap((each, element) =>
    each.components.map(({ type, priceMicros }, component) => ({
      element, component, type, priceMicros,
      restrictions: 'restrictions' in each ? each.restrictions ?? null : null,
    })));

/** As people type it: "2,09" in Portuguese, with two decimals or as many as it has. */
export function typed(micros: number, language: Language): string {
  const digits = decimalDigits(micros, 6).replace(/0{1,4}$/, '');
  return language === 'en' ? digits : digits.replace('.', ',');
}

/** Millionths of what was typed, with a point or a comma; null when it is no price. */
export function readPrice(text: string): number | null {
  const match = /^(\d{1,9})(?:[.,](\d{1,6}))?$/.exec(text.trim());
  return match === null
    ? null
    : Number(match[1]) * 1_000_000 + Number((match[2] ?? '').padEnd(6, '0'));
}

/** The list with other prices, in the order of its fields; all else stays as it was. */
export function withPrices(list: Listed, micros: readonly number[]): Listed {
  let next = 0;
  const elements = list.body.tariff.elements.map((element) => ({
    ...element,
    components: element.components.map((each) => (
      { ...each, priceMicros: micros[next++] ?? each.priceMicros })),
  }));
  // The kind and the shape of the body are unchanged, which the compiler cannot follow.
  return { ...list, body: { ...list.body, tariff: { ...list.body.tariff, elements } } } as Listed;
}
