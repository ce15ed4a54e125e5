// The HTTP client of all three apps.
import { get } from 'svelte/store';
import { language } from './reader';

export type Fetch = (input: string, init?: RequestInit) => Promise<Response>;

/** A failed request. The status is 0 if the node did not respond. */
export class HttpError extends Error {
  /** @param body The parsed error response, if it was JSON. */
  constructor(readonly status: number, message: string, readonly body: unknown = null) {
    super(message);
  }
}

export interface RequestOptions {
  /** Default: POST with a body, GET without. */
  method?: string;
  /** A Blob is sent as it is, and anything else as JSON. */
  body?: object | undefined;
  accept?: string;
  signal?: AbortSignal | undefined;
  timeoutMs?: number;
  fetch?: Fetch;
}

const readTimeoutMs = 15_000;
/** The response to a transaction arrives only when it is decided. */
const writeTimeoutMs = 120_000;

/** Replaces AbortSignal.any, which Safari lacks before 17.4. */
function withTimeout(signal: AbortSignal | undefined, ms: number): AbortSignal {
  const timeout = AbortSignal.timeout(ms);
  if (signal === undefined) {
    return timeout;
  }
  const either = new AbortController();
  for (const each of [signal, timeout]) {
    if (each.aborted) {
      either.abort(each.reason);
    }
    each.addEventListener('abort', () => either.abort(each.reason), { signal: either.signal });
  }
  return either.signal;
}

/** Returns a string field of a JSON object, or ''. */
export function textOf(body: unknown, name: string): string {
  const value: unknown = typeof body === 'object' && body !== null ? Reflect.get(body, name) : '';
  return typeof value === 'string' ? value : '';
}

/** Returns "?name=value&…" without the empty values, or '' if all are empty. */
export function queryOf(values: object): string {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(values)) {
    if (value !== undefined && value !== null && value !== '') {
      search.set(name, String(value));
    }
  }
  const text = search.toString();
  return text && `?${text}`;
}

/** Returns a successful response. Throws HttpError, or the reason of an aborted `signal`. */
export async function send(url: string, options: RequestOptions = {}): Promise<Response> {
  const { body, signal, fetch = globalThis.fetch } = options;
  const method = options.method ?? (body === undefined ? 'GET' : 'POST');
  const timeoutMs = options.timeoutMs ?? (method === 'GET' ? readTimeoutMs : writeTimeoutMs);
  const response = await orUnreachable(signal, () => fetch(url, {
    method,
    headers: {
      accept: options.accept ?? 'application/json',
      'accept-language': get(language),
      ...(body === undefined ? {} : { 'content-type': 'application/json' }),
    },
    signal: withTimeout(signal, timeoutMs),
    ...(body === undefined ? {} : { body: body instanceof Blob ? body : JSON.stringify(body) }),
  }));
  if (response.ok) {
    return response;
  }
  // A reverse proxy's error is not JSON.
  const problem: unknown = await response.json().catch(() => null);
  const message = textOf(problem, 'detail') || textOf(problem, 'explanation');
  throw new HttpError(response.status, message || `HTTP ${response.status}`, problem);
}

/** Returns the parsed JSON of a response, or null if it is empty. Throws as `send` does. */
export async function request<T>(url: string, options: RequestOptions = {}): Promise<T> {
  const response = await send(url, options);
  const text = await orUnreachable(options.signal, () => response.text());
  return (text === '' ? null : JSON.parse(text)) as T;
}

async function orUnreachable<T>(signal: AbortSignal | undefined, run: () => Promise<T>) {
  try {
    return await run();
  } catch (cause) {
    signal?.throwIfAborted();
    throw new HttpError(0, cause instanceof Error ? cause.message : String(cause));
  }
}

/** Returns the text if it is exactly an HTTP or HTTPS origin. */
export function originOf(text: string | null): string | null {
  try {
    const { origin, protocol } = new URL(text ?? '');
    return origin === text && /^https?:$/.test(protocol) ? origin : null;
  } catch {
    return null;
  }
}
