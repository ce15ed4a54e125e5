// The client of the control API. The compiler checks each path, body and result against its routes.
import { get } from 'svelte/store';
import { HttpError, request, type Fetch } from '../../shared/http';
import { when } from '../../shared/reader';
import type { Facts, SignIn } from './answers';
import {
  prefix, urlOf, type Body, type Result, type Route, type TransactionKind, type Values,
} from './routes';

export class Control {
  constructor(
    private readonly fetch: Fetch = (input, init) => globalThis.fetch(input, init),
    private readonly limit: { timeoutMs?: number } = {},
  ) {}

  /** Returns a client that waits longer, for a route that does much work. */
  within(timeoutMs: number): Control { return new Control(this.fetch, { timeoutMs }); }

  /** Reads a route, such as '/status'. Throws HttpError. */
  get<R extends Route<'get'>>(
    route: R, signal: AbortSignal | undefined, ...[values]: Values<R, 'get'>
  ): Promise<Result<R, 'get'>> {
    return request(urlOf(route, values), { signal, fetch: this.fetch, ...this.limit });
  }

  post<R extends Route<'post'>>(
    route: R, body: Body<R>, ...[values]: Values<R, 'post'>
  ): Promise<Result<R, 'post'>> {
    return request<Result<R, 'post'>>(urlOf(route, values), { body, fetch: this.fetch, ...this.limit })
      .catch(withLocalTimes);
  }

  signOut(): Promise<unknown> {
    return request(`${prefix}/sign-in`, { method: 'DELETE', fetch: this.fetch });
  }

  /** Reads the small records that every page needs. Long lists are loaded by their pages. */
  async facts(signal?: AbortSignal): Promise<Facts> {
    // Without a sign-in, only this request fails.
    const signIn = await this.get('/sign-in', signal) as SignIn;
    const [status, accounts, network, rules, ocpi] =
      await Promise.all([
        this.get('/status', signal),
        this.get('/money', signal).catch(nullBeforeNetwork),
        this.get('/network', signal),
        this.get('/rules', signal).catch(nullBeforeNetwork),
        // A fault of the OCPI bridge must not hide the other pages.
        this.get('/ocpi', signal).catch(() => null),
      ]);
    return { signIn, status, accounts, network, rules, ocpi, atMs: Date.now() };
  }

  /** Signs a transaction in the company's name and waits until it is decided. */
  submit(kind: TransactionKind, body: object): Promise<unknown> {
    return this.post('/transactions', { kind, body } as Body<'/transactions'>);
  }

  /**
   * Votes for exactly these rules. The restricted audit, the auditors, reverse charge and the month
   * end stay unless a vote ends them explicitly.
   */
  voteForRules(
    rules: { restrictedAudit?: boolean; auditors?: unknown; monthEnd?: boolean; reverseCharge?: boolean },
    current: { monthEnd?: boolean },
  ): Promise<unknown> {
    const monthEnd = rules.monthEnd ?? (current.monthEnd ? false : undefined);
    const { restrictedAudit = false, reverseCharge = false } = rules;
    const body = { rules: { ...rules, restrictedAudit, reverseCharge, monthEnd } };
    return this.post(
      '/transactions', { kind: 'SetRules', body } as Body<'/transactions'>,
      { noAuditors: rules.auditors === undefined });
  }
}

/** The node writes times in UTC or in its own zone, because it does not know the user's. */
function withLocalTimes(cause: unknown): never {
  if (cause instanceof HttpError) {
    cause.message = cause.message
      .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (at) => get(when)(at, 'full'))
      .replace(/(\d{4}-\d\d-\d\d) (\d\d:\d\d) \(UTC([+-]\d\d:\d\d)\)/g,
        (_, day: string, time: string, offset: string) => get(when)(`${day}T${time}${offset}`, 'minute'));
  }
  throw cause;
}

function nullBeforeNetwork(cause: unknown): null {
  if (cause instanceof HttpError && cause.status === 503) {
    return null;
  }
  throw cause;
}
