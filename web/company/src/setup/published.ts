import type { PutEvse, PutLocation } from '../answers';
import { control } from '../world';

export const readTariffs = (signal?: AbortSignal) =>
  control.get('/tariffs', signal);

/** Returns the IDs of the company's tariffs, except those that a backend can withdraw. */
export const readTariffIds = async (signal?: AbortSignal): Promise<string[]> =>
  (await readTariffs(signal)).tariffs.flatMap(({ published, backend }) =>
    !backend && (published.kind === 'PutTariff' || published.kind === 'PutOcpiTariff')
      ? [published.body.id] : []);

/** Returns the withdrawn EVSEs that the ledger still keeps. */
export const readWithdrawn = async (signal?: AbortSignal): Promise<PutEvse[]> =>
  (await control.get('/published', signal, { kind: 'withdrawn' }))
    .flatMap((each) => (each.kind === 'PutEvse' ? [each.body] : []));

/** Returns one location with its EVSEs, or without an ID all of them. */
export async function readLocations(
  id: string | null, signal?: AbortSignal,
): Promise<{ locations: PutLocation[]; evses: PutEvse[] }> {
  const all = await control.get('/published', signal, { location: id ?? undefined });
  const isWanted = ({ location }: { location: string }) => id === null || location === id;
  return {
    locations: all.flatMap((each) => (each.kind === 'PutLocation' ? [each.body] : []))
      .filter(isWanted),
    evses: all.flatMap((each) => (each.kind === 'PutEvse' ? [each.body] : [])).filter(isWanted),
  };
}
