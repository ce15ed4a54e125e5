// The form of a trip. Nothing here does any IO.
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
}

export const emptyDraft = (): Draft => ({
  from: null, to: null, vias: [], arrivalSocPermille: 100, reserveSocPermille: 100,
  waitMinutes: 120, objective: 'FASTEST', leave: 0, date: '',
});
