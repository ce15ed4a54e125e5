import type { Tone } from '../../../shared/ui/types';
import { keepSecret } from '../parts/secrets';
import { deviceIdOf, type Schemas } from '../setup/api';
import { control } from '../world';

export type Driver = Schemas['Driver'];

export type Plan = Schemas['RetailPlan'];

export const readPlans = async (signal: AbortSignal): Promise<Plan[]> =>
  (await control.get('/plans', signal)).plans;

export const findDrivers = (search: { text?: string; id?: string; ids?: string[] }) =>
  control.post('/drivers/search', search);

export async function createLink(id: string, name: string, sameDriver = false): Promise<string> {
  const { text } = await control.post('/drivers/links', { id, sameDriver });
  keepSecret('link', name, text);
  return text;
}

export const accessOf = ({ access }: Driver) => access as 'SIGNED_IN' | 'INVITED' | 'NONE';

export const accessTones: Record<ReturnType<typeof accessOf>, Tone> =
  { SIGNED_IN: 'good', INVITED: 'wait', NONE: 'calm' };

/** A card's ID as `CardId.Normalize` accepts it, for an input's `pattern`. */
export const cardPattern = String.raw`[\s:\-]*([!-,.-9;-~][\s:\-]*){1,36}`;

/** Lists the charging stations that use the MQTT API. */
export async function readMqttStations(signal: AbortSignal) {
  const [all, chargers] = await Promise.all([
    control.get('/devices', signal),
    control.get('/ocpp/chargers', signal),
  ]);
  // The gateway manages the credentials of OCPP stations.
  const managed = new Set(chargers.map((each) => deviceIdOf(each.charger)));
  return all.filter((each) => each.kind === 'station' && !managed.has(each.id));
}
