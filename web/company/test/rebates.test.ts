// The buttons of a rebate, rendered without a browser.
import { render } from 'svelte/server';
import { expect, test } from 'vitest';
import RebateItem from '../src/finance/agreements/RebateItem.svelte';
import { openTasks } from '../src/finance/tasks';
import { facts, language } from '../src/world';
import { calm } from './facts';

const [cpo, emsp] = ['br-aaa', 'br-bbb'] as const;
const total = { amount: -2_000, currency: 'BRL' };
const rebateIn = (state: string) => ({
  reference: 'TOMADA-0123abcd-2-1', period: 2, cpo, emsp, net: total, total, partnersTotal: total,
  state, due: '2027-01-24T12:00:00Z',
});

function listButtons(state: string, self: string) {
  language.set('en');
  facts.set({ ...calm, signIn: { ...calm.signIn, company: self, roles: ['money'] } });
  const props = { rebate: rebateIn(state), self, changed: () => {} };
  const html = render(RebateItem, { props }).body.replace(/<!--.*?-->/g, '');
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
