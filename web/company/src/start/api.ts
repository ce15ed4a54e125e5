// The routes that `tomada start` serves until the company exists.
import { visible } from '../../../shared/format';
import { HttpError, request, send } from '../../../shared/http';
import type { KeyOf } from '../../../shared/texts';
import { t } from './start.texts';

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
  backupDirectory: string;
}

export interface Created {
  signInCode: string;
  invitationCode: string;
  backupDirectory: string;
  passphrase: string;
}

export interface RestoreForm {
  backupDirectory: string;
  passphrase: string;
  use: string | null;
  review: boolean;
  /** The time of the plan to perform. Null only asks for the plan. */
  until: string | null;
}

/** What a restore does, or the copies among which the owner must choose first. */
export interface Plan {
  name: string | null;
  until: string | null;
  suspends: boolean;
  asksAge: boolean;
  unused: string[] | null;
  choices: { source: string; until: string | null }[] | null;
}

export interface Problem { field: string; reason: string; values: string[] }

const pollMs = 300;
/** The server reads every backup in the directory. */
const restoreTimeoutMs = 3_600_000;

export const readDefaults = (secret: string, signal: AbortSignal) =>
  request<{ address: string | null; url: string | null; backupDirectory: string }>(
    '/setup/form', { body: { secret }, signal });

export const createCompany = (secret: string, form: Form) =>
  request<Created>('/setup/company', { body: { secret, ...form, backup: true } });

export const restoreCompany = (secret: string, form: RestoreForm) =>
  request<{ restore: Plan; signInCode: string | null }>(
    '/setup/restore', { body: { secret, ...form }, timeoutMs: restoreTimeoutMs });

export function problemText(
  { field, reason, values }: Problem, text: (key: KeyOf<typeof t>, values: { values: string }) => string,
): string {
  const key = `problem.${field}.${reason}`;
  return t.has(key) ? text(key, { values: visible(values.join(', ')) }) : key;
}

/** Returns the field that a failed request rejected, if it names one. */
export function problemOf(cause: unknown): Problem | null {
  const body = cause instanceof HttpError && cause.status === 422 ? cause.body : null;
  return typeof body === 'object' && body !== null && 'field' in body ? body as Problem : null;
}

/** Waits until the node has replaced the set-up. A node is ready only when it has a quorum. */
export async function untilStarted(path: '/livez' | '/readyz'): Promise<void> {
  while (!await send(path).then(() => true, () => false)) {
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
}
