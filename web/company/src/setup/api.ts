// The types and helpers that the forms for locations, tariffs, chargers and drivers share.
import { fold } from '../../../shared/table';
import type { components } from '../api-types';

export type Schemas = components['schemas'];

/** The longest name in an ID, as `IdRules.NameMax`. */
const nameMax = 40;

/** Converts text to the name in an ID: "Posto São João" is "posto-sao-joao". */
export const slug = (text: string, length = nameMax): string =>
  fold(text).replace(/[^a-z0-9]+/g, '-').replace(/^-/, '').slice(0, length).replace(/-$/, '');

/** Returns an ID without its company. */
export const nameOf = (id: string): string => id.slice(id.indexOf('/') + 1);

/** Returns the MQTT device ID of an OCPP identity, as `GatewayFile.DeviceIdOf` does. */
export const deviceIdOf = (identity: string): string =>
  identity.toLowerCase().replace(/[^a-z0-9]/g, '-').replace(/^-+|-+$/g, '').slice(-nameMax)
    .replace(/^-+/, '');
