// Bills of the made-up network, and the rows of its state that the page reads.
import { brl, hash, ids, rowOfSite, simplePrices } from './places.mjs';

export const chargedWh = (number) => 30_480 + 2_500 * number;

/** 2.19 per kWh and 1.50 once; the bill of every third stop lies by one real. */
export const totalOf = (energyWh, number) =>
  brl(Math.round((energyWh * 219) / 1000 + 150) + (number === 3 ? 100 : 0));

export function rowOf(table, key) {
  switch (table) {
    case 'location':
      return rowOfSite(key);
    case 'tariff-content':
      return { row: { currency: 'BRL', elements: [{ components: simplePrices }] } };
    case 'rules':
      return { row: { version: 1, gridMs: 300_000, leadMs: 900_000, acceptanceMs: 259_200_000 } };
    case 'dispute':
    case 'rules-vote':
      return { row: null };
    default:
      return { row: {} };
  }
}

export function cdrOf(trips, id) {
  const [trip, number] = id.split('/');
  const whole = trips.find((each) => each.id === trip);
  const leg = whole?.legs.find((each) => String(each.number) === number);
  return leg?.cdr && {
    ...leg.cdr,
    session: id,
    home: whole.home,
    owner: leg.owner,
    evse: leg.evse,
    location: leg.location,
    tariff: hash('simple'),
    period: { from: leg.session.startedAt, until: leg.session.endedAt },
    lines: simplePrices.map(({ type, priceMicros }) => (
      { type, priceMicros, volume: type === 'ENERGY' ? leg.cdr.energyWh : 1, costMicros: 0 }
    )),
    issuedAt: leg.session.endedAt,
    ...(leg.cdr.state === 'SETTLED' ? { settledIn: '1' } : {}),
  };
}

/** Nets all bills that there are; of three companies one pays two, or two pay one. */
export function settle(trips, from, until) {
  const nets = Object.fromEntries(ids.map((id) => [id, 0]));
  const debts = [];
  for (const trip of trips) {
    for (const { owner, cdr } of trip.legs.filter((leg) => leg.cdr !== null)) {
      cdr.state = 'SETTLED';
      nets[trip.home] -= cdr.total.amount;
      nets[owner] += cdr.total.amount;
      debts.push({ from: trip.home, to: owner, amount: cdr.total });
    }
  }
  const [alone, ...others] = ids.toSorted((a, b) => Math.abs(nets[b]) - Math.abs(nets[a]));
  return {
    period: '1',
    state: 'CLOSED',
    currency: 'BRL',
    currencies: ['BRL'],
    from,
    until,
    positions: ids.map((company) => ({ company, net: brl(nets[company]) })),
    payments: others.map((other, i) => ({
      number: i + 1,
      from: nets[alone] < 0 ? alone : other,
      to: nets[alone] < 0 ? other : alone,
      amount: brl(Math.abs(nets[other])),
      state: i === 0 ? 'CONFIRMED' : 'REPORTED',
      reference: hash(`pix ${i}`),
    })),
    transaction: hash('close 1'),
    debts: debts.filter((each) => each.from !== each.to),
  };
}
