import { get, writable } from 'svelte/store';
import { describe, expect, test, vi } from 'vitest';
import { readBlockSummary, readTransaction, type BlockSummary, type Entry } from '../src/api';
import { blockFeed } from '../src/blockFeed';
import { Limits } from '../src/limits';
import { headlineOf } from '../src/sentences/headline';

const header: Entry = { index: 0, type: 'SEAL', transaction: null, effects: [], withheld: null };
const rule = (kind: string): Entry => ({ ...header, type: 'RULE', effects: [{ kind, body: {} }] });
const entry = (kind: string, code = 'APPLIED'): Entry => ({
  ...header,
  type: 'TRANSACTION',
  transaction: readTransaction({ id: 'a', height: 1, index: 0, kind, outcome: { code } }, ''),
});

describe('The headline of a block', () => {
  test.each([
    ['a trip over a tariff', entry('ProposeTrip'), entry('PutTariff'), 1],
    ['an unknown kind over a meter reading', entry('Later'), entry('ReportMeter'), 1],
    ['the loser of a race', entry('ProposeTrip', 'WINDOW_TAKEN'), entry('ProposeTrip'), 1],
    ['a closed period over a trip', rule('PeriodClosed'), entry('ProposeTrip'), 1],
    ['any transaction over a heartbeat', entry('ReportMeter'), rule('Heartbeat'), 0],
  ])('prefers %s', (_, best, other, more) => {
    expect(headlineOf([other, best, header])).toEqual({ entry: best, more });
    expect(headlineOf([best, other, header])).toEqual({ entry: best, more });
  });

  test('is absent if no entry has a sentence', () => {
    expect([[], [header], [rule('Later'), header]].map(headlineOf)).toEqual([null, null, null]);
  });
});

describe('The feed of live blocks', () => {
  function start() {
    const source = writable({ blocks: [] as BlockSummary[] });
    const readLog = vi.fn(() => Promise.resolve([entry('ProposeTrip'), header]));
    const feed = blockFeed(source, 4, readLog);
    const add = (height: number, entries = 2) => {
      const block = readBlockSummary({ height, digest: `d${height}`, time: '', entries }, '');
      source.update(({ blocks }) => ({ blocks: [block, ...blocks] }));
    };
    return { source, feed, readLog, add, stop: feed.subscribe(() => {}) };
  }

  test('limits its requests at ten blocks a second, and rests at the newest block', async () => {
    const { feed, readLog, add } = start();
    for (let height = 1; height <= 600; height++) {
      add(height);
      await vi.advanceTimersByTimeAsync(100);
    }
    await vi.runAllTimersAsync();
    expect(readLog.mock.calls.length).toBeLessThanOrEqual(4 * 61);
    expect(get(feed).map(({ block }) => block.height)).toEqual([600, 599, 598, 597]);
  });

  test('loads a block once, and never an empty or a large one', async () => {
    const { feed, readLog, add } = start();
    add(1);
    add(2, 1);
    add(3, Limits.headlineEntriesMax + 1);
    await vi.runAllTimersAsync();
    expect(readLog).toHaveBeenCalledTimes(1);
    expect(get(feed).map(({ headline }) => headline !== null)).toEqual([false, false, true]);
  });

  test('shows a block that fails to load, and tries again', async () => {
    const { feed, readLog, add } = start();
    readLog.mockRejectedValueOnce(new Error('The node is down.'));
    add(1);
    await vi.advanceTimersByTimeAsync(Limits.feedRetryMs - 1);
    expect(get(feed)).toMatchObject([{ headline: null }]);
    await vi.runAllTimersAsync();
    expect(get(feed)).toMatchObject([{ headline: { more: 0 } }]);
  });

  test('becomes empty with its source', async () => {
    const { source, feed, add } = start();
    add(1);
    source.set({ blocks: [] });
    await vi.runAllTimersAsync();
    expect(get(feed)).toEqual([]);
  });

  test('stops when it is no longer displayed', async () => {
    const { readLog, add, stop } = start();
    add(1);
    add(2);
    stop();
    await vi.runAllTimersAsync();
    expect(readLog).toHaveBeenCalledTimes(1);
  });
});
