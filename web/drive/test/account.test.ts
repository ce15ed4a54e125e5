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

test('a month counts neither a running charge nor a fee', () => {
  const receipt = (state: Receipt['state'], isFee = false) =>
    ({ state, isFee, energyWh: isFee ? 0 : 1_000 }) as Receipt;
  const final = [receipt('BILLED'), receipt('CREDITED'), receipt('BILLED', true)];
  expect(totalOf(final).isProvisional).toBe(false);
  expect(totalOf([...final, receipt('PENDING'), receipt('CHARGING')])).toEqual({
    count: 3,
    energyWh: 3_000,
    isProvisional: true,
  });
});
