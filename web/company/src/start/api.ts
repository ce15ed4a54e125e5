// The routes that `tomada start` serves until the company exists.
import { HttpError, request, send } from '../../../shared/http';

export interface Form {
  name: string;
  company: string;
  address: string;
  url: string;
  skipUrlTest: boolean;
  administrator: string;
  network: string;
  currency: string;
  timeZone: string;
  restrictedAudit: boolean;
  /** Null creates a network. */
  invitation: string | null;
  code: string;
  seed: string;
  acceptBreaks: string[];
}

export interface Created {
  signInCode: string;
  invitationCode: string;
  /** The encrypted file, in base64. */
  backup: string;
  passphrase: string;
}

export interface Problem { field: string; reason: string; values: string[] }

const pollMs = 300;

export const readDefaults = (secret: string, signal: AbortSignal) =>
  request<{ address: string | null; url: string | null }>('/setup/form', { body: { secret }, signal });

export const createCompany = (secret: string, form: Form) =>
  request<Created>('/setup/company', { body: { secret, ...form, backup: true } });

/** Returns the field that a failed request rejected, if it names one. */
export function problemOf(cause: unknown): Problem | null {
  const body = cause instanceof HttpError && cause.status === 422 ? cause.body : null;
  return typeof body === 'object' && body !== null && 'field' in body ? body as Problem : null;
}

/** Waits until the node has replaced the set-up. A joining node is ready only after the vote. */
export async function untilStarted(isJoining: boolean): Promise<void> {
  const path = isJoining ? '/livez' : '/readyz';
  while (!await send(path).then(() => true, () => false)) {
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
}
