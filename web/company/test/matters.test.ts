import { describe, expect, test } from 'vitest';
import type { Accounts, Dispute, OpenPayment } from '../src/answers';
import { mattersOf } from '../src/matters';
import { calm, nowMs } from './facts';

const texts = (facts: typeof calm) => mattersOf(facts, nowMs).map((each) => each.text);
const withMoney = (accounts: Partial<Accounts>) => (
  { ...calm, accounts: { ...calm.accounts!, ...accounts } });
const brl = (amount: number) => ({ amount, currency: 'BRL' });

const dispute = (state: string, debtor: string, creditor: string): Dispute => ({
  session: 's', debtor, creditor, reason: 'LESS_TIME', evidence: '', total: brl(9), admitted: brl(1),
  state, votes: [], at: '',
});
const listed = (until: string, dispute: Dispute) => ({ until, dispute, impossibleEnergy: false });

const payment = (from: string, to: string, due: string, referenceHash?: string): OpenPayment => ({
  period: 1, due, reference: 'R', referenceHash: 'h',
  payment: {
    number: 1, from, to, amount: brl(5), state: referenceHash === undefined ? 'INSTRUCTED' : 'REPORTED',
    ...(referenceHash === undefined ? {} : { referenceHash }),
  },
});

const soon = '2026-12-25T12:00:00Z';
const past = '2026-12-23T12:00:00Z';

describe('what needs somebody', () => {
  test('is nothing on a calm day', () => {
    expect(texts(calm)).toEqual([]);
  });

  test('is an offline backend and its problems, once and in the language of the reader', () => {
    const failed = (code: string, subject: string) => (
      { code, severity: 'warning', subject, message: code, since: past });
    const health = [
      failed('ocpi-backend-offline', 'cpo'), failed('ocpi-review-needed', 'emsp'),
      failed('ocpi-backend-offline', ''),
    ];
    const connections = [{ name: 'cpo', problems: 3 }, { name: 'emsp', problems: 1 }];
    const ocpi = { connections } as typeof calm.ocpi;
    expect(mattersOf({ ...calm, ocpi, status: { ...calm.status, health } }, nowMs)
      .map(({ tone, text, at }) => `${tone} ${text} ${at}`)).toEqual([
      'bad backendOffline #/ocpi/connections/cpo',
      'bad backendMoney #/ocpi/connections/emsp/problems',
      'wait trouble #/settings/health',
      'wait backendProblems #/ocpi/connections/cpo/problems',
    ]);
  });

  test('is each failed health check, once and by its severity', () => {
    const failed = (code: string, severity: string) => (
      { code, severity, subject: '', message: code, since: past });
    const health = [
      failed('disk-slow', 'warning'), failed('payment-overdue', 'warning'),
      failed('no-quorum', 'critical'),
    ];
    const matters = mattersOf({ ...calm, status: { ...calm.status, health } }, nowMs);
    expect(matters.map((each) => [each.tone, each.values.why]))
      .toEqual([['bad', 'no-quorum'], ['wait', 'disk-slow']]);
  });

  test('is a dispute whose turn it is, and not one that waits for others', () => {
    const about = (...of: [string, string, string]) =>
      texts(withMoney({ disputes: [listed(soon, dispute(...of))] }));
    expect(about('AWAITS_OWNER', 'br-bbb', 'br-aaa')).toEqual(['dispute']);
    expect(about('AWAITS_OWNER', 'br-aaa', 'br-bbb')).toEqual([]);
    expect(about('AWAITS_VOTES', 'br-bbb', 'br-ccc')).toEqual(['judge']);
    expect(about('AWAITS_VOTES', 'br-bbb', 'br-aaa')).toEqual([]);
  });

  test('is a payment that is due, late, or said to have come', () => {
    const of = (...one: Parameters<typeof payment>) => texts(withMoney({ open: [payment(...one)] }));
    expect(of('br-aaa', 'br-bbb', soon)).toEqual(['pay']);
    expect(of('br-aaa', 'br-bbb', past)).toEqual(['payLate']);
    expect(of('br-aaa', 'br-bbb', soon, 'h')).toEqual([]);
    expect(of('br-bbb', 'br-aaa', soon)).toEqual([]);
    expect(of('br-bbb', 'br-aaa', past)).toEqual(['unpaid']);
    expect(of('br-bbb', 'br-aaa', soon, 'h')).toEqual(['confirm']);
    expect(of('br-bbb', 'br-ccc', past)).toEqual([]);
  });

  test('is a payment between others that one of them denies, until this company has voted', () => {
    const denied = payment('br-bbb', 'br-ccc', soon, 'h');
    const of = (state: string, votes: { company: string; isPaid: boolean }[]) => texts(withMoney({
      open: [{ ...denied, payment: { ...denied.payment, state }, contest: { denial: 'd', votes } }],
    }));
    expect(of('CONTESTED', [])).toEqual(['judgePayment']);
    expect(of('CONTESTED', [{ company: 'br-aaa', isPaid: true }])).toEqual([]);
    expect(of('OVERDUE', [])).toEqual([]);
  });

  test('is a vote that this company has not given', () => {
    const rules = { ...calm.rules!.rules, version: 2, leadMs: 1 };
    const asked = (votes: string[]) => texts({
      ...calm, rules: { ...calm.rules!, asked: [{ rules, votes }] },
    });
    expect(asked(['br-bbb'])).toEqual(['rules']);
    expect(asked(['br-aaa'])).toEqual([]);
  });

  test('comes by urgency, then by what ends first', () => {
    expect(mattersOf({
      ...withMoney({
        open: [payment('br-aaa', 'br-ccc', soon), payment('br-aaa', 'br-bbb', past)],
        disputes: [listed('2026-12-24T13:00:00Z', dispute('AWAITS_VOTES', 'br-bbb', 'br-ccc'))],
      }),
      status: { ...calm.status, reachable: ['br-bbb'] },
    }, nowMs).map((each) => each.text)).toEqual(
      ['payLate', 'unreachable', 'judge', 'pay']);
  });
});
