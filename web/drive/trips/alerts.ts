import { derived } from 'svelte/store';
import { visible } from '../../shared/format';
import { moment } from '../../shared/zones';
import { network } from '../network.svelte';
import type { ShownStop } from './model';
import { spotOf, zoneOf } from './places';
import { t } from './trips.texts';

/** Describes what has happened to a stop of `alertsOf`. */
export const alertText = derived([t, moment], ([$t, $moment]) => (stop: ShownStop) => {
  const values = {
    place: spotOf(stop).name, label: visible(network.labelOf(stop.evse)),
    time: $moment(stop.window.from, zoneOf(stop)),
  };
  if (stop.state === 'CONFIRMED') {
    return $t(stop.alternatives ? 'problem.down' : 'moved', values);
  }
  return $t([`problem.${stop.reason ?? ''}`].find(t.has) ?? 'problem.failed', values);
});
