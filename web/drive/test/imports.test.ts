import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '..');

/** Types count too, because they also keep a file from being understood by itself. */
function importsOf(file: string): string[] {
  return [...readFileSync(file, 'utf8').matchAll(/(?:from |import\()'(\.[^']+)'/g)]
    .map(([, path = '']) => join(dirname(file), path))
    .flatMap((path) => [`${path}.ts`, path].find(existsSync) ?? []);
}

test('no file of the driver app imports itself through others', () => {
  const visited = new Set<string>();
  const cycles: string[] = [];
  const visit = (file: string, chain: string[]): void => {
    if (chain.includes(file)) {
      const cycle = [...chain.slice(chain.indexOf(file)), file];
      cycles.push(cycle.map((each) => relative(root, each)).join(' → '));
    } else if (!visited.has(file)) {
      visited.add(file);
      importsOf(file).forEach((each) => visit(each, [...chain, file]));
    }
  };
  (readdirSync(root, { recursive: true }) as string[])
    .filter((name) => /\.(ts|svelte)$/.test(name))
    .forEach((name) => visit(join(root, name), []));

  expect(visited).toContain(join(root, 'driver.svelte.ts'));
  expect(cycles).toEqual([]);
});
