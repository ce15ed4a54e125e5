// The buttons of a rebate, rendered without a browser.
import { render } from 'svelte/server';
import { expect, test } from 'vitest';
import RebateItem from '../src/finance/agreements/RebateItem.svelte';
import { openTasks } from '../src/finance/tasks';
import { facts, language } from '../src/world';
import { calm } from './facts';

const [cpo, emsp] = ['br-aaa', 'br-bbb'] as const;
const total = { amount: -2_000, currency: 'BRL' };
const rebateIn = (state: string, paid: typeof total | null = null, partnersPaid = paid) => ({
  reference: 'TOMADA-0123abcd-2-1', period: 2, cpo, emsp, net: total, total, partnersTotal: total,
  state, due: '2027-01-24T12:00:00Z', paid, partnersPaid,
});

function show(rebate: ReturnType<typeof rebateIn>, self: string) {
  language.set('en');
  facts.set({ ...calm, signIn: { ...calm.signIn, company: self, roles: ['money'] } });
  const props = { rebate, self, changed: () => {} };
  return render(RebateItem, { props }).body.replace(/<!--.*?-->/g, '');
}

function listButtons(state: string, self: string) {
  const html = show(rebateIn(state), self);
  return [...html.matchAll(/<button[^>]*>([^<]*)</g)].map(([, label]) => label?.trim());
}

test('both companies can record the payment of an unclear rebate', () => {
  expect(listButtons('UNCLEAR', emsp)).toEqual(['Mark as paid']);
  expect(listButtons('UNCLEAR', cpo)).toEqual(['Confirm payment']);
  expect(listButtons('WAITING', emsp)).toEqual([]);
});

test('an unclear rebate is a task for both companies, and is not due', () => {
  expect(openTasks([], [rebateIn('UNCLEAR')], emsp)).toEqual({ pay: 0, payments: 1 });
  expect(openTasks([], [rebateIn('UNCLEAR')], cpo)).toEqual({ pay: 0, payments: 1 });
});

test('the amount that each company recorded is shown if one of them is lower', () => {
  const [full, lower] = [{ ...total, amount: 2_000 }, { ...total, amount: 500 }];

  expect(show(rebateIn('PAID', full, lower), cpo)).toMatch(/You recorded \D*20\.00[^]*recorded \D*5\.00/);
  expect(show(rebateIn('PAID', full, full), cpo)).not.toContain('recorded');
});
