// Reads and groups what the node reports about OCPI connections.
import type { PutEvse } from '../answers';
import type { Connection, Problem, TraceEntry } from './api';

/** A connection's settings by name, as `tomada ocpi set` takes them. */
export type Settings = Record<string, string>;

export const settingsOf = ({ settings }: Connection): Settings =>
  Object.fromEntries(settings.map(({ name, value }) => [name, value]));

/** Lists the settings that differ, so that saving does not undo somebody else's change. */
export const changesOf = (before: Settings, after: Settings): Connection['settings'] =>
  Object.entries(after).filter(([name, value]) => before[name] !== value)
    .map(([name, value]) => ({ name, value }));

/** Splits a typed list at commas and spaces. */
export const listOf = (text: string): string[] => text.split(/[\s,]+/).filter(Boolean);

/** Returns a typed list only if it differs, so that a form does not undo a colleague's change. */
export const changedList = (before: string[], text: string): string[] | undefined =>
  (listOf(text).join() === before.join() ? undefined : listOf(text));

export const isCpo = ({ roles }: Connection): boolean =>
  roles.some((role) => role.startsWith('CPO '));

/** OCPI counts only HTTP 2xx with a status 1xxx as success. */
export const hasFailed = ({ httpStatus, ocpiStatus }: TraceEntry): boolean =>
  Math.floor(httpStatus / 100) !== 2 || Math.floor(ocpiStatus / 1000) !== 1;

/** Returns NAME for a station or driver with the ID `ocpi:NAME` or `ocpi:NAME/PARTY`, or else null. */
export const connectionIn = (id: string | null): string | null =>
  /^ocpi:([^/]+)/.exec(id ?? '')?.[1] ?? null;

/** Returns the eMSP outside the network that a driver's ID stands for, or null. */
export const partyIn = (id: string | null): string | null =>
  /^ocpi:[^/]+\/(.+)$/.exec(id ?? '')?.[1] ?? null;

/** Whether a driver's ID stands for the guests of a payment provider. */
export const isGuest = (id: string | null, connections: readonly Connection[] = []): boolean =>
  connections.some((each) => each.paymentProvider && each.name === connectionIn(id));

/** As in `GuestLinks.IsValid`: HTTPS, printable ASCII, and the charge point after the host. */
export function isGuestUrl(template: string): boolean {
  const url = template.replace(/\{(evse_uid|evse_id|location_id)\}/g, 'a');
  return /^https:\/\/[^/?#@{]+[/?#].*\{evse_u?id\}/.test(template)
    && /^[!-~]+$/.test(url)
    && !/[{}\\]/.test(url);
}

/** Whether an EVSE has no station key. The ledger writes a missing key as zeros. */
export const isAtBackend = ({ stationKey }: PutEvse): boolean => /^0+$/.test(stationKey);

export interface ProblemGroup {
  id: string;
  connection: string;
  kind: string;
  /** For price differences, the backend's ID of the tariff; null if the CDRs name none. */
  tariff: string | null;
  aboutMoney: boolean;
  problems: Problem[];
}

/** Groups problems by connection and kind, and price differences by tariff. Money comes first. */
export function groupProblems(problems: readonly Problem[]): ProblemGroup[] {
  const groups = new Map<string, ProblemGroup>();
  for (const problem of problems) {
    const { connection, kind, aboutMoney } = problem;
    const tariff =
      kind === 'cdr-difference' ? /^tariff (.+)$/.exec(problem.group)?.[1] ?? null : null;
    const id = JSON.stringify([connection, kind, tariff, aboutMoney]);
    const group = groups.get(id) ?? { id, connection, kind, tariff, aboutMoney, problems: [] };
    group.problems.push(problem);
    groups.set(id, group);
  }
  return [...groups.values()].sort((a, b) => Number(b.aboutMoney) - Number(a.aboutMoney));
}
