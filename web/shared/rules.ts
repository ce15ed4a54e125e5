// The network's rules in words, for every page.
import { decimalDigits, integer, share, type Language } from './format';

const names: Record<string, [en: string, pt: string]> = {
  edition: ['Edition of the rules', 'Edição das regras'],
  validityMaxMs: ['Longest wait of a transaction', 'Maior espera de uma transação'],
  decisionMaxMs: ['Time to answer a reservation', 'Tempo para responder a uma reserva'],
  horizonMs: ['How far ahead one can reserve', 'Com quanta antecedência se reserva'],
  gridMs: ['Reservations begin and end every', 'Reservas começam e acabam a cada'],
  leadMs: [
    'A plug is kept free before a reservation for',
    'Uma tomada fica livre antes de uma reserva por',
  ],
  sessionGraceMs: [
    'A charge may reach the ledger late by',
    'Uma recarga pode chegar atrasada ao livro por',
  ],
  acceptanceMs: ['Time to answer a bill', 'Tempo para responder a uma conta'],
  creditLimit: ['What a company may owe to all', 'O que uma empresa pode dever a todas'],
  clockFactor: ['Speed of the clock', 'Velocidade do relógio'],
  breakPenaltyPermille: [
    'Penalty for a reservation that is not kept',
    'Multa por uma reserva não cumprida',
  ],
  idleCapPermille: [
    'Most that a car costs that stays too long',
    'Máximo que custa um carro que fica demais',
  ],
  periodMs: ['Length of a settlement period', 'Duração de um período de compensação'],
  keyDelayMs: ['Delay of a new identity key', 'Espera de uma nova chave de identidade'],
  paymentMs: ['Time to pay', 'Tempo para pagar'],
};

/** One that came after this page is called as the ledger spells it. */
export const ruleName = (name: string, language: Language): string =>
  (Object.hasOwn(names, name) ? names[name]?.[language === 'en' ? 0 : 1] : undefined) ?? name;

const units = [['day', 86_400_000], ['hour', 3_600_000], ['minute', 60_000]] as const;

/** "3 days": in the largest unit in which it is whole. */
export function duration(ms: number, language: Language): string {
  const [unit, size] = units.find(([, each]) => ms >= each && ms % each === 0)
    ?? (['second', 1_000] as const);
  return new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay: 'long' })
    .format(ms / size);
}

export function ruleValue(name: string, value: number, language: Language): string {
  const amount = new Intl.NumberFormat(language, { minimumFractionDigits: 2 });
  return name.endsWith('Ms') ? duration(value, language)
    : name.endsWith('Permille') ? share(value, 1_000, language)
    : name === 'creditLimit' ? amount.format(decimalDigits(value, 2) as Intl.StringNumericLiteral)
    : integer(value, language);
}

export type Rules = Readonly<Record<string, number | undefined>>;
export interface Change { name: string; label: string; from: string | null; to: string | null }

/** What differs; the version does by itself. Null: the rule is not there. */
export function changesOf(now: Rules, next: Rules, language: Language): Change[] {
  const say = (name: string, value: number | undefined) =>
    value === undefined ? null : ruleValue(name, value, language);
  return [...new Set([...Object.keys(now), ...Object.keys(next)])]
    .filter((name) => name !== 'version' && now[name] !== next[name])
    .map((name) => ({
      name, label: ruleName(name, language), from: say(name, now[name]), to: say(name, next[name]),
    }));
}
