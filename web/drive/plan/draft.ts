// The form of a trip, and what it assumes. Nothing here does any IO.
import type { Place } from '../../shared/map/places';
import type { Objective } from '../contract';

export interface Draft {
  from: Place | null;
  to: Place | null;
  vias: { place: Place | null; stayMinutes: number }[];
  arrivalSocPermille: number;
  reserveSocPermille: number;
  waitMinutes: number;
  objective: Objective;
  /** Hours from now, or `date` for the local time in `date`. */
  leave: number | 'date';
  date: string;
  /** Null until the driver enters one. */
  temperatureC: number | null;
  payloadKg: number;
  speedMaxKmh: number;
}

/** Completes a stored draft, which may be of an earlier version. The weather is not kept. */
export const draftOf = (stored: Partial<Draft> | null = null): Draft => ({
  from: null, to: null, vias: [], arrivalSocPermille: 100, reserveSocPermille: 100,
  waitMinutes: 120, objective: 'FASTEST', leave: 0, date: '', payloadKg: 150, speedMaxKmh: 130,
  ...stored,
  temperatureC: null,
});

export function leaveMsOf({ leave, date }: Draft, nowMs: number): number {
  const leaveMs = leave === 'date' ? Date.parse(date) : nowMs + leave * 3_600_000;
  return Number.isNaN(leaveMs) ? nowMs : leaveMs;
}

/** A rough climate: the yearly mean and the seasons' swing by degree of latitude. */
const Climate = {
  tropicsC: 27,
  tropicsDegrees: 18,
  coolerPerDegree: 0.5,
  swingPerDegree: 0.18,
  /** How far a cold night or a hot afternoon is from the month's mean. */
  weatherC: 7,
} as const;

/** Cooling uses more energy than any cold above this temperature does. */
const mildC = 15;
const stepC = 5;
const coldestC = -25;

/** Returns a temperature that errs toward more energy: a cold night, or a hot day where it is warm. */
export function cautiousC(latitudes: readonly number[], atMs: number): number {
  // 1 in July, and -1 in January.
  const season = -Math.cos(new Date(atMs).getUTCMonth() * Math.PI / 6);
  const means = (latitudes.length > 0 ? latitudes : [0]).map((latitude) => Climate.tropicsC
    - Climate.coolerPerDegree * Math.max(0, Math.abs(latitude) - Climate.tropicsDegrees)
    + Climate.swingPerDegree * latitude * season);
  const lowC = Math.min(...means) - Climate.weatherC;
  return lowC < mildC
    ? Math.max(coldestC, Math.floor(lowC / stepC) * stepC)
    : Math.round((Math.max(...means) + Climate.weatherC) / stepC) * stepC;
}

/** Returns the driver's temperature, or else a cautious one for the places and the departure. */
export function temperatureOf(draft: Draft, nowMs: number): number {
  const latitudes = [draft.from, ...draft.vias.map((each) => each.place), draft.to]
    .flatMap((each) => each?.at.latitude ?? []);
  return draft.temperatureC ?? cautiousC(latitudes, leaveMsOf(draft, nowMs));
}
