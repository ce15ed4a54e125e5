// What the pages of a trip, a bill, a dispute, a settlement and a site say that the state proves.
import { equal } from '../../shared/proof/equal';
import type { Rows } from '../../shared/proof/state';
import {
  isRefused, readDispute, readPinnedTariff, readSiteRow, readTariff, type Location, type OpenHours,
  type Settlement, type Tariff, type Transaction, type Trip,
} from './api';
import type { components } from './api-types';
import { chargingMsOf, tableOf, unconditionalPrices } from './billCheck';
import type { Claim } from './claims';
import type { WholeBill, WholeDispute } from './wholeBill';

type Contract = components['schemas'];
type CdrRow = Contract['LedgerCdr'];

interface TripRow {
  id: string; home: string; state: string; proposedAt: string; decideBy: string;
  legs: {
    number: number; state: string; attempt: number; movedFrom?: string; replacedBy?: string;
    request: Contract['LedgerLegRequest'];
  }[];
}

interface SessionRow {
  state: string; start: { at: string; meterWh: number }; lastAt: string; lastMeterWh: number;
}

const ownerOf = (id: string) => id.split('/')[0];

/** A row that names its period is not written again: the period's row proves that it is settled. */
async function standingCdr(rows: Rows, id: string): Promise<CdrRow | null> {
  const cdr = await rows('cdr', id) as CdrRow | null;
  if (cdr?.dueIn === undefined) {
    return cdr;
  }
  const period = await rows('period', cdr.dueIn) as Contract['LedgerPeriod'] | null;
  return period === null || period.state === 'OPEN'
    ? cdr
    : { ...cdr, state: 'SETTLED', settledIn: cdr.dueIn };
}

type Reported = { dispute?: string | null; remaining: unknown } | null | undefined;

/** An older node reports no disputes or remaining amounts, so only reported ones are verified. */
async function disputeOf(rows: Rows, id: string, shown: Reported): Promise<object> {
  const row = shown?.dispute || shown?.remaining
    ? await rows('dispute', id) as { state: string; admitted: unknown; lowered?: unknown } | null
    : null;
  const remaining = row?.state === 'CREDITED' ? row.admitted : row?.lowered;
  return { dispute: shown?.dispute ? row?.state : null, remaining: shown?.remaining ? remaining : null };
}

async function feeOf(rows: Rows, id: string, shown: Reported): Promise<object | null> {
  const row = shown ? await rows('broken-leg', id) as Contract['LedgerBrokenLeg'] | null : null;
  const kind = row?.reason === 'NOT_USED' ? 'NO_SHOW' : 'PENALTY';
  return row && { kind, total: row.penalty, ...await disputeOf(rows, id, shown) };
}

async function chargeOf(rows: Rows, id: string, shown: Trip): Promise<object> {
  const leg = shown.legs.find((each) => each.cdr?.id === id);
  const dispute = await disputeOf(rows, id, leg?.cdr);
  const [session, cdr] = await Promise.all([rows('session', id), standingCdr(rows, id)]) as
    [SessionRow | null, CdrRow | null];
  return {
    session: session && {
      id, state: session.state, startedAt: session.start.at,
      endedAt: session.state === 'COMPLETED' ? session.lastAt : null,
      energyWh: session.lastMeterWh - session.start.meterWh,
    },
    cdr: cdr && { id, total: cdr.total, energyWh: cdr.energyWh, state: cdr.state, ...dispute },
  };
}

/** Of the trip that was asked for, whichever the node answered with. */
export const tripClaim = (id: string): Claim<Trip> => ({
  said: ({ reason, transaction, legs, ...trip }) => ({
    ...trip,
    legs: legs.map(({ location, transactions, changes, session, cdr, ...leg }) => ({
      ...leg,
      session: session && { ...session, transaction: null },
      cdr: cdr && { ...cdr, transaction: null },
    })),
  }),
  async truth(rows, shown) {
    const trip = await rows('trip', id) as TripRow | null;
    return trip && {
      id, home: trip.home, state: trip.state, proposedAt: trip.proposedAt, decideBy: trip.decideBy,
      legs: await Promise.all(trip.legs.map(async ({
        number, state, attempt, movedFrom, replacedBy, request,
      }) => ({
        number, state, evse: request.evse, owner: ownerOf(request.evse), window: request.window,
        energyWh: request.energyWh, priceCap: request.priceCap, movedFrom, replacedBy,
        fee: await feeOf(rows, `${id}/${number}`, shown.legs[number - 1]?.fee),
        ...(attempt > 0 && await chargeOf(rows, `${id}/${number}/${attempt}`, shown)),
      }))),
    };
  },
});

/** Of a trip that the rules refused there is nothing but what was asked for. */
export function fitsRefusal(trip: Trip, proposal: Transaction): boolean {
  // While the reader goes from one trip to another, the two may be of different ones.
  if (!isRefused(proposal) || trip.id !== proposal.id) {
    return true;
  }
  const { legs = [] } = proposal.body as { legs?: Contract['LedgerLegRequest'][] };
  return trip.state === 'REFUSED' && trip.home === proposal.company && equal(
    trip.legs.map(({ state, evse, window, energyWh, priceCap, session, cdr, fee }) =>
      ({ state, evse, window, energyWh, priceCap, session, cdr, fee })),
    legs.map(({ evse, window, energyWh, priceCap }) =>
      ({ state: 'RELEASED', evse, window, energyWh, priceCap })),
  );
}

