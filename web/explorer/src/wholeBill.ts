// A bill with all that its amount follows from.
import {
  ApiError, readDispute, type Api, type Cdr, type Dispute, type Leg, type Transaction,
} from './api';
import { isAdHoc, replacedTrip } from './adHoc';
import type { Price } from './bill';
import { checkBill, tableOf, unconditionalPrices, type BillCheck } from './billCheck';
import { maybe, text } from './reading';

export interface WholeBill {
  cdr: Cdr;
  isAdHoc: boolean;
  check: BillCheck | null;
  /** What the check went by. */
  prices: Price[] | null;
  /** For an ad hoc session: its own time, and the cap of its voucher. */
  leg: Pick<Leg, 'window' | 'priceCap'> | null;
  /** Undefined: the node did not say it. */
  idlePermille: number | null | undefined;
  /** The transaction that the bill followed from, where this node still has it. */
  issued: Transaction | null;
}

/** Whether a bill is the one that followed from a transaction. */
export function isIssued(cdr: Cdr, issued: Transaction): boolean {
  return issued.effects.some(({ kind, body }) => {
    const told = kind === 'CdrIssued' ? (body as { cdr: Cdr & { session: string } }).cdr : null;
    return told?.session === cdr.id && told.home === cdr.home && told.evse === cdr.evse
      && cdr.owner === cdr.evse.split('/')[0]
      && told.tariff === cdr.tariff && told.energyWh === cdr.energyWh
      && told.total.amount === cdr.total.amount && told.total.currency === cdr.total.currency
      && told.period.from === cdr.period.from && told.period.until === cdr.period.until;
  });
}

/** What old history has no more, or this node cannot prove, only makes the check a part. */
async function maybeThere<T>(asked: Promise<T>): Promise<T | undefined> {
  try {
    return await asked;
  } catch (cause) {
    if (cause instanceof ApiError && cause.failure === 'refused') {
      return undefined;
    }
    throw cause;
  }
}

export async function readBill(
  api: Pick<Api, 'cdr' | 'cdrRow' | 'pinnedTariff' | 'transaction' | 'trip'>, id: string,
  signal?: AbortSignal,
): Promise<WholeBill> {
  const [trip = '', number] = id.split('/');
  const cdr = await api.cdr(id, signal);
  const [pinned, whole, row, issued] = await Promise.all([
    maybeThere(api.pinnedTariff(tableOf(cdr), cdr.tariff, signal)),
    cdr.voucher === null ? maybeThere(api.trip(trip, signal)) : undefined,
    maybeThere(api.cdrRow(id, signal)),
    cdr.transaction === null ? undefined : maybeThere(api.transaction(cdr.transaction, signal)),
  ]);
  const prices = unconditionalPrices(pinned ?? null);
  const leg = cdr.voucher === null
    ? whole?.legs.find((each) => String(each.number) === number) ?? null
    : { window: cdr.period, priceCap: cdr.cap };
  const request = whole && isAdHoc(whole.legs, whole.proposedAt)
    ? await maybeThere(api.transaction(trip, signal))
    : undefined;
  return {
    cdr,
    isAdHoc: cdr.voucher !== null || (request !== undefined && replacedTrip(request) === undefined),
    prices,
    leg,
    idlePermille: row?.idlePermille,
    check: checkBill(cdr, prices, leg, row?.idlePermille),
    issued: issued ?? null,
  };
}

export interface WholeDispute {
  dispute: Dispute | null;
  /** When the rules end it, if nobody does before. */
  until: string | null;
}

/** Of a session's bill, or of the penalty for a leg. */
export async function readWholeDispute(
  api: Pick<Api, 'row'>, id: string, signal?: AbortSignal,
): Promise<WholeDispute> {
  const dispute = maybe(readDispute)(await api.row('dispute', id, signal), 'row');
  const until = dispute?.endedAt === null
    ? await api.row('deadline', JSON.stringify({ kind: 'DISPUTE', id }), signal)
    : null;
  return { dispute, until: maybe(text)(until, 'row') };
}
