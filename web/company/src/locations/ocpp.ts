import { get } from 'svelte/store';
import { control } from '../world';
import { t } from './charger.texts';

/** Sends a request to an OCPP charging station. Throws if the station does not accept it. */
export async function order(path: string, body: { charger: string } & Record<string, unknown>) {
  const { accepted, result } =
    await control.post<{ accepted: boolean; result: string }>(`/ocpp/${path}`, body);
  if (!accepted) {
    throw new Error(get(t)('rejected', { result }));
  }
}
