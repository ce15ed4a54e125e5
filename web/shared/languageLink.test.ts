import { get } from 'svelte/store';
import { afterEach, expect, test, vi } from 'vitest';
import { takeLanguageFromAddress, withLanguage } from './languageLink';
import { language } from './reader';

afterEach(() => vi.unstubAllGlobals());

/** Opens an address in an English browser, and returns what the app has afterwards. */
function open(path: string) {
  const origin = 'http://node.example';
  let address = origin + path;
  let saved: string | null = null;
  vi.stubGlobal('location', new URL(address));
  vi.stubGlobal('history', {
    replaceState: (_state: unknown, _title: string, to: string) => (address = to),
  });
  vi.stubGlobal('localStorage', { setItem: (_: string, value: string) => (saved = value) });
  language.set('en');
  takeLanguageFromAddress();
  return { language: get(language), saved, address: address.slice(origin.length) };
}

test.each([
  ['http://node.example', 'http://node.example?lang=pt-BR'],
  ['/company#code=0a1b', '/company?lang=pt-BR#code=0a1b'],
  ['/demo/staff?key=7', '/demo/staff?key=7&lang=pt-BR'],
  ['/?lang=en#/trips?before=3', '/?lang=pt-BR#/trips?before=3'],
])('%s gets the language before its fragment', (address, expected) => {
  expect(withLanguage(address, 'pt-BR')).toBe(expected);
});

test.each([
  ['/?lang=pt', '/'],
  ['/drive?lang=pt-BR#/link?car=a%2Fb&secret=x+y', '/drive#/link?car=a%2Fb&secret=x+y'],
  ['/company?lang=PT-br#code=0a1b', '/company#code=0a1b'],
  ['/company?code=a%2Fb&lang=pt&state=7', '/company?code=a%2Fb&state=7'],
])('%s chooses Portuguese and keeps the rest of the address', (path, address) => {
  expect(open(path)).toEqual({ language: 'pt-BR', saved: 'pt-BR', address });
});

test.each([
  ['/?lang=de#/trips', '/#/trips'],
  ['/#/search?lang=pt', '/#/search?lang=pt'],
  ['/company?code=a%20b', '/company?code=a%20b'],
])('%s chooses no language', (path, address) => {
  expect(open(path)).toEqual({ language: 'en', saved: null, address });
});
