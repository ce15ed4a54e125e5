import { expect, test } from 'vitest';
import { withoutKind } from '../src/search/typed';

test.each([
  ['Card 1002', '1002'], [' cartão  1002 ', '1002'], ['CARTAO ****7B', '****7B'],
  ['Card Fleet 7', 'Fleet 7'], ['Cardoso', 'Cardoso'], ['Card', 'Card'], ['Fuel card 7', 'Fuel card 7'],
])('a search for “%s” looks for “%s”', (typed, sent) => {
  expect(withoutKind(typed)).toBe(sent);
});
