// The limits of finding a charger and of charging by phone.

export const ChargeLimits = {
  /** Locations and tariffs are downloaded again when they are this old. */
  catalogAgeMaxMs: 30 * 60_000,
  /** How often the app checks whether that download is due. */
  catalogRetryMs: 15_000,
  /** A network up to both sizes is loaded whole. Of a larger one, this many locations are kept. */
  locationsMax: 1_000,
  evsesMax: 2_500,
  /** Locations of trips, sessions and opened pages that are kept in addition. */
  usedLocationsMax: 300,
  /** Locations that are loaded around the center of the map, and for a charger's number. */
  viewLocationsMax: 300,
  scanLocationsMax: 50,
  /** A megabyte must arrive over a slow mobile connection. */
  listTimeoutMs: 60_000,
  /** How often statuses are read. */
  statusPeriodMs: 10_000,
  /** A status that was not read again for this long is shown as unknown. */
  statusAgeMaxMs: 60_000,
  /** The pause after a map movement or an input, before the node is asked. */
  settleMs: 200,
  /** Rows of a list, and how many more each "Show more" adds. */
  pageSize: 20,
  /** Suggested places under the search field. */
  placesMax: 3,
  /** How often the sessions are read during a charge, in case an event was lost. */
  sessionsPeriodMs: 10_000,
  /** A session without a reading for this much ledger time no longer counts as running. */
  silenceMaxMs: 24 * 3_600_000,
  /** A start without a reply is not repeated after this long, because the driver may have left. */
  startTimeoutMs: 35_000,
  /** A charger waits this much ledger time for the car; with a fast clock, at least one minute. */
  plugInMs: 5 * 60_000,
  /** The result of a charge is shown for this much ledger time. After that, it is under Receipts. */
  endedShownMs: 15 * 60_000,
  /** A reservation starts on a multiple of this time; by default, an hour from now. */
  gridMs: 5 * 60_000,
  reserveAheadMs: 3_600_000,
  /** The range of the energy slider. It grows for a larger battery. */
  energyMinKwh: 2,
  energyMaxKwh: 120,
} as const;
