import { derived } from 'svelte/store';
import { visible } from '../../shared/format';
import { network } from '../network.svelte';
import type { ShownStop } from './model';
import { spotOf } from './places';
import { t } from './trips.texts';

/** Describes what has happened to a stop of `alertsOf`. */
export const alertText = derived(t, ($t) => (stop: ShownStop) => {
  const values = { place: spotOf(stop).name, label: visible(network.labelOf(stop.evse)) };
  if (stop.state === 'CONFIRMED') {
    return $t(stop.alternatives ? 'problem.down' : 'moved', values);
  }
  return $t([`problem.${stop.reason ?? ''}`].find(t.has) ?? 'problem.failed', values);
});
