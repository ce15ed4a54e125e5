import { derived, type Readable } from 'svelte/store';
import { visible } from '../../../shared/format';
import type { Texts } from '../../../shared/texts';
import type { Values } from '../../../shared/words';

/** Translates the codes of the API. A code from a newer node is shown as it is. */
export function labelsOf<Key extends string>(
  t: Texts<Key>,
): Readable<(key: `${string}.${string}`, values?: Values) => string> {
  return derived(t, ($t) => (key: string, values?: Values) =>
    (t.has(key) ? $t(key, values) : visible(key.slice(key.lastIndexOf('.') + 1))));
}
