// The user's language and time zone, and the wall clock.
import { derived, readable, writable } from 'svelte/store';
import { span, time, visible, type Language, type TimeForm } from './format';
import { pickLanguage } from './words';

const languageKey = 'tomada.language';

function savedLanguage(): Language | null {
  try {
    const saved = localStorage.getItem(languageKey);
    return saved === 'en' || saved === 'pt-BR' ? saved : null;
  } catch {
    return null;
  }
}

// Unit tests run without a browser. Node has a navigator too, with the machine's language.
const preferred = typeof document === 'undefined' ? [] : navigator.languages;

export const language = writable<Language>(savedLanguage() ?? pickLanguage(preferred));

// A choice in one tab applies to the others, whose page may not offer it.
if (typeof addEventListener === 'function') {
  addEventListener('storage', () => language.update((current) => savedLanguage() ?? current));
}

export function chooseLanguage(chosen: Language): void {
  language.set(chosen);
  try {
    localStorage.setItem(languageKey, chosen);
  } catch {
    // Without storage the choice holds until the page is closed.
  }
}

/** Whether times are shown in UTC; else in the reader's zone. */
export const utc = writable(false);
export const zone = derived(utc, ($utc) => ($utc ? 'UTC' : undefined));

/** An instant as text, in the reader's language and in the zone that they chose. */
export const when = derived(
  [language, zone],
  ([$language, $zone]) => (at: string | number, form: TimeForm) =>
    visible(time(typeof at === 'number' ? new Date(at).toISOString() : at, form, $language, $zone)),
);

/** A stretch of time as text, likewise. */
export const during = derived(
  [language, zone],
  ([$language, $zone]) => (from: string, until: string) =>
    visible(span(from, until, $language, $zone)),
);

/** Wall time in ms, once a second. */
export const wallMs = readable(Date.now(), (set) => {
  const id = setInterval(() => set(Date.now()), 1000);
  return () => clearInterval(id);
});
