// The trip being planned. The form survives a reload; the plans do not, because they age quickly.
import type { NoPlan, Snapped } from '../../shared/map/noPlan';
import { go, link } from '../../shared/router';
import { localInput } from '../../shared/zones';
import type { Journey, Plan, PlanRequest, Reply } from '../contract';
import { driver } from '../driver.svelte';
import { recall, remember } from '../memory';
import { leftWith, type Checked } from '../trips/changes';
import { lastUsed, type Journey as ShownJourney, type Places } from '../trips/model';
import { spotOf } from '../trips/places';
import { draftOf, leaveMsOf } from './draft';

export interface Results {
  journey: Journey;
  places: Places;
  plans: Plan[];
  snapped: Snapped[];
}

const minuteMs = 60_000;

class Planner {
  draft = $state(draftOf(recall('draft')));
  results = $state.raw<Results | null>(null);
  chosen = $state(0);
  isSearching = $state(false);
  failure = $state.raw<(Reply & { noPlan?: NoPlan }) | null>(null);

  constructor() {
    driver.on('signOut', () => {
      [this.draft, this.isSearching] = [draftOf(), false];
      this.show(null);
    });
  }

  show(results: Results | null): void {
    [this.results, this.chosen, this.failure] = [results, 0, null];
  }

  /** Opens the form for the rest of a trip, from the last stop that the driver used. */
  resume({ trip, stops }: ShownJourney, checked?: Checked | null): void {
    const route = trip.itinerary?.route;
    if (route) {
      const { request } = route;
      const used = lastUsed(stops);
      const { name, at } = used ? spotOf(used) : route.from;
      const left = used && checked?.stops[0];
      const leaveMs = Date.parse(used ? left?.departure ?? '' : route.departure);
      const usual = draftOf();
      this.draft = {
        from: used ? (at ? { id: `${at.latitude},${at.longitude}`, name, at } : null) : route.from,
        to: route.to,
        vias: route.vias
          .map((place, i) => ({ place, stayMinutes: (request?.via?.[i]?.stayMs ?? 0) / minuteMs }))
          .slice(used?.planned?.viasBefore),
        arrivalSocPermille: request?.arrivalSocPermille ?? usual.arrivalSocPermille,
        reserveSocPermille: request?.reserveSocPermille ?? usual.reserveSocPermille,
        waitMinutes: request?.waitMaxMs ? request.waitMaxMs / minuteMs : usual.waitMinutes,
        objective: this.draft.objective,
        temperatureC: request?.temperatureC ?? null,
        payloadKg: request?.payloadKg ?? this.draft.payloadKg,
        speedMaxKmh: request?.speedMaxKmh ?? this.draft.speedMaxKmh,
        ...(leaveMs > driver.now(Date.now())
          ? { leave: 'date', date: localInput(leaveMs) }
          : { leave: 0, date: '' }),
      };
      const permille = used
        ? left?.departureSocPermille ?? leftWith(used, request)
        : request?.startSocPermille;
      driver.setBattery(Math.floor((permille ?? driver.socPermille) / 10) * 10);
      if (request) {
        driver.choose(request.vehicle, request.batteryWh);
      }
      remember('draft', $state.snapshot(this.draft));
    }
    this.show(null);
    go(link(['plan', trip.id]));
  }

  async search(): Promise<void> {
    // The app's first load includes the planner, but needs none of these rules.
    const { distinct } = await import('./itinerary');
    const draft = $state.snapshot(this.draft);
    const { from, to, leave } = draft;
    this.show(null);
    if (!from || !to || !driver.vehicle) {
      return;
    }
    remember('draft', draft);
    const vias = draft.vias
      .flatMap(({ place, stayMinutes }) => place ? { place, stayMinutes } : []);
    const nowMs = driver.now(Date.now());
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
      speedMaxKmh: draft.speedMaxKmh,
      allowUnreserved: true,
      mixCurrencies: true,
      ...(draft.temperatureC !== null && { temperatureC: draft.temperatureC }),
      ...(draft.payloadKg !== null && { payloadKg: draft.payloadKg }),
      ...(driver.ownBatteryWh !== null && { batteryWh: driver.ownBatteryWh }),
      ...(leave !== 0 && { departure: new Date(leaveMsOf(draft, nowMs)).toISOString() }),
    };
    this.isSearching = true;
    const reply = await driver.ask('plan', request);
    this.isSearching = false;
    if (!reply.ok || !reply.body) {
      this.failure = reply;
      return;
    }
    // Later checks of the trip must assume the same conditions.
    const { temperatureC, payloadKg } = reply.body.plans[0] ?? {};
    if (temperatureC !== undefined && payloadKg !== undefined) {
      [request.temperatureC, request.payloadKg] = [temperatureC, payloadKg];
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
