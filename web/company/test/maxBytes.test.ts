import { expect, test } from 'vitest';
import { excessOf } from '../src/parts/maxBytes';

test('the excess is the number of characters that do not fit in the bytes', () => {
  expect(excessOf('a'.repeat(200), 200)).toBe(0);
  expect(excessOf('ã'.repeat(200), 200)).toBe(100);
  expect(excessOf('充'.repeat(67), 200)).toBe(1);
  expect(excessOf('a🔌🔌', 8)).toBe(1);
});
