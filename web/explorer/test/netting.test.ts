import { expect, test } from 'vitest';
import { makes, owed, standing } from '../src/netting';

const debt = (from: string, to: string, amount: number, currency = 'BRL') =>
  ({ from, to, amount: { amount, currency } });
const net = (company: string, amount: number, currency = 'BRL') =>
  ({ company, net: { amount, currency } });

// a owes b 100 and c 50, b owes a 30 and c 70: a −120, b 0, c +120
const debts = [debt('a', 'b', 100), debt('a', 'c', 50), debt('b', 'a', 30), debt('b', 'c', 70)];
const positions = [net('a', -120), net('b', 0), net('c', 120)];

test('Four debts and one payment leave every company with the same', () => {
  expect(makes(debts, positions)).toBe(true);
  expect(makes([debt('a', 'c', 120)], positions)).toBe(true);
  expect(makes([debt('a', 'c', 119)], positions)).toBe(false);
  expect(makes([debt('a', 'c', 120, 'USD')], positions)).toBe(false);
  expect(makes([], [])).toBe(true);
});

test('What a company owes another is all its debts to that one', () => {
  expect(owed([...debts, debt('a', 'b', 5), debt('a', 'b', 7, 'USD')], 'a', 'b', 'BRL')).toBe(105);
});

test('A payment that was returned makes way for those that stand for its loss', () => {
  const payments = [
    { ...debt('a', 'c', 120), state: 'RETURNED', number: 1, reference: null, kind: null },
    ...[debt('a', 'b', 70), debt('a', 'c', 50), debt('b', 'c', 70)]
      .map((each) => ({ ...each, state: 'INSTRUCTED', number: 2, reference: null, kind: null })),
  ];
  expect(makes(standing(payments), positions)).toBe(true);
});
