import { expect, test } from 'vitest';
import { time } from '../../shared/format';
import type { HttpError } from '../../shared/http';
import { Control } from '../src/control';
import { urlOf } from '../src/routes';

const answering = (status: number, body: string) =>
  new Control(() => Promise.resolve(new Response(body, { status })));
const refusal = async (control: Control) =>
  control.submit('CreditCdr', {}).then(() => null, (cause: unknown) => cause as HttpError);

test('a refusal says why in the words of the node', async () => {
  expect((await refusal(answering(409, '{"explanation":"the dispute has ended"}')))?.message)
    .toBe('the dispute has ended');
  expect((await refusal(answering(403, '{"detail":"This needs the role money"}')))?.message)
    .toBe('This needs the role money');
  expect((await refusal(answering(502, '<html>')))?.message).toBe('HTTP 502');
});

test('a rejection has its times in the time zone of the user', async () => {
  const detail = 'From 2027-01-08 14:20 (UTC-03:00) until 2027-01-08T18:00:00.000Z.';
  expect((await refusal(answering(400, JSON.stringify({ detail }))))?.message).toBe(
    `From ${time('2027-01-08T17:20Z', 'minute', 'en')} until ${time('2027-01-08T18:00Z', 'full', 'en')}.`);
});

test('a node that does not answer is told from one that refuses', async () => {
  const away = new Control(() => Promise.reject(new TypeError('failed to fetch')));
  expect((await refusal(away))?.status).toBe(0);
});

test('before there is a network the rest is shown', async () => {
  const control = new Control((input) => Promise.resolve(
    input.endsWith('/money') ? new Response('{}', { status: 503 }) : new Response('[]')));
  expect((await control.facts()).accounts).toBeNull();
});

test('values go into the path or the query, and stay text', () => {
  expect(urlOf('/ocpi/connections/{name}/trace', { name: 'a/b?$&', bodies: true, after: undefined }))
    .toBe('/control/v1/ocpi/connections/a%2Fb%3F%24%26/trace?bodies=true');
  expect(urlOf('/evses', { location: 'br-aaa/x&y=1' }))
    .toBe('/control/v1/evses?location=br-aaa%2Fx%26y%3D1');
  expect(urlOf('/status', undefined)).toBe('/control/v1/status');
});

test('a rules vote ends the restriction and removes the auditors explicitly', async () => {
  const sent: unknown[] = [];
  const control = new Control((url, init) => {
    sent.push([url, JSON.parse(init?.body as string)]);
    return Promise.resolve(new Response('{}'));
  });
  const kept = { restrictedAudit: true, reverseCharge: true, auditors: [{ name: 'ipe', key: 'aa' }] };
  await control.voteForRules({}, { monthEnd: true });
  await control.voteForRules(kept, {});
  const vote = (rules: object) => ({ kind: 'SetRules', body: { rules } });
  expect(sent).toEqual([
    ['/control/v1/transactions?noAuditors=true',
      vote({ restrictedAudit: false, reverseCharge: false, monthEnd: false })],
    ['/control/v1/transactions?noAuditors=false', vote(kept)],
  ]);
});
