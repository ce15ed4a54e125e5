import { expect, test } from 'vitest';
import { fold, matcher, pageOf, sorted } from './table';

test('a search ignores case, accents and word order', () => {
  expect(matcher(' paulo  SAO ')(fold('São Paulo'))).toBe(true);
  expect(matcher('sao luis')(fold('São Paulo'))).toBe(false);
});

test('numbers in names sort by value', () => {
  const columns = [{ key: 'name', label: '', sortBy: (row: string) => row }];

  expect(sorted(['P 10', 'P 9', 'P 1'], columns, 'name')).toEqual(['P 1', 'P 9', 'P 10']);
  expect(sorted(['P 9', 'P 10'], columns, '-name')).toEqual(['P 10', 'P 9']);
});

test.each([[NaN, 1], [-3, 1], [2, 2], [99, 3]])('page %d of three is page %d', (wanted, page) => {
  expect(pageOf([1, 2, 3, 4, 5], wanted, 2)).toMatchObject({ page, pages: 3 });
});
