import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Transaction } from '../src/api';
import { namesOf } from '../src/names';
import { deeds } from '../src/sentences/deeds';
import { effects } from '../src/sentences/effects';
import { t as phrases } from '../src/sentences/deeds.texts';
import { sentenceOf, sentenceOfRules } from '../src/sentences/sentence';
import { Telling, type Reader } from '../src/sentences/telling';

interface Union { anyOf: { $ref?: string }[] }

const trip = 'ab12cd'.padEnd(64, '0');
const session = `${trip}/2/1`;
const names = new Map([
  ['br-axe', 'Axé Recarga'],
  ['br-mar', 'Maré Elétrica'],
  ['br-mar/evse-1', 'Rio Real'],
]);
const english: Reader = { language: 'en', names, zone: 'UTC' };
const portuguese: Reader = { language: 'pt-BR', names, zone: 'UTC' };

function said(
  kind: string, body: unknown, more: Partial<Transaction> = {}, reader = english,
): string {
  const outcome = { code: 'APPLIED', reason: null, messages: null };
  return sentenceOf({ company: 'br-axe', kind, body, outcome, effects: [], ...more }, reader);
}

const refused = (code: string) => ({ outcome: { code, reason: null, messages: null } });
const admitted = { amount: 1250, currency: 'BRL' };
const answer = { leg: `${trip}/2` };

