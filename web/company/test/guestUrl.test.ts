import { expect, test } from 'vitest';
import { isGuestUrl } from '../src/ocpi/model';

test.each([
  ['https://pay.example/{evse_uid}', true],
  ['https://pay.example:8443?at={location_id}&id={evse_id}', true],
  ['http://pay.example/{evse_uid}', false],
  ['https://pay.example/{location_id}', false],
  ['https://{evse_uid}.example/{evse_uid}', false],
  ['https://me@pay.example/{evse_uid}', false],
  ['https://pay.example/{evse_uid}/{other}', false],
  ['https://pay.example/a b/{evse_uid}', false],
])('the payment page %s is valid: %s', (url, isValid) => {
  expect(isGuestUrl(url)).toBe(isValid);
});
