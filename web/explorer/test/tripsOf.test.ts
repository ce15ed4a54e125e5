import { expect, test } from 'vitest';
import { tripsOf } from '../src/tripsOf';

const [id, one, other] = ['0'.repeat(64), 'a'.repeat(64), 'b'.repeat(64)];

test.each([
  ['ProposeTrip', { legs: [{ evse: 'br-aaa/x' }] }, [id]],
  ['CancelTrip', { trip: one, leg: 2 }, [one]],
  ['AcceptCdr', { session: `${one}/1/1` }, []],
  ['DisputeCdr', { session: `${one}/1` }, [one]],
  ['AcceptLegs', { legs: [`${one}/1`, `${other}/1`, `${one}/2`] }, [one, other]],
  ['AnswerLeg', { leg: '../1' }, []],
  ['Leave', null, []],
])('The page of %s leads to the trips that it names', (kind, body, trips) => {
  expect(tripsOf({ kind, id, body })).toEqual(trips);
});
