import { expect, test, vi } from 'vitest';
import { readSteps, stepIds } from '../src/tripSteps';

test('a trip lists each step once, and can omit the middle of a long stop', () => {
  const legs = [
    { transactions: ['1', '2', '4', '5', '6', '7'], changes: [] },
    { transactions: ['1', '3'], changes: ['8'] },
  ];
  expect(stepIds({ id: '1', legs }).join('')).toBe('12456738');
  expect(stepIds({ id: '1', legs }, 2).join('')).toBe('126738');
  expect(stepIds({ id: '1', legs: [] })).toEqual(['1']);
});

test('only new steps are loaded, and all come in log order', async () => {
  const step = (id: string) => ({ id, index: Number(id) });
  const read = vi.fn((id: string) => Promise.resolve(step(id)));
  const steps = await readSteps(['1', '2', '4', '5', '6', '7', '3'], ['4', '9'].map(step), read);
  expect(steps.map(({ id }) => id).join('')).toBe('1234567');
  expect(read).toHaveBeenCalledTimes(6);
});
