// The limits of the app's connection, plans and trips.

export const Limits = {
  /** The pause between attempts to connect doubles from the first value to the second. */
  retryMinMs: 500,
  retryMaxMs: 15_000,
  /** Retries of an unstored request while the node is busy. After that, it counts as rejected. */
  busyRetriesMax: 10,
  /** A tab disconnects after this long in the background. */
  hiddenMs: 30_000,
  /** Trips that are requested from the node's history. This is the node's maximum. */
  historyMax: 100,
  /** Ended trips that are stored and listed. Receipts go back further. */
  tripsKept: 30,
  /** How often the alternatives for a charger that is out of service are refreshed. */
  problemRefreshMs: 30_000,
  /** How often a trip's page reads its receipts. */
  receiptsPeriodMs: 15_000,
  /** A second tap within this time and distance belongs to a double tap. */
  doubleTapMs: 500,
  doubleTapPx: 32,
  /** The check of a changed trip counts as impossible after this long, and is repeated this often. */
  checkTimeoutMs: 15_000,
  checkPeriodMs: 60_000,
  /** A changed trip may wait at least this long for a charger, because the driver needs the stop. */
  changeWaitMs: 2 * 3_600_000,
  /** A driver is asked about a delay from this long before a window, until this long after it. */
  lateBeforeMs: 30 * 60_000,
  lateAfterMs: 30 * 60_000,
  /** How long before a trip's departure, or else a stop's window, a session can belong to it. */
  earlyMaxMs: 12 * 3_600_000,
  /** An ended session with less energy was a failed attempt, and has not used a stop. */
  usedMinWh: 100,
  /** A charger within this distance of a via point is at that place. */
  samePlaceM: 1_000,
  /** A session with this share of the planned energy counts as the planned charge. */
  plannedShareMin: 0.5,
  /** A stop without a reservation stays open this long after its planned time. */
  unreservedMaxMs: 12 * 3_600_000,
  /** The delays that a driver can choose from. */
  lateMinutes: [15, 30, 45, 60, 90, 120, 180],
  /** Via points of a plan. This is the node's maximum. */
  viasMax: 8,
  /** The node's ranges for the conditions of a plan. */
  temperatureC: { min: -40, max: 55 },
  payloadKg: { min: 0, max: 5_000 },
  speedKmh: { min: 20, max: 150 },
  batteryKwh: { min: 1, max: 1_000 },
  /** Points of a route that are stored with a trip. A longer route is thinned evenly. */
  pathPointsMax: 400,
  /** The size of the itinerary that the node stores with a trip. */
  itineraryBytesMax: 16_384,
} as const;
