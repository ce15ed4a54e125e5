// The client of the control API.
import { HttpError, request, type Fetch } from '../../shared/http';
import type { Accounts, Facts, Network, RulesAnswer, SignIn, Status } from './answers';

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

  signOut(): Promise<unknown> { return this.send('DELETE', '/sign-in'); }

  /** Reads the small records that every page needs. Long lists are loaded by their pages. */
  async facts(): Promise<Facts> {
    // Without a sign-in, only this request fails.
    const signIn = await this.get<SignIn>('/sign-in');
    const [status, accounts, network, rules, ocpi] =
      await Promise.all([
        this.get<Status>('/status'),
        this.formed<Accounts>('/money'),
        this.get<Network>('/network'),
        this.formed<RulesAnswer>('/rules'),
        // A fault of the OCPI bridge must not hide the other pages.
        this.get<Facts['ocpi']>('/ocpi').catch(() => null),
      ]);
    return { signIn, status, accounts, network, rules, ocpi, atMs: Date.now() };
  }

  /** Signs a transaction in the company's name and waits until it is decided. */
  submit(kind: string, body: object): Promise<unknown> {
    return this.send('POST', '/transactions', { kind, body });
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
