import { expect, test } from 'vitest';
import { deadlineMs, loadReviews, type CpoSession } from '../src/sessions/history';

const held = (id: string, deadline: string | null) => ({ id, hold: { deadline } }) as CpoSession;

test('the most urgent session comes first, even from the last page', async () => {
  const first = { items: [held('new', '2027-02-01T00:00:00Z'), held('own', null)], before: 7 };
  const last = { items: [held('old', '2027-01-01T00:00:00Z')], before: null };

  const rows = await loadReviews(({ before }) => Promise.resolve(before === 7 ? last : first));

  expect(rows.sort((a, b) => deadlineMs(a) - deadlineMs(b)).map(({ id }) => id))
    .toEqual(['old', 'new', 'own']);
});
