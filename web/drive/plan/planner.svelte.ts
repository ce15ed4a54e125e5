// The trip being planned. The form survives a reload; the plans do not, because they age quickly.
import type { NoPlan, Snapped } from '../../shared/map/noPlan';
import type { Place } from '../../shared/map/places';
import type { Journey, Objective, Plan, PlanRequest, Reply } from '../contract';
import { driver } from '../driver.svelte';
import { recall, remember } from '../memory';
import type { Places } from '../trips/model';
import { distinct } from './itinerary';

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

export interface Results {
  journey: Journey;
  places: Places;
  plans: Plan[];
  snapped: Snapped[];
}

const minuteMs = 60_000;
const emptyDraft = (): Draft => ({
  from: null, to: null, vias: [], arrivalSocPermille: 100, reserveSocPermille: 100,
  waitMinutes: 120, objective: 'FASTEST', leave: 0, date: '',
});

class Planner {
  draft = $state(recall('draft') ?? emptyDraft());
  results = $state.raw<Results | null>(null);
  chosen = $state(0);
  isSearching = $state(false);
  failure = $state.raw<(Reply & { noPlan?: NoPlan }) | null>(null);

  constructor() {
    driver.on('signOut', () => {
      [this.draft, this.isSearching] = [emptyDraft(), false];
      this.show(null);
    });
  }

  show(results: Results | null): void {
    [this.results, this.chosen, this.failure] = [results, 0, null];
  }

  async search(): Promise<void> {
    const draft = $state.snapshot(this.draft);
    const { from, to, leave } = draft;
    this.show(null);
    if (!from || !to || !driver.vehicle) {
      return;
    }
    remember('draft', draft);
    const vias = draft.vias
      .flatMap(({ place, stayMinutes }) => place ? { place, stayMinutes } : []);
    const leaveMs = leave === 'date'
      ? Date.parse(draft.date)
      : driver.now(Date.now()) + leave * 60 * minuteMs;
    const request: PlanRequest = {
      from: from.id,
      to: to.id,
      via: vias.map((each) => ({ place: each.place.id, stayMs: each.stayMinutes * minuteMs })),
      startSocPermille: driver.socPermille,
      arrivalSocPermille: draft.arrivalSocPermille,
      reserveSocPermille: draft.reserveSocPermille,
      waitMaxMs: draft.waitMinutes * minuteMs,
      vehicle: driver.vehicle,
      objective: draft.objective,
      ...(leave !== 0 && !Number.isNaN(leaveMs) && { departure: new Date(leaveMs).toISOString() }),
    };
    this.isSearching = true;
    const reply = await driver.ask('plan', request);
    this.isSearching = false;
    if (!reply.ok || !reply.body) {
      this.failure = reply;
      return;
    }
    this.show({
      journey: { plan: request },
      places: { from, to, vias: vias.map((each) => each.place) },
      plans: distinct(reply.body.plans),
      snapped: (reply.body.snapped ?? []) as Snapped[],
    });
  }
}

export const planner = new Planner();