describe('A transaction is a sentence', () => {
  test('with names instead of ids, and with what followed', () => {
    expect(said('AnswerLeg', answer, { effects: [{ kind: 'TripConfirmed', body: { trip } }] }))
      .toBe('Axé Recarga accepted stop 2 of trip ab12cd. The trip is confirmed.');
    const accepted = { effects: [{ kind: 'CdrAccepted', body: { session } }] };
    expect(said('AcceptCdr', { session }, accepted)).toBe(
      'Axé Recarga accepted the CDR for session ab12cd/2/1.',
    );
    expect(said('MoveLeg', { ...answer, evse: 'br-mar/evse-1' }))
      .toBe('Axé Recarga moved stop 2 of trip ab12cd to another charge point at Rio Real.');
    expect(said('ReportCharge', { evse: 'br-mar/evse-1' }))
      .toBe('Axé Recarga reported a session without a reservation at Rio Real.');
    expect(said('AnswerLeg', { ...answer, refused: 'OCCUPIED' }, {}, portuguese)).toBe(
      'Axé Recarga recusou a parada 2 da viagem ab12cd ' +
        'porque outro carro está usando o ponto de recarga.',
    );
  });

  test('that counts the trips where an owner accepted many stops', () => {
    const legs = [1, 2, 3].map((number) => `${trip}/${String(number)}`);
    const confirmed = { kind: 'TripConfirmed', body: { trip } };
    const late = { kind: 'LegPassedOver', body: { leg: legs[2] } };
    expect(said('AcceptLegs', { legs }, { effects: [confirmed, confirmed, late] })).toBe(
      'Axé Recarga accepted 3 stops. 2 trips are confirmed. ' +
        'The response for stop 3 of trip ab12cd was no longer needed.',
    );
    expect(said('AcceptLegs', { legs }, { effects: [confirmed] }, portuguese)).toBe(
      'Axé Recarga aceitou 3 paradas. 1 viagem está confirmada.',
    );
    expect(said('AcceptLegs', { legs })).toBe('Axé Recarga accepted 3 stops.');
  });

  test('that says what was tried where the rules refused it, and why', () => {
    const leg = { evse: 'br-mar/evse-1', window: { from: '2026-11-23T14:00:00Z' } };
    expect(said('ProposeTrip', { legs: [leg, leg] }, refused('WRONG_STATE'))).toBe(
      'Axé Recarga tried to request a trip with 2 stops, at Rio Real and Rio Real. ' +
        'The transaction was rejected because it came too early or too late.',
    );
    expect(said('ExtendLeg', { ...answer, until: '2026-11-23T14:00:00Z' },
      refused('WINDOW_TAKEN'), portuguese)).toBe(
      'Axé Recarga tentou estender a parada 2 da viagem ab12cd até 23/11, 14:00 UTC. ' +
        'A transação foi recusada porque o horário já está reservado.',
    );
  });

  test.each([
    ['Heartbeat', { since: '2026-12-01T00:00:00.000Z' }, 'to show that it is running'],
    ['OutageRecorded', { gap: { from: '2026-12-01T00:00:00.000Z', until: '2026-12-02T00:00:00.000Z' } },
      'The network was down from'],
    ['DeadlineExtended', { until: '2026-12-02T00:00:00.000Z' }, 'the deadline is extended to'],
    ['PaymentSetOff', { period: 1, against: 3 }, 'period 1 is set off against a debt'],
  ])('with the effect %s', (kind, body, text) => {
    expect(said('ClosePeriod', { period: 3 }, { effects: [{ kind, body }] })).toContain(text);
  });

  test('also when it is about a dispute or a limit', () => {
    const stop = 'session ab12cd/2/1';
    expect(said('DisputeCdr', { session, reason: 'LESS_ENERGY', admitted })).toBe(
      `Axé Recarga disputed the charge for ${stop} because the car received less energy, ` +
        'accepting only R$12.50.',
    );
    expect(said('WithdrawDispute', { session })).toContain(`withdrew its dispute of the charge`);
    expect(said('CreditCdr', { session })).toContain('credited the charge');
    expect(said('CreditCdr', { session, owed: admitted }))
      .toBe(`Axé Recarga lowered the charge for ${stop} to R$12.50.`);
    expect(said('DisputeCdr', { session, reason: 'WRONG_PRICE', admitted }))
      .toContain('because the price was wrong');
    expect(said('UpholdCdr', { session })).toContain('maintained the disputed charge');
    expect(said('VoteDispute', { session, upholds: true })).toContain('to uphold the charge');
    expect(said('VoteDispute', { session, upholds: false })).toContain('to credit the charge');
    expect(said('SetCreditLimit', { debtor: 'br-mar', currency: 'BRL', limit: 500_000 })).toBe(
      'Axé Recarga set a credit limit of R$5,000.00 for Maré Elétrica.',
    );
    expect(said('SetCreditLimit', { debtor: 'br-mar', currency: 'BRL' })).toBe(
      'Axé Recarga removed its BRL credit limit for Maré Elétrica.',
    );
    expect(said('SnoozeTrip', { trip, until: '2026-11-23T14:00:00Z' })).toBe(
      'Axé Recarga paused trip ab12cd on the waiting list until 23 Nov, 14:00 UTC.',
    );
  });

  test('even when it or its body came later than this page', () => {
    expect(said('Later\u202eKind', {})).toBe(
      'Axé Recarga submitted a transaction of the unknown type “Later\\u202eKind”.',
    );
    expect(said('constructor', {})).toContain('unknown type “constructor”');
    expect(said('AnswerLeg', { leg: 7 })).toContain('unknown type “AnswerLeg”');
    expect(said('AnswerLeg', answer, refused('A_NEW_RULE'))).toContain('because a new rule.');
  });
});

test('A change of members names the company', () => {
  const keys = { member: { company: 'br-mar' } };
  const changed = (kind: string, body: unknown) =>
    sentenceOfRules([{ kind: 'MembersChanged', body: { concluded: { change: { kind, body } } } }], english);
  expect(changed('Admit', { member: keys })).toBe('Maré Elétrica is now a member.');
  expect(changed('Replace', { company: 'br-axe', successor: keys }))
    .toContain('Maré Elétrica has replaced Axé Recarga');
  expect(changed('ReplaceKeys', { keys })).toContain('Maré Elétrica has changed its keys');
  for (const kind of ['Suspend', 'Remove', 'Depart', 'Rotate']) {
    expect(changed(kind, { company: 'br-mar' }), kind).toContain('Maré Elétrica');
  }
  expect(changed('Recover', {})).toContain('The membership has changed');
});

