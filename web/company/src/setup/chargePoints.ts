// Charge points (EVSEs) as the forms edit them.
import type { PutEvse } from '../answers';
import { slug } from './api';

type Connector = PutEvse['connectors'][number];
export type ConnectorDraft = Omit<Connector, 'maxPowerW'> & { powerKw: number };

export interface PointDraft {
  /** The ID of a published EVSE, or '' for a new one. */
  existing: string;
  /** The station's OCPP connector numbers, as typed: "1" or "1,2". */
  numbers: string;
  label: string;
  tariff: string;
  connector: ConnectorDraft;
}

/** The connector types on offer, with their usual current and power. */
export const commonConnectors: Record<string, { powerType: string; powerKw: number }> = {
  IEC_62196_T2_COMBO: { powerType: 'DC', powerKw: 60 },
  IEC_62196_T2: { powerType: 'AC_3_PHASE', powerKw: 22 },
  CHADEMO: { powerType: 'DC', powerKw: 50 },
  GBT_DC: { powerType: 'DC', powerKw: 60 },
  GBT_AC: { powerType: 'AC_1_PHASE', powerKw: 7 },
  IEC_62196_T1: { powerType: 'AC_1_PHASE', powerKw: 7 },
  IEC_62196_T1_COMBO: { powerType: 'DC', powerKw: 60 },
  SAE_J3400: { powerType: 'DC', powerKw: 150 },
};

export const toDraft = ({ maxPowerW, ...rest }: Connector): ConnectorDraft =>
  ({ ...rest, powerKw: maxPowerW / 1000 });

export const fromDraft = ({ powerKw, ...rest }: ConnectorDraft): Connector =>
  ({ ...rest, maxPowerW: Math.round(powerKw * 1000) });

const numbersOf = ({ numbers }: PointDraft): number[] => numbers.split(',').map(Number);

/** Returns a new charge point that is like the last one, on the next free connector number. */
export function nextPoint(points: readonly PointDraft[], tariff: string): PointDraft {
  const last = points.at(-1);
  const used = points.flatMap(numbersOf).filter(Number.isInteger);
  return {
    existing: '',
    numbers: String(Math.max(0, ...used) + 1),
    label: '',
    tariff: last?.tariff ?? tariff,
    connector: last
      ? { ...last.connector }
      : { number: 1, standard: 'IEC_62196_T2_COMBO', powerType: 'DC', powerKw: 60 },
  };
}

/** Whether two charge points claim the same connector number or the same EVSE. */
export function hasDuplicates(points: readonly PointDraft[]): boolean {
  const claims =
    points.flatMap((each) => [...numbersOf(each), ...each.existing ? [each.existing] : []]);
  return new Set(claims).size < claims.length;
}

/** Returns the IDs of deleted locations, which the ledger keeps for their recent reservations. */
export const deletedLocations = (published: readonly PutEvse[], withdrawn: readonly PutEvse[]) =>
  withdrawn.map((each) => each.location)
    .filter((location) => !published.some((each) => each.location === location));

/**
 * Returns the EVSE of each charge point. A retry gets the same IDs, because an EVSE that already
 * has this station's key and location is not treated as taken. The ledger rejects a published or
 * withdrawn ID at another location.
 */
export function toEvses(
  points: readonly PointDraft[],
  station: { identity: string; key: string; location: string },
  published: readonly PutEvse[],
  withdrawn: readonly PutEvse[] = [],
): PutEvse[] {
  const { identity, key, location } = station;
  const stem = `${location.split('/')[0] ?? ''}/${slug(identity, 34)}`;
  const taken = new Set([
    ...published.filter((each) => each.stationKey !== key || each.location !== location)
      .map((each) => each.evse),
    ...withdrawn.map((each) => each.evse),
    ...points.map((each) => each.existing),
  ]);
  let n = 0;
  return points.map((point) => {
    const known = published.find((each) => each.evse === point.existing);
    if (known) {
      return known;
    }
    do {
      n++;
    } while (taken.has(`${stem}-${n}`));
    const label = point.label.trim();
    return {
      evse: `${stem}-${n}`, location, stationKey: key, tariff: point.tariff,
      connectors: [fromDraft(point.connector)], ...(label === '' ? {} : { label }),
    };
  });
}
