import { get } from 'svelte/store';
import type { Result } from '../routes';
import { t } from './charger.texts';

/** Waits for a request to an OCPP charging station. Throws if the station does not accept it. */
export async function order(sent: Promise<Result<'/ocpp/reset', 'post'>>) {
  const { accepted, result } = await sent;
  if (!accepted) {
    throw new Error(get(t)('rejected', { result }));
  }
}
