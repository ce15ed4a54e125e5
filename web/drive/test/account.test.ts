import { expect, test } from 'vitest';
import type { Receipt } from '../account/api';
import { readCode } from '../account/enroll';
import { monthOf, startOf, totalOf } from '../account/months';

test('a pairing code is read as people type it, and from its link', () => {
  expect(readCode(' ab1o2-lx9zq ')).toBe('AB1021X9ZQ');
  expect(readCode('https://aratu.example/drive#/pair/AB1021X9ZQ')).toBe('AB1021X9ZQ');
  expect(readCode('AB1021X9Z')).toBeNull();
});

test('months continue across the end of a year', () => {
  expect(monthOf(startOf('2026-12', 1))).toBe('2027-01');
  expect(monthOf(startOf('2027-01') - 1)).toBe('2026-12');
});

test('a total keeps currencies apart, and leaves out a running charge', () => {
  const receipt = (state: Receipt['state'], amount: number, currency: string) =>
    ({ state, energyWh: 1_000, cost: { amount, currency } }) as Receipt;
  const final = [receipt('BILLED', 250, 'BRL'), receipt('CREDITED', 50, 'BRL')];
  expect(totalOf(final).isProvisional).toBe(false);
  expect(totalOf([...final, receipt('PENDING', 7, 'USD'), receipt('CHARGING', 900, 'BRL')])).toEqual({
    count: 3,
    energyWh: 3_000,
    costs: [{ amount: 300, currency: 'BRL' }, { amount: 7, currency: 'USD' }],
    isProvisional: true,
  });
});
