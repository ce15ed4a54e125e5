// Passes a language to an app in its address, because browsers store a choice for one origin only.
import type { Language } from './format';
import { chooseLanguage } from './reader';
import { languageOf } from './words';

const parameter = 'lang';

/** Adds a language to an app's address: "/drive#/trips" becomes "/drive?lang=en#/trips". */
export function withLanguage(address: string, language: Language): string {
  const [, path = '', search = '', hash = ''] = /^([^?#]*)([^#]*)(.*)$/.exec(address) ?? [];
  const query = new URLSearchParams(search);
  query.set(parameter, language);
  return `${path}?${query.toString()}${hash}`;
}

/** Chooses the address's language, and removes it, so that a reload keeps a later choice. */
export function takeLanguageFromAddress(): void {
  const url = new URL(location.href);
  const tag = url.searchParams.get(parameter);
  if (tag === null) {
    return;
  }
  const language = languageOf(tag);
  if (language !== undefined) {
    chooseLanguage(language);
  }
  url.searchParams.delete(parameter);
  history.replaceState(null, '', url.href);
}
