// Translated texts. Each feature keeps its own in a file named texts.ts or NAME.texts.ts.
import { derived, type Readable } from 'svelte/store';
import type { Language } from './format';
import { language } from './reader';
import { fill, type Values } from './words';

export type Table<Key extends string = string> = Record<Key, readonly [en: string, pt: string]>;
export type Translate<Key extends string> = (key: Key, values?: Values) => string;

export interface Texts<Key extends string> extends Readable<Translate<Key>> {
  table: Table<Key>;
  /** Translates into a given language, for code outside components. */
  in: (language: Language) => Translate<Key>;
  /** Whether a computed key exists. A newer node may send a state that this app lacks. */
  has: (key: string) => key is Key;
}

/** The keys of a `texts` store: `type Key = KeyOf<typeof t>`. */
export type KeyOf<T> = T extends Texts<infer Key> ? Key : never;

/** Creates a store that translates into the user's language: `$t('stops', { n: 2 })`. */
export function texts<Key extends string>(table: Table<Key>): Texts<Key> {
  const translate = (chosen: Language): Translate<Key> => (key, values) =>
    fill(table[key][chosen === 'en' ? 0 : 1], values, chosen);
  return {
    subscribe: derived(language, translate).subscribe,
    table,
    in: translate,
    has: (key): key is Key => Object.hasOwn(table, key),
  };
}
