/**
 * Whether a request started a session at once. The ledger records it as a trip with one leg, whose
 * window has already begun.
 */
export const isAdHoc = (legs: readonly { window: { from: string } }[], requestedAt: string): boolean =>
  legs.length === 1 && Date.parse(legs[0]?.window.from ?? '') <= Date.parse(requestedAt);

/** Returns the trip that a request replaces. A stop that replaces another is never ad hoc. */
export const replacedTrip = (request: { body: unknown } | null): string | undefined =>
  (request?.body as { replaces?: string } | null | undefined)?.replaces;
