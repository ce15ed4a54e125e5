// What the page has one of: the node, what it said last, the address, the ledger's clock.
import { derived, get, writable } from 'svelte/store';
import { ledgerNow, money, visible } from '../../shared/format';
import { HttpError } from '../../shared/http';
import { language, wallMs, when } from '../../shared/reader';
import type { Facts, Money, Role } from './answers';
import { Control } from './control';
import { currencyOf } from './start/currency';

export { chooseLanguage, during, language, wallMs, when } from '../../shared/reader';

export const control = new Control();

/** The newest answers; they stay while the node is away. */
export const facts = writable<Facts | null>(null);

/** How it stands with the node. */
export const link = writable<'reading' | 'live' | 'away' | 'signed-out'>('reading');

const periodMs = 5_000;
let timer: ReturnType<typeof setTimeout> | undefined;

/** Reads everything now, and again from time to time while somebody looks. */
export async function refresh(): Promise<void> {
  clearTimeout(timer);
  try {
    facts.set(await control.facts());
    link.set('live');
  } catch (cause) {
    if (cause instanceof HttpError && cause.status === 401) {
      facts.set(null);
      link.set('signed-out');
      return;
    }
    link.set('away');
  }
  clearTimeout(timer);
  timer = setTimeout(() => {
    if (document.visibilityState === 'visible') {
      void refresh();
    }
  }, periodMs);
}

export async function signOut(): Promise<void> {
  await control.signOut().catch(() => {});
  await refresh();
}

/** Whether the sign-in has a role. A link with `operate` may also vote. */
export const may = derived(facts, ($facts) => (role: Role) => {
  const { roles = [] as Role[], account = null } = $facts?.signIn ?? {};
  return roles.includes(role) || (role === 'govern' && account === null && roles.includes('operate'));
});

/** Returns a company's name, or its id if the name is unknown. */
export const named = derived(
  facts, ($facts) => (id: string) => visible($facts?.network.names[id] ?? id),
);

export const cash = derived(
  language, ($language) => (value: Money, signed = false) => money(value, $language, signed),
);

/** A time with its year, for lists that can reach far back. */
export const dated = derived(when, ($when) => (at: string) => `${$when(at, 'day')}, ${$when(at, 'hour')}`);

/** Ledger time in ms: deadlines are said against it. */
export const ledgerMs = derived([facts, wallMs], ([$facts, $wallMs]) =>
  $facts === null
    ? $wallMs
    : ledgerNow(
        { now: $facts.status.ledgerNow, factor: $facts.status.clockFactor },
        $facts.atMs,
        Math.max($wallMs, $facts.atMs),
      ),
);

/** The currency of the company's country, with which a new price starts. */
export const homeCurrency = (): string => currencyOf(get(facts)?.network.self ?? '') || 'BRL';
