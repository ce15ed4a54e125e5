// What the components say, rendered as text in both languages; no browser is needed for that.
import { render } from 'svelte/server';
import type { Component } from 'svelte';
import { beforeAll, expect, test, vi } from 'vitest';
import { readEvidence } from '../src/api';
import { readPolicy, readReceipt } from '../src/proofs';
import { evidence, policy, receipt } from './proofs';

type World = typeof import('../src/world');
let world: World;
let show: (name: string, props: object) => Promise<string>;

beforeAll(async () => {
  vi.stubGlobal('location', { hash: '', origin: 'http://node.example' });
  vi.stubGlobal('navigator', { languages: ['en'] });
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('removeEventListener', () => {});
  world = await import('../src/world');
  const parts = import.meta.glob<{ default: Component<object> }>('../src/parts/*.svelte');
  show = async (name, props) => {
    const part = await parts[`../src/parts/${name}.svelte`]!();
    return render(part.default, { props })
      .body.replace(/<!--.*?-->/g, '')
      .replace(/<(?!a )[^>]+>/g, ' ')
      .replace(/\s+/g, ' ');
  };
  return () => vi.unstubAllGlobals();
});

test('Evidence says who did what, where, and how the file is checked', async () => {
  const item = readEvidence(evidence('br-abc', 2), '');
  world.language.set('en');
  const text = await show('EvidenceFacts', { item });
  expect(text).toMatch(/br-abc E2 endorsed two different blocks in ballot 0\./);
  expect(text).toMatch(/Block <a href="#\/blocks\/10"[^>]*>10/);
  expect(text).toContain('href="/v1/evidence/br-abc.2.10.0"');
  expect(text).toContain('tomada audit evidence evidence-br-abc.2.10.0.json');
  world.language.set('pt-BR');
  expect(await show('EvidenceFacts', { item })).toContain('endossou dois blocos diferentes');
});

test('Evidence of two heads counts entries and has no ballot', async () => {
  world.language.set('en');
  const text = await show('EvidenceFacts', { item: readEvidence(evidence('br-abc', 5), '') });
  expect(text).toContain('Entries in the smaller checkpoint 10');
  expect(text).toContain('Identity key');
  expect(text).not.toContain('#/blocks/');
});

test('Evidence of a kind that came later shows it as the ledger spells it', async () => {
  world.language.set('en');
  const later = { ...evidence('br-abc', 1), kind: 'LATER_\u202eKIND' };
  expect(await show('EvidenceFacts', { item: readEvidence(later, '') })).toContain(
    'LATER_\\u202eKIND',
  );
});

test('A receipt says how many of whom cosigned, and the command for its file', async () => {
  const proven = (needed: number) => ({
    answer: {
      state: 'proven',
      receipt: readReceipt(receipt),
      policy: readPolicy(policy(needed)),
    },
    path: '/v1/transactions/aa/receipt',
  });
  world.language.set('en');
  const text = await show('ReceiptFacts', proven(2));
  expect(text).toContain('2 of 3 companies. Required: 2.');
  expect(text).not.toContain('Too few');
  expect(text).toContain('href="/v1/transactions/aa/receipt" download="12.tlog-proof"');
  expect(text).toContain('tomada audit verify-receipt 12.tlog-proof --policy policy.txt');
  expect(await show('ReceiptFacts', proven(3))).toMatch(/^ *Awaiting.*Too few signatures\./);
  world.language.set('pt-BR');
  expect(await show('ReceiptFacts', proven(2))).toContain('2 de 3 empresas. Mínimo: 2.');
});

test('A receipt that is not there yet says that it is waited for, and offers no file', async () => {
  const waiting = { answer: { state: 'waiting', retryMs: 1000 }, path: '/x' };
  world.language.set('en');
  const text = await show('ReceiptFacts', waiting);
  expect(text).toMatch(/Awaiting signatures The entry is in the log/);
  expect(text).not.toContain('href');
});

test('A company is marked only with evidence against it, and the mark leads there', async () => {
  world.language.set('en');
  expect((await show('Misconduct', { evidence: undefined })).trim()).toBe('');
  const mark = await show('Misconduct', { evidence: readEvidence(evidence('br-abc', 2), '') });
  expect(mark).toContain('href="#/evidence/br-abc.2.10.0"');
  expect(mark).toContain('Misconduct proven');
});

test('Positions in two currencies are summed and drawn each by itself', async () => {
  world.language.set('en');
  const net = (company: string, amount: number, currency: string) => ({
    company,
    net: { amount, currency },
  });
  const text = await show('Positions', {
    positions: [
      net('br-abc', -1800, 'BRL'),
      net('br-abc', 500, 'USD'),
      net('br-def', 1800, 'BRL'),
      net('br-def', -400, 'USD'),
    ],
  });
  expect(text).toContain('add up to R$0.00, $1.00.');
  expect(text).toContain('+$5.00');
});

test('An empty page of a list offers the next one as long as there is one', async () => {
  world.language.set('en');
  const list = { data: [], hasMore: true, full: false, loading: false, atTop: true };
  expect(await show('More', { list })).toContain('Load more');
  expect((await show('More', { list: { ...list, hasMore: false } })).trim()).toBe('');
  const end = { ...list, hasMore: false, atTop: false };
  expect(await show('More', { list: end })).toContain('Back to the start');
});

test('A break names who signed it and who was removed, and a resume raises no warning', async () => {
  const recoveries = [
    { height: 7, kind: 'RESUME', participants: ['br-aaa', 'br-bbb'], removed: [] },
    { height: 12, kind: 'BREAK', participants: ['br-aaa'], removed: ['br-bbb', 'br-ccc'] },
  ];
  world.language.set('en');
  const text = await show('Breaks', { recoveries });
  expect(text).toContain('This log has a break at block 12. Only br-aaa signed it');
  expect(text).toContain('after block 11 may be lost. It removed br-bbb, br-ccc.');
  expect(text).toContain('href="#/blocks/12"');
  expect(text).not.toContain('block 7');
  world.language.set('pt-BR');
  expect(await show('Breaks', { recoveries })).toContain('ruptura no bloco 12');
});

test('Without a quorum, the header says that the network has stopped', async () => {
  world.language.set('en');
  const connection = { state: 'live' };
  expect(await show('ConnectionState', { connection, isStopped: true })).toContain('Stopped');
  expect(await show('ConnectionState', { connection, isStopped: false })).toContain('Live');
  const offline = { connection: { state: 'offline' }, isStopped: true };
  expect(await show('ConnectionState', offline)).toContain('Offline');
});

test('A list does not call a trip partly completed if it was canceled late', async () => {
  world.language.set('en');
  const listed = (leg: object) => show('TripRows', {
    label: 'Trips',
    trips: [{
      id: 'a', home: 'br-aaa', proposedAt: '2026-11-23T10:00:00.000Z', state: 'PARTIAL',
      legs: [{ evse: 'br-bbb/one', ...leg }, { evse: 'br-bbb/two', state: 'CANCELED' }],
    }],
  });
  expect(await listed({ state: 'UNUSED' })).toContain('Not completed');
  expect(await listed({ state: 'FULFILLED', cdr: {} })).toContain('Partly completed');
});