test('A request is an ad hoc session if its window has begun, unless it replaces a stop', () => {
  const legs = [{ evse: 'br-mar/evse-1', window: { from: '2026-11-23T14:00:00Z' } }];
  const at = (clock: string) => ({ time: `2026-11-23T${clock}Z` });
  expect(said('ProposeTrip', { legs }, at('13:59:59'))).toContain('a trip with 1 stop');
  expect(said('ProposeTrip', { legs }, at('14:00:00'))).toContain('to charge at once');
  expect(said('ProposeTrip', { legs, replaces: trip }, at('14:00:00')))
    .toBe('Axé Recarga requested 1 new stop for trip ab12cd, at Rio Real.');
});

test('A rejection has the reader’s times and names', () => {
  const raw = 'br-mar/evse-1 de br-mar: 2026-11-23T14:00:00.000Z/2026-11-23T15:00:00.000Z, '
    + `2026-11-23T14:01:02.345Z. ${trip}. Um no-show, br-xyz.`;
  expect(new Telling({ ...portuguese, zone: 'America/Recife' }).message(raw).replace(/\s/g, ' ')).toBe(
    'Rio Real de Maré Elétrica: 23/11 11:00 – 12:00 BRT, 23/11/2026, 11:01:02 BRT. ab12cd. Um no-show, br-xyz.',
  );
});

test('Companies and places have their names, an EVSE that of its site', () => {
  const evses = [{ id: 'br-mar/evse-1' }];
  const known = namesOf(
    [{ id: 'br-axe', name: 'Axé Recarga' }, { id: 'br-new', name: '' }],
    [{ id: 'br-mar/rio', name: 'Rio Real', evses }],
  );
  expect([...known]).toEqual([
    ['br-axe', 'Axé Recarga'],
    ['br-mar/rio', 'Rio Real'],
    ['br-mar/evse-1', 'Rio Real'],
  ]);
});

test('What the rules did is told once, and bookkeeping is not', () => {
  const expired = { kind: 'TripExpired', body: { trip } };
  expect(sentenceOfRules([expired, { kind: 'Posted', body: {} }, expired], english)).toBe(
    'A deadline passed. The request for trip ab12cd expired, and its stops are released.',
  );
  expect(sentenceOfRules([{ kind: 'Posted', body: {} }], english)).toBe(
    'A deadline passed.',
  );
});

test('For a stop that came to nothing its owner owes, or the home company when nobody came', () => {
  const broken = { owner: 'br-mar', home: 'br-axe', penalty: { amount: 500, currency: 'BRL' } };
  const owed = (reason: string) =>
    sentenceOfRules([{ kind: 'LegBroken', body: { broken: { ...broken, reason } } }], english);
  expect(owed('FAULTED')).toContain('Maré Elétrica owes Axé Recarga a penalty of R$5.00');
  expect(owed('NOT_USED')).toContain('Axé Recarga owes Maré Elétrica a penalty of R$5.00');
});

test('A phrase has an accepted and a rejected form in both languages or in neither', () => {
  for (const [key, [en, pt]] of Object.entries(phrases.table)) {
    expect(pt.split('[').length, key).toBe(en.split('[').length);
  }
});

test('Stopping reservations is not described as an outage', () => {
  const body = { evse: 'br-mar/evse-1', availability: 'AVAILABLE' };
  expect(said('SetEvseAvailability', body)).toContain('as available');
  expect(said('SetEvseAvailability', { ...body, reservable: false }))
    .toBe('Axé Recarga stopped taking reservations for a charge point at Rio Real.');
});

test('Every kind of the contract has its sentence', () => {
  const file = join(import.meta.dirname, '../../../src/Server/PublicApi/openapi.json');
  const { components } = JSON.parse(readFileSync(file, 'utf8')) as {
    components: { schemas: Record<string, { properties: Record<string, Union> }> };
  };
  const kinds = (union: Union) =>
    union.anyOf.flatMap(({ $ref }) => $ref?.split('/Ledger')[1] ?? []);
  const bodies = kinds(components.schemas.Transaction!.properties.body!);
  expect(bodies).toContain('DisputeCdr');
  expect(bodies.filter((kind) => !(kind in deeds))).toEqual([]);
  const consequences = kinds(components.schemas.LedgerEffect!.properties.body!);
  expect(Object.keys(effects).filter((kind) => !consequences.includes(kind))).toEqual([]);
});
