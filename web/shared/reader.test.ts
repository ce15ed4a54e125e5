import { get } from 'svelte/store';
import { afterEach, expect, test, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllGlobals();
});

test.each([
  ['a browser', {}, 'pt-BR'],
  ['Node', undefined, 'en'],
])('only a browser chooses the language: %s', async (_, page, expected) => {
  vi.resetModules();
  vi.stubGlobal('navigator', { languages: ['pt-BR'] });
  vi.stubGlobal('document', page);
  const { language } = await import('./reader');
  expect(get(language)).toBe(expected);
});
