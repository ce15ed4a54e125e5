// The control API's routes for locations and charge points (EVSEs).
import type { components } from '../api-types';
import { control } from '../world';

type Schemas = components['schemas'];

export type EvseList = Schemas['EvseList'];
export type Evse = Schemas['EvseSummary'];
export type Location = Schemas['LocationSummary'];
export type EvseDetail = Schemas['EvseDetail'];
export type StatusChange = Schemas['EvseStatusChange'];
export type LogEntry = Schemas['EvseLogEntry'];
export type Reservation = Schemas['EvseReservation'];
export type Overview = Schemas['Overview'];
export type Charger = Schemas['Charger'];
export type ChargerSetting = Schemas['ChargerSetting'];
export type Mode = 'RESERVABLE' | 'NO_RESERVATIONS' | 'OUT_OF_SERVICE';

/** Selects one location or one charge point. */
export type Scope = { location: string } | { evse: string };

/** How often a page with live status is refreshed. */
export const refreshMs = 5_000;

const named = (evse: string) => ({ name: evse.slice(evse.indexOf('/') + 1) });

export const readList = (signal: AbortSignal, location?: string): Promise<EvseList> =>
  control.get('/evses', signal, { location });

/** The locations and charge points on one page of the lists. They take about 700 KB. */
const pageMax = 2_000;

export const readPage = (
  signal: AbortSignal, { text, status, after }: Record<'text' | 'status' | 'after', string>,
): Promise<EvseList> => control.get('/evses', signal, {
  limit: pageMax, ...text && { text }, ...status && { status }, ...after && { after },
});

export const readEvse = (evse: string, signal: AbortSignal): Promise<EvseDetail> =>
  control.get('/evses/{name}', signal, named(evse));

export const readLog = (evse: string, signal: AbortSignal): Promise<LogEntry[]> =>
  control.get('/evses/{name}/log', signal, named(evse));

export const readReservations = (scope: Partial<Scope>, signal: AbortSignal): Promise<Reservation[]> =>
  control.get('/reservations', signal, scope);

/** @param reservations Those that the user has seen and accepts to lose. */
export const setMode = (evse: string, mode: Mode, reservations: string[] = []): Promise<unknown> =>
  control.post('/evses/{name}/mode', { mode, reservations }, named(evse));
