// A company's day as the control API tells it, for tests that change one thing of it.
import type { Facts, Rules } from '../src/answers';

export const nowMs = Date.parse('2026-12-24T12:00:00Z');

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
  accounts: {
    period: 2, from: '2026-12-24T00:00:00Z', positions: [], payments: [], forecast: [], open: [],
    disputes: [], limits: [], unaccepted: [], unpaid: [], running: [], overdue: [],
  },
  network: {
    phase: 'RUNNING', self: 'br-aaa', members: ['br-aaa', 'br-bbb', 'br-ccc'], names: {},
    candidates: [], proposals: [], founding: '', troubles: [], upgrade: null, parties: [],
    recoveryKey: null, identityKey: '',
  },
  rules: { rules, votesNeeded: 2, asked: [], publicAuditAt: null },
  ocpi: null,
  atMs: nowMs,
};
