// Labels and values of the network rules.
import { integer, money, visible, type Language } from './format';

const names: Record<string, [en: string, pt: string]> = {
  version: ['Version of the rules', 'Versão das regras'],
  edition: ['Ledger edition', 'Edição do livro-razão'],
  validityMaxMs: ['Transaction lifetime', 'Validade de uma transação'],
  decisionMaxMs: ['Time to accept a reservation', 'Prazo para aceitar uma reserva'],
  horizonMs: ['Advance reservation limit', 'Antecedência máxima da reserva'],
  gridMs: ['Reservation time step', 'Intervalo das reservas'],
  leadMs: ['Lead time', 'Bloqueio antes da reserva'],
  sessionGraceMs: ['Time to report a reserved session', 'Prazo para informar sessão com reserva'],
  reportMs: ['Time to bill an ad hoc session', 'Prazo para faturar sessão sem reserva'],
  acceptanceMs: ['Time to review a CDR', 'Prazo para conferir um CDR'],
  creditLimit: ['Default credit limit', 'Limite de crédito padrão'],
  clockFactor: ['Clock speed', 'Velocidade do relógio'],
  breakPenaltyPermille: ['Penalty for a reservation not honored', 'Multa por reserva não cumprida'],
  idleCapPermille: ['Overstay fee cap', 'Teto da taxa de permanência'],
  periodMs: ['Settlement period', 'Duração do período de liquidação'],
  periodTimeZone: ['Calendar months in time zone', 'Meses civis no fuso horário'],
  monthEnd: ['Close at the end of each month (UTC)', 'Fechar no fim de cada mês (UTC)'],
  heartbeatMs: ['Longest time between blocks', 'Intervalo máximo entre blocos'],
  archiveThreshold: ['Finished sessions kept in memory', 'Sessões encerradas mantidas na memória'],
  reverseCharge: ['Reverse charge across borders', 'Cobrança reversa de imposto entre países'],
  restrictedAudit: ['Restricted audit', 'Auditoria restrita'],
  auditors: ['Admitted auditors', 'Auditores admitidos'],
  keyDelayMs: ['Key change delay', 'Espera para troca de chave'],
  paymentMs: ['Time to pay', 'Prazo de pagamento'],
};

/** Returns a rule's label. A rule that is newer than this app keeps its name from the ledger. */
export const ruleName = (name: string, language: Language): string =>
  (Object.hasOwn(names, name) ? names[name]?.[language === 'en' ? 0 : 1] : undefined) ?? name;

const units = [['day', 86_400_000], ['hour', 3_600_000], ['minute', 60_000]] as const;

/** Formats a duration in the largest unit that divides it: "3 days". */
export function duration(ms: number, language: Language): string {
  const [unit, size] = units.find(([, each]) => ms >= each && ms % each === 0)
    ?? (['second', 1_000] as const);
  return new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay: 'long' })
    .format(ms / size);
}

export interface Auditor { name: string; key: string }
export type RuleValue = number | string | boolean | readonly Auditor[];

export function ruleValue(name: string, value: RuleValue, language: Language): string {
  if (typeof value === 'object') {
    // Voters must be able to compare the whole key. Its groups let a line break.
    return value.map(({ name, key }) => `${visible(name)} (${key.replace(/.{16}\B/g, '$& ')})`).join(', ');
  }
  if (typeof value === 'string') {
    return visible(value);
  }
  if (typeof value === 'boolean') {
    const [on, off] = language === 'en' ? ['On', 'Off'] : ['Ativada', 'Desativada'];
    return value ? on : off;
  }
  if (name.endsWith('Ms')) {
    return duration(value, language);
  }
  if (name.endsWith('Permille')) {
    return new Intl.NumberFormat(language, { style: 'percent', maximumFractionDigits: 1 })
      .format(value / 1_000);
  }
  if (name !== 'creditLimit') {
    return integer(value, language);
  }
  // The limit is in minor units, and applies to each currency separately.
  const amount = money({ amount: value, currency: 'BRL' }, language);
  return language === 'en'
    ? `${amount} (same figure in other currencies)`
    : `${amount} (mesmo número em outras moedas)`;
}

export type Rules = Readonly<Record<string, RuleValue | undefined>>;
export interface Change { name: string; label: string; from: string | null; to: string | null }

/** Lists the rules that differ, except the version. A rule that is not set is null. */
export function changesOf(now: Rules, next: Rules, language: Language): Change[] {
  const format = (name: string, value: RuleValue | undefined) =>
    value === undefined ? null : ruleValue(name, value, language);
  return [...new Set([...Object.keys(now), ...Object.keys(next)])]
    .filter((name) => name !== 'version' && JSON.stringify(now[name]) !== JSON.stringify(next[name]))
    .map((name) => ({
      name, label: ruleName(name, language),
      from: format(name, now[name]), to: format(name, next[name]),
    }));
}
