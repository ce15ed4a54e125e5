import { expect, test } from 'vitest';
import { link, parseAddress } from './router';

test('an ID with reserved characters survives a round trip', () => {
  const { parts, query } = parseAddress(link(['sites', 'br-aaa/a?b#c'], { q: 'São & ?', kw: '' }));

  expect(parts).toEqual(['sites', 'br-aaa/a?b#c']);
  expect([...query]).toEqual([['q', 'São & ?']]);
});

test('a malformed escape is kept as text', () => {
  expect(parseAddress('#/trips/%E0%A4%A').parts).toEqual(['trips', '%E0%A4%A']);
});
