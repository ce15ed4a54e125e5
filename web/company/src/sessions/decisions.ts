// Sends one request for each of many sessions.
import { HttpError } from '../../../shared/http';
import type { CpoSession } from './history';

export interface Rejection { session: CpoSession; error: HttpError }

/** Whether any of a cause's sessions has a proposal. Those that are not loaded may have one. */
export function mayBillAll(loaded: readonly CpoSession[], cause: string | null, count: number): boolean {
  const holds = loaded.map(({ hold }) => hold).filter((hold) => hold?.causes[0]?.code === cause);
  return holds.length < count || holds.some((hold) => hold?.proposal);
}

/** A rejected session does not stop the others. Any other failure does. */
export async function forEachSession<T>(
  sessions: readonly CpoSession[], send: (session: CpoSession, index: number) => Promise<T>,
): Promise<{ done: T[]; rejected: Rejection[] }> {
  const done: T[] = [];
  const rejected: Rejection[] = [];
  for (const [index, session] of sessions.entries()) {
    try {
      done.push(await send(session, index));
    } catch (error) {
      if (!(error instanceof HttpError && error.status === 422)) {
        throw error;
      }
      rejected.push({ session, error });
    }
  }
  return { done, rejected };
}
