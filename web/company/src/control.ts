// The client of the control API.
import { HttpError, request, textOf, type Fetch } from '../../shared/http';
import type {
  Accounts, CdrPage, Facts, Network, RulesAnswer, Running, SignIn,
  Statement, Status,
} from './answers';
import type { Access, AuditPage, PasskeyChallenge, SignInMethods } from './answers';

export class Control {
  constructor(private readonly fetch: Fetch = (input, init) => globalThis.fetch(input, init)) {}

  /** Reads a route, such as '/status'. Throws HttpError. */
  get<T>(path: string, signal?: AbortSignal): Promise<T> {
    return request(`/control/v1${path}`, { signal, fetch: this.fetch });
  }

  post<T = unknown>(path: string, body: object): Promise<T> {
    return this.send('POST', path, body);
  }

  send<T = unknown>(method: string, path: string, body?: object): Promise<T> {
    return request(`/control/v1${path}`, { method, body, fetch: this.fetch });
  }

  /** Spends a link's code: from then on the browser shows a cookie. */
  signIn(code: string): Promise<unknown> { return this.send('POST', '/sign-in', { code }); }

  signOut(): Promise<unknown> { return this.send('DELETE', '/sign-in'); }

  signInMethods(): Promise<SignInMethods> { return this.get('/sign-in/methods'); }

  startPasskey(invitation: string | null): Promise<PasskeyChallenge> {
    return this.send('POST', '/sign-in/passkey/start', { invitation });
  }

  finishPasskey(ticket: string, credential: object): Promise<unknown> {
    return this.send('POST', '/sign-in/passkey', { ticket, credential });
  }

  /** Returns the provider's URL to open. */
  async startOidc(invitation: string | null): Promise<string> {
    return textOf(await this.send('POST', '/sign-in/oidc/start', { invitation }), 'text');
  }

  finishOidc(code: string, state: string): Promise<unknown> {
    return this.send('POST', '/sign-in/oidc', { code, state });
  }

  async access(): Promise<Access> {
    const [accounts, signIns, tokens, audit] = await Promise.all([
      this.get<Access['accounts']>('/staff'),
      this.get<Access['signIns']>('/staff/sign-ins'),
      this.get<Access['tokens']>('/tokens'),
      this.get<AuditPage>('/audit-log'),
    ]);
    return { accounts, signIns, tokens, audit };
  }

  auditLog(before: number): Promise<AuditPage> { return this.get(`/audit-log?before=${before}`); }

  /** Returns the invitation's link. Without roles, an existing account keeps its own. */
  async invite(name: string, roles: string[], reset: boolean): Promise<string> {
    return textOf(await this.send('POST', '/staff/invitations', { name, roles, reset }), 'address');
  }

  setRoles(name: string, roles: string[]): Promise<unknown> {
    return this.send('POST', '/staff/roles', { name, roles });
  }

  removeAccount(name: string): Promise<unknown> {
    return this.send('POST', '/staff/removed', { name });
  }

  endSignIn(id: string): Promise<unknown> {
    return this.send('POST', '/staff/sign-ins/revoked', { name: id });
  }

  async createToken(name: string, roles: string[]): Promise<string> {
    return textOf(await this.send('POST', '/tokens', { name, roles }), 'secret');
  }

  revokeToken(name: string): Promise<unknown> {
    return this.send('POST', '/tokens/revoked', { name });
  }

  /** Reads the small records that every page needs. Long lists are loaded by their pages. */
  async facts(): Promise<Facts> {
    // Without a sign-in, only this request fails.
    const signIn = await this.get<SignIn>('/sign-in');
    const [status, accounts, network, rules, running] =
      await Promise.all([
        this.get<Status>('/status'),
        this.formed<Accounts>('/money'),
        this.get<Network>('/network'),
        this.formed<RulesAnswer>('/rules'),
        this.formed<Running[]>('/sessions'),
      ]);
    return { signIn, status, accounts, network, rules, running, atMs: Date.now() };
  }

  /** A page of charges, the newest first. */
  bills(before: number | null): Promise<CdrPage> {
    return this.get(before === null ? '/cdrs' : `/cdrs?before=${before}`);
  }

  /** A page of what the company owes and is owed of a period, the newest first. */
  statement(period: number, before?: number): Promise<Statement> {
    return this.get(`/statements/${period}${before === undefined ? '' : `?before=${before}`}`);
  }

  /** Signs a transaction in the company's name and waits until it is decided. */
  submit(kind: string, body: object): Promise<unknown> {
    return this.send('POST', '/transactions', { kind, body });
  }

  /** What `tomada network` does. */
  order(verb: string, body: object): Promise<unknown> {
    return this.send('POST', `/network/${verb}`, body);
  }

  async invitation(): Promise<string> {
    return textOf(await this.get('/network/invitation'), 'text');
  }

  /** Null while there is no network. */
  private async formed<T>(path: string): Promise<T | null> {
    try {
      return await this.get<T>(path);
    } catch (cause) {
      if (cause instanceof HttpError && cause.status === 503) {
        return null;
      }
      throw cause;
    }
  }
}