async function voucherCapOf(rows: Rows, id: string): Promise<Contract['Money'] | undefined> {
  const row = await rows('report', id) as { report: Contract['LedgerReportCharge'] } | null;
  return row?.report.voucher.voucher.cap;
}

/** The bill, and all that it is computed from. */
export const billClaim: Claim<WholeBill> = {
  said: ({ cdr: { location, price, transaction, cap, ...cdr }, prices, leg, idlePermille }) => ({
    ...cdr, prices, window: leg?.window, priceCap: leg?.priceCap, idlePermille,
    chargingMs: prices && price && chargingMsOf(price),
  }),
  async truth(rows, { cdr: { id, dispute, remaining, price }, prices, leg, idlePermille }) {
    const [trip = '', number] = id.split('/');
    const [cdr, whole] = await Promise.all([standingCdr(rows, id), rows('trip', trip)]) as
      [CdrRow | null, TripRow | null];
    if (cdr === null || leg === null) {
      return null;
    }
    // Without the list the page says that it computed only a part.
    const [tariff, priced] = await Promise.all([
      prices && rows(tableOf({ price }), cdr.tariff), prices && price && rows('cdr-price', id),
    ]);
    const request = cdr.voucher === undefined
      ? whole?.legs.find((each) => String(each.number) === number)?.request
      : { window: cdr.period, priceCap: await voucherCapOf(rows, id) };
    return {
      id, home: cdr.home, owner: ownerOf(cdr.evse), evse: cdr.evse, tariff: cdr.tariff,
      period: cdr.period, issuedAt: cdr.issuedAt, settledIn: cdr.settledIn?.toString(),
      total: cdr.total, energyWh: cdr.energyWh, state: cdr.state, voucher: cdr.voucher,
      reverseChargedTax: cdr.reverseChargedTax, ...await disputeOf(rows, id, { dispute, remaining }),
      idlePermille: idlePermille === undefined ? null : cdr.idlePermille,
      lines: cdr.lines.map(({ costMicros, ...line }) => line),
      prices: unconditionalPrices(readPinnedTariff({ row: tariff }, '')),
      chargingMs: priced && chargingMsOf(priced as Contract['LedgerCdrPrice']),
      window: request?.window, priceCap: request?.priceCap,
    };
  },
};

/** The id is that of a session or of a leg. */
async function hasCharge(rows: Rows, id: string): Promise<boolean> {
  const [trip = '', , attempt] = id.split('/');
  return await (attempt === undefined ? rows('trip', trip) : rows('cdr', id)) !== null;
}

/** That there is no dispute is claimed too, unless it may have left the state with its charge. */
export const disputeClaim = (id: string): Claim<WholeDispute> => ({
  said: (shown) => shown,
  async truth(rows) {
    const row = await rows('dispute', id);
    if (row === null) {
      return await hasCharge(rows, id) ? {} : null;
    }
    return {
      dispute: readDispute(row, 'row'), until: await rows('deadline', { kind: 'DISPUTE', id }),
    };
  },
});

export const settlementClaim = (period: string): Claim<Settlement> => ({
  said: ({ transaction, debts, ...settlement }) => settlement,
  async truth(rows) {
    const row = await rows('period', Number(period)) as Contract['LedgerPeriod'] | null;
    return row && {
      period: String(row.number), state: row.state, from: row.from, until: row.until,
      currencies: [...new Set(row.positions.map(({ net }) => net.currency))],
      month: row.month, timeZone: row.timeZone, positions: row.positions,
      payments: row.payments.map(({ number, from, to, amount, state, referenceHash, kind }) =>
        ({ number, from, to, amount, state, reference: referenceHash, kind })),
    };
  },
});

export const hoursClaim = (site: string): Claim<{ hours: OpenHours | null } | null> => ({
  said: (shown) => shown,
  truth: async (rows) => readSiteRow({ row: await rows('location', site) }, ''),
});

/** Which price list each plug of a site has, and those lists. */
export interface SitePrices { plugs: { evse: string; tariffs: string[] }[]; lists: Tariff[] }

export function pricesOf(site: Location | undefined, all: readonly Tariff[]): SitePrices {
  const plugs = (site?.evses ?? []).map(({ id, connectors }) =>
    ({ evse: id, tariffs: connectors.map(({ tariff }) => tariff) }));
  return { plugs, lists: all.filter(({ id }) => plugs.some(({ tariffs }) => tariffs.includes(id))) };
}

async function tariffOf(rows: Rows, id: string): Promise<Tariff | null> {
  const hash = await rows('tariff', id) as string | null;
  if (hash === null) {
    return null;
  }
  const simple = await rows('tariff-content', hash) as Contract['LedgerTariff'] | null;
  const ocpi = simple ? null : await rows('ocpi-tariff-content', hash) as { currency: string } | null;
  return readTariff({
    id, hash, currency: (simple ?? ocpi)?.currency, ocpi,
    elements: simple?.elements.map(({ components }) => ({ priceComponents: components })),
  }, 'row');
}

export const pricesClaim = (site: string): Claim<SitePrices> => ({
  said: (shown) => shown,
  async truth(rows, shown) {
    const [plugs, lists] = await Promise.all([
      Promise.all(shown.plugs.map(async ({ evse }) => {
        const row = await rows('evse', evse) as { published: Contract['LedgerPutEvse'] } | null;
        const put = row?.published;
        return put?.location === site
          ? { evse, tariffs: put.connectors.map(({ tariff }) => tariff ?? put.tariff) }
          : null;
      })),
      Promise.all(shown.lists.map(({ id }) => tariffOf(rows, id))),
    ]);
    return { plugs, lists };
  },
});
