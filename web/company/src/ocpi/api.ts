// The control API's routes for the connections to the company's OCPI backends.
import { link } from '../../../shared/router';
import type { components } from '../api-types';
import { control } from '../world';

type Schemas = components['schemas'];

export type Ocpi = Schemas['Ocpi'];
export type Connection = Schemas['OcpiConnection'];
export type Handshake = Schemas['OcpiHandshake'];
export type Problem = Schemas['OcpiProblem'];
export type TraceEntry = Schemas['OcpiTrace'];
export type CheckResult = Schemas['OcpiCheck'];

export const refreshMs = 3_000;

/** The node returns this many problems at once. */
const problemsPerPage = 1_000;
/** The page loads at most this many problems. Later ones appear as those are resolved. */
export const problemsMax = 30_000;

export const connectionLink = (name: string, ...rest: string[]): string =>
  link(['ocpi', 'connections', name, ...rest]);

export async function readProblems(connection: string, signal: AbortSignal): Promise<Problem[]> {
  const all: Problem[] = [];
  let page: Problem[];
  do {
    page = await control.get('/ocpi/problems', signal, { connection, after: all.at(-1)?.number ?? 0 });
    all.push(...page);
  } while (page.length === problemsPerPage && all.length < problemsMax);
  return all;
}
