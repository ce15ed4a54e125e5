// A company's day as the control API tells it, for tests that change one thing of it.
import type { Facts, Published, Rules } from '../src/answers';

export const nowMs = Date.parse('2026-12-24T12:00:00Z');
const later = '2027-01-10T12:00:00Z';

export const evse = (name: string): Published[] => [
  {
    kind: 'PutEvse',
    body: {
      evse: `br-aaa/${name}`, location: 'br-aaa/feira', stationKey: '', connectors: [],
      tariff: 'br-aaa/dc',
    },
  },
  {
    kind: 'SetEvseAvailability',
    body: { evse: `br-aaa/${name}`, availability: 'AVAILABLE', validUntil: later },
  },
];

const rules: Rules = {
  version: 1, validityMaxMs: 0, decisionMaxMs: 0, horizonMs: 0, gridMs: 0, leadMs: 0,
  sessionGraceMs: 0, acceptanceMs: 0, creditLimit: 0, clockFactor: 1,
};

export const calm: Facts = {
  signIn: { company: 'br-aaa', roles: ['look'], until: null, explorer: null, account: null },
  status: {
    phase: 'RUNNING', height: 9, networkHeight: 9, clockFactor: 1, ledgerNow: '',
    members: ['br-aaa', 'br-bbb', 'br-ccc'], reachable: ['br-bbb', 'br-ccc'], guilty: [],
    notVoting: '', company: 'br-aaa', candidates: [], network: '', tip: '', stateRoot: '',
    pending: 0, counters: {}, problems: [], health: [],
  },
  stations: [{
    id: 'feira', online: true,
    evses: [{ uid: 'feira-1', status: 'AVAILABLE', reservation: null, acknowledged: [] }],
  }],
  published: [
    {
      kind: 'PutLocation',
      body: {
        location: 'br-aaa/feira', name: 'Feira', address: 'BR-324', city: 'Feira',
        latitudeE6: 0, longitudeE6: 0, timeZone: 'America/Bahia',
      },
    },
    ...evse('feira-1'),
  ],
  accounts: {
    period: 2, from: '2026-12-24T00:00:00Z', positions: [], payments: [], forecast: [], open: [],
    disputes: [], limits: [], unaccepted: [], unpaid: [], running: [], overdue: [],
  },
  network: {
    phase: 'RUNNING', self: 'br-aaa', members: ['br-aaa', 'br-bbb', 'br-ccc'], names: {},
    candidates: [], proposals: [], founding: '', troubles: [], upgrade: null, parties: [],
    recoveryKey: null,
  },
  rules: { rules, votesNeeded: 2, asked: [] },
  running: [],
  devices: [],
  atMs: nowMs,
};
