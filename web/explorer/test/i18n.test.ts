import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stateName, tolerance } from '../src/i18n/translate';

test('a state is translated, or keeps the spelling of the ledger', () => {
  expect(stateName('pt-BR', 'HELD')).toBe('Aguardando confirmação');
  expect(stateName('en', 'CUT_OFF')).toBe('Closing');
  expect(stateName('pt-BR', 'SOMETHING_NEW')).toBe('something new');
  expect(stateName('en', 'constructor')).toBe('constructor');
});

test('a small network states what it cannot withstand', () => {
  expect(tolerance('en', { f: 0, crashesSurvived: 1 })).toBe(
    'The network works with 1 company offline. It is too small to withstand a dishonest company.',
  );
  expect(tolerance('pt-BR', { f: 0, crashesSurvived: 0 }))
    .toMatch(/^A rede é interrompida se qualquer/);
  expect(tolerance('en', { f: 3, crashesSurvived: 3 })).toBe(
    'The network works with 3 companies offline. It withstands 3 dishonest companies.',
  );
});

test('no text calls a company a liar or guilty', () => {
  const folder = join(import.meta.dirname, '../src');
  const files = (readdirSync(folder, { recursive: true }) as string[])
    .filter((name) => name.endsWith('.texts.ts'));
  const accusation = /\b(liars?|lied|guilty?|mentiros[oa]s?|mentiu|culpad[oa]s?)\b/i;

  expect(files).not.toEqual([]);
  expect(files.filter((name) => accusation.test(readFileSync(join(folder, name), 'utf8'))))
    .toEqual([]);
});
