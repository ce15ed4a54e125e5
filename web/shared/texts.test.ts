import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { texts, type Texts } from './texts';
import { placeholdersOf } from './words';

const apps = ['shared', 'drive', 'company', 'explorer', 'demo'];
const isTexts = /(?<!shared)[/.]texts\.ts$/;
const files = apps.flatMap((app) => {
  const folder = join(import.meta.dirname, '..', app);
  return (readdirSync(folder, { recursive: true }) as string[]).map((name) => join(folder, name));
});
const sources = files
  .filter((name) => /\.(svelte|ts)$/.test(name) && !/(texts|\.test|api-types)\.ts$/.test(name))
  .map((name) => readFileSync(name, 'utf8'))
  .join('\n');

/** Everything between two neighboring quotes, so that no key needs a search of its own. */
const quoted = new Set(sources.split("'"));
const prefixes = new Set([...sources.matchAll(/`([^`$]+)\.\$\{/g)].map(([, prefix]) => prefix));

/** A key is used by name, or is computed from one of its prefixes: `state.${name}`. */
const isUsed = (key: string) => quoted.has(key)
  || [...key.matchAll(/\./g)].some(({ index }) => prefixes.has(key.slice(0, index)));

test.each(files.filter((name) => isTexts.test(name)))('%s is complete', async (file) => {
  const exported = Object.values(await import(file) as Record<string, Partial<Texts<string>>>);
  const entries = exported.flatMap(({ table = {} }) => Object.entries(table));
  const mismatched = entries
    .filter(([, [en, pt]]) => placeholdersOf(en).join() !== placeholdersOf(pt).join());

  expect(entries).not.toEqual([]);
  expect(mismatched, 'different placeholders').toEqual([]);
  expect(entries.map(([key]) => key).filter((key) => !isUsed(key)), 'unused').toEqual([]);
  expect(entries.filter(([, both]) => /\(e?s\)/.test(both.join())), 'lazy plurals').toEqual([]);
});

test('only 1 is singular, and the count is formatted for the language', () => {
  const t = texts({ stops: ['{n|# stop|# stops}', '{n|# parada|# paradas}'] });

  expect([0, 1, 1200].map((n) => t.in('en')('stops', { n })))
    .toEqual(['0 stops', '1 stop', '1,200 stops']);
  expect([0, 1, 1200].map((n) => t.in('pt-BR')('stops', { n })))
    .toEqual(['0 paradas', '1 parada', '1.200 paradas']);
});
