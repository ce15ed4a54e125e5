import { expect, test } from 'vitest';
import { HttpError } from '../../shared/http';
import { forEachSession, mayBillAll } from '../src/sessions/decisions';
import { loadReviews, type CpoSession, type ReviewPage } from '../src/sessions/history';

const sessions = (...ids: string[]) => ids.map((id) => ({ id }) as CpoSession);

test('the review list keeps its order, and lists a session that moved to the next page once', async () => {
  const read = ({ before }: { before?: number }) => Promise.resolve((before === 2
    ? { items: sessions('b', 'c'), before: null }
    : { items: sessions('a', 'b'), before: 2 }) as ReviewPage);

  expect(await loadReviews(read, 5)).toEqual({ items: sessions('a', 'b', 'c'), before: null });
  expect(await loadReviews(read, 1)).toEqual({ items: sessions('a', 'b'), before: 2 });
});

test('a cause can be billed only if one of its sessions may have a proposal', () => {
  const held = (code: string, proposal?: object) => ({ hold: { causes: [{ code }], proposal } }) as CpoSession;
  const rows = [held('no-payer'), held('impossible-energy'), held('impossible-energy', {})];

  expect(mayBillAll(rows, 'no-payer', 1)).toBe(false);
  expect(mayBillAll(rows, 'no-payer', 2)).toBe(true);
  expect(mayBillAll(rows, 'impossible-energy', 2)).toBe(true);
});

test('a decision goes on after a rejected session, and stops after another failure', async () => {
  const decide = (status: number) => forEachSession(sessions('a', 'b', 'c'), ({ id }) =>
    (id === 'b' ? Promise.reject(new HttpError(status, 'no')) : Promise.resolve(id)));

  expect(await decide(422)).toMatchObject({ done: ['a', 'c'], rejected: [{ session: { id: 'b' } }] });
  await expect(decide(503)).rejects.toThrow('no');
});
