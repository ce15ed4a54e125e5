import { expect, test, vi } from 'vitest';
import { request, type Fetch } from './http';

const hang: Fetch = (_, init) => new Promise((_, reject) => {
  init?.signal?.addEventListener('abort', () => reject(new Error('aborted')));
});

test('a request can be aborted without AbortSignal.any', async () => {
  const any = vi.spyOn(AbortSignal, 'any');
  const stop = new AbortController();
  const pending = request('/v1/places', { fetch: hang, signal: stop.signal });
  stop.abort(new Error('left the page'));

  await expect(pending).rejects.toThrow('left the page');
  expect(any).not.toHaveBeenCalled();
});

test('a timeout counts as no response', async () => {
  const pending = request('/', { fetch: hang, timeoutMs: 1 });
  vi.advanceTimersByTime(1);

  await expect(pending).rejects.toMatchObject({ status: 0 });
});

test.each([
  ['{"detail":"No such trip."}', 'No such trip.'],
  ['<html>Bad gateway</html>', 'HTTP 502'],
])('the error %s becomes a message', async (body, message) => {
  const fetch = () => Promise.resolve(new Response(body, { status: 502 }));

  await expect(request('/', { fetch })).rejects.toMatchObject({ status: 502, message });
});
