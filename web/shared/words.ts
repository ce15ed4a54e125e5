// Language selection and text placeholders.
import { integer, type Language } from './format';

export type Values = Record<string, string | number>;

/** Returns the supported language of a tag such as "pt" or "en-GB", if there is one. */
export function languageOf(tag: string): Language | undefined {
  const language = tag.toLowerCase().split('-')[0];
  return language === 'pt' ? 'pt-BR' : language === 'en' ? 'en' : undefined;
}

/** Picks the first supported language of the browser's list; English by default. */
export const pickLanguage = (preferred: readonly string[]): Language =>
  preferred.map(languageOf).find((each) => each !== undefined) ?? 'en';

const placeholder = /\{(\w+)(?:\|([^|{}]*)\|([^|{}]*))?\}/g;

/** The names of a text's placeholders, sorted and without duplicates. */
export const placeholdersOf = (text: string): string[] =>
  [...new Set(Array.from(text.matchAll(placeholder), ([, name = '']) => name))].sort();

/**
 * Fills a text's placeholders. `{name}` is the value itself. `{n|# stop|# stops}` is the singular
 * for 1 and the plural otherwise, with the formatted number in place of `#`.
 */
export function fill(text: string, values: Values = {}, language: Language = 'en'): string {
  return text.replace(placeholder, (whole, name: string, one?: string, other?: string) => {
    const value = values[name];
    if (value === undefined) {
      return whole;
    }
    if (one === undefined || other === undefined) {
      return String(value);
    }
    const count = Number(value);
    return (count === 1 ? one : other).replaceAll('#', integer(count, language));
  });
}
