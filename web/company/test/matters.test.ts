import { describe, expect, test } from 'vitest';
import { mattersOf } from '../src/matters';
import { calm } from './facts';

const soon = '2026-12-25T12:00:00Z';
const past = '2026-12-23T12:00:00Z';

describe('what needs somebody', () => {
  test('is nothing on a calm day', () => {
    expect(mattersOf(calm)).toEqual([]);
  });

  test.each(['devices', 'cards', 'staff'])('is the %s that a restore has suspended', (subject) => {
    const health = [{ code: 'restore-unconfirmed', severity: 'critical', subject, message: '', since: past }];
    expect(mattersOf({ ...calm, status: { ...calm.status, health } }))
      .toMatchObject([{ text: `suspended.${subject}`, at: '#/settings/restore' }]);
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
    expect(mattersOf({ ...calm, ocpi, status: { ...calm.status, health } })
      .map(({ tone, text, at }) => `${tone} ${text} ${at}`)).toEqual([
      'bad backendOffline #/ocpi/connections/cpo',
      'bad backendMoney #/ocpi/connections/emsp/problems',
      'wait other #/settings/health',
      'wait backendProblems #/ocpi/connections/cpo/problems',
    ]);
  });

  test('is the number of held sessions, with their amount if they have one', () => {
    const amount = { amount: 5, currency: 'BRL' };
    const held = {
      code: 'session-held', severity: 'notice', subject: '', message: '', since: past,
      action: 'reviewSessions', count: 15,
    };
    const health = [{ ...held, amount }, { ...held, subject: 'other' }];
    expect(mattersOf({ ...calm, status: { ...calm.status, health } })).toMatchObject([
      { text: 'do.reviewSessions.worth', values: { n: 15 }, money: amount },
      { text: 'do.reviewSessions', values: { n: 15 } },
    ]);
  });

  test('is each task of the node, once, by urgency and then by deadline', () => {
    const amount = { amount: 5, currency: 'BRL' };
    const task = (action: string, subject: string, deadline: string) => ({
      code: 'payment-due', severity: 'notice', subject, message: action, since: past, action,
      partner: 'br-bbb', amount, deadline, link: 'https://staff.example/company#/finance/pay',
    });
    const health = [
      task('pay', '1/1', soon), task('confirm', '1/2', past), task('confirm', '1/2', past),
      task('paySoon', '1/3', soon), task('unknown', '1/4', soon),
      { code: 'no-quorum', severity: 'critical', subject: '', message: 'Down', since: past },
    ];
    const matters = mattersOf({ ...calm, status: { ...calm.status, health } });
    expect(matters.map(({ tone, text }) => `${tone} ${text}`))
      .toEqual(['bad do.paySoon', 'bad other', 'wait do.confirm', 'wait do.pay', 'wait other']);
    expect(matters[0])
      .toMatchObject({ money: amount, until: soon, at: '#/finance/pay', values: { company: 'br-bbb' } });
  });
});
