-- Version 1. A released migration never changes: add the next file instead.
-- The line above a table or view, and the text after a column, become comments in the database.

-- One row that shows how far the history has been written.
CREATE TABLE sync_status (
  schema_version integer NOT NULL, -- The version of this schema.
  network_id text PRIMARY KEY, -- The ID of the network that this schema belongs to.
  network_name text NOT NULL, -- The name of the network.
  first_height bigint, -- The first block that was written. Above 1, older history is missing.
  height bigint NOT NULL DEFAULT 0, -- The last block that was written.
  block_digest text, -- The hash of that block.
  block_time timestamptz, -- The time of that block.
  edition integer, -- The version of the ledger rules after that block.
  ledger_height bigint NOT NULL DEFAULT 0, -- The newest block of the node at the last write. If it equals height, the tables show the ledger exactly at that block.
  created_at timestamptz NOT NULL DEFAULT now(), -- When the schema was created, by the database's clock.
  written_at timestamptz -- When the last block was written, by the database's clock.
);

-- One row for each block that was written.
CREATE TABLE blocks (
  height bigint PRIMARY KEY, -- The block's number, from 1.
  digest text NOT NULL, -- The hash of the block.
  block_time timestamptz NOT NULL, -- The time of the block.
  proposer text NOT NULL, -- The company that proposed the block.
  transactions integer NOT NULL -- The number of transactions, including rejected ones.
);

-- Current and former members.
CREATE TABLE companies (
  company_id text PRIMARY KEY, -- The company's ID, such as br-aaa.
  name text NOT NULL, -- The display name.
  status text NOT NULL -- MEMBER, LEFT, SUSPENDED, REMOVED or REPLACED.
);

-- Every location as it was last published. A location is in use while it has an EVSE that is not withdrawn.
CREATE TABLE locations (
  location_id text PRIMARY KEY, -- The location's ID.
  cpo text NOT NULL, -- The company that operates it.
  name text NOT NULL, -- The name shown to drivers.
  address text NOT NULL, -- The street address.
  city text NOT NULL, -- The city.
  latitude numeric(9, 6) NOT NULL, -- The latitude, in degrees.
  longitude numeric(9, 6) NOT NULL, -- The longitude, in degrees.
  time_zone text NOT NULL -- The IANA time zone, such as America/Bahia.
);

-- Every EVSE as it was last published.
CREATE TABLE evses (
  evse_id text PRIMARY KEY, -- The EVSE's ID.
  location_id text NOT NULL, -- Its location.
  cpo text NOT NULL, -- The company that operates it.
  label text, -- The number or name printed on it.
  tariff_id text NOT NULL, -- Its tariff. A connector can have its own.
  max_power_kw numeric NOT NULL, -- The power of its strongest connector.
  connectors jsonb NOT NULL, -- The list of its connectors.
  withdrawn boolean NOT NULL -- Whether it has been withdrawn from the network.
);
CREATE INDEX ON evses (location_id);

-- The prices of every tariff version, by their hash.
CREATE TABLE tariffs (
  tariff_hash text PRIMARY KEY, -- The hash that legs and CDRs refer to.
  currency text NOT NULL, -- The ISO 4217 code.
  kind text NOT NULL, -- SIMPLE or OCPI.
  content jsonb NOT NULL -- The ledger's record of the tariff. Its prices are in millionths.
);

-- One row for each time that a tariff was published or withdrawn.
CREATE TABLE tariff_versions (
  tariff_id text, -- The tariff's ID.
  log_index bigint, -- The position in the public log. The highest is the current version.
  cpo text NOT NULL, -- The company that published it.
  published_at timestamptz NOT NULL, -- The block time.
  tariff_hash text, -- The prices. Null if the tariff was withdrawn.
  PRIMARY KEY (tariff_id, log_index)
);

-- Every trip that the ledger accepted.
CREATE TABLE trips (
  trip_id text PRIMARY KEY, -- The trip's ID.
  emsp text NOT NULL, -- The driver's company, which pays.
  state text NOT NULL, -- WAITING, HELD, CONFIRMED, REFUSED, EXPIRED, CANCELED, COMPLETED or PARTIAL.
  proposed_at timestamptz NOT NULL, -- When it was proposed.
  replaces_trip_id text -- The trip that it replaces.
);
CREATE INDEX ON trips (proposed_at);

-- The reservations of each trip.
CREATE TABLE legs (
  trip_id text, -- The trip.
  leg_number integer, -- The position in the trip, from 1.
  cpo text NOT NULL, -- The company that operates the EVSE.
  evse_id text NOT NULL, -- The reserved EVSE.
  state text NOT NULL, -- WAITING, HELD, ACCEPTED, CONFIRMED, CHARGING, RELEASED, FULFILLED, UNUSED, BROKEN, CANCELED or REPLACED.
  reserved_from timestamptz NOT NULL, -- The start of the reservation window.
  reserved_until timestamptz NOT NULL, -- The end of the reservation window.
  energy_kwh numeric NOT NULL, -- The reserved energy.
  tariff_hash text NOT NULL, -- The pinned tariff.
  currency text NOT NULL, -- The ISO 4217 code.
  price_cap numeric NOT NULL, -- The most that the reservation window can cost.
  PRIMARY KEY (trip_id, leg_number)
);
CREATE INDEX ON legs (evse_id, reserved_from);

-- Charging sessions. An ad hoc session appears when it has ended.
CREATE TABLE sessions (
  session_id text, -- The session's ID.
  trip_id text, -- The trip. Null for an ad hoc session.
  leg_number integer, -- The leg. Null for an ad hoc session.
  cpo text NOT NULL, -- The company that operates the EVSE.
  emsp text NOT NULL, -- The driver's company.
  evse_id text NOT NULL, -- The EVSE.
  state text NOT NULL, -- ACTIVE or COMPLETED.
  started_at timestamptz, -- The start.
  ended_at timestamptz, -- The end. Null while the session is active.
  energy_kwh numeric NOT NULL, -- The metered energy so far.
  PRIMARY KEY (session_id, started_at)
);
CREATE INDEX ON sessions (trip_id) WHERE trip_id IS NOT NULL;
CREATE INDEX ON sessions (started_at);

-- Charge detail records with their original amounts. Use statement_lines for what is owed after disputes.
CREATE TABLE cdrs (
  session_id text, -- The session.
  issued_at timestamptz, -- When the ledger issued the CDR.
  trip_id text, -- The trip. Null for an ad hoc session.
  cpo text NOT NULL, -- The company that is paid.
  emsp text NOT NULL, -- The company that pays.
  evse_id text NOT NULL, -- The EVSE.
  started_at timestamptz NOT NULL, -- The start of the session.
  ended_at timestamptz NOT NULL, -- The end of the session.
  energy_kwh numeric NOT NULL, -- The billed energy.
  tariff_hash text NOT NULL, -- The tariff that priced it.
  currency text NOT NULL, -- The ISO 4217 code.
  net numeric NOT NULL, -- The amount without tax.
  tax numeric NOT NULL, -- The tax.
  total numeric NOT NULL, -- The amount with tax.
  reverse_charged boolean NOT NULL, -- Whether the eMSP accounts for the tax.
  state text NOT NULL, -- ISSUED, ACKNOWLEDGED, ACCEPTED, DISPUTED or CREDITED. A settled CDR stays ACCEPTED.
  period integer, -- The period that nets it, once that is known. It is settled when that period has closed.
  PRIMARY KEY (session_id, issued_at)
);
CREATE INDEX ON cdrs (ended_at);
CREATE INDEX ON cdrs (period);
CREATE INDEX ON cdrs (evse_id, ended_at);

-- Penalties for reservations that a CPO did not honor, and fees for those that a driver did not use.
CREATE TABLE penalties (
  leg_id text PRIMARY KEY, -- The trip's ID, a slash and the leg's number.
  trip_id text NOT NULL, -- The trip.
  leg_number integer NOT NULL, -- The leg.
  kind text NOT NULL, -- PENALTY or NO_SHOW.
  reason text NOT NULL, -- FAULTED, INOPERATIVE, OCCUPIED, STATION_UNREACHABLE or NOT_USED.
  debtor text NOT NULL, -- The company that pays.
  creditor text NOT NULL, -- The company that is paid.
  issued_at timestamptz NOT NULL, -- When the leg ended.
  currency text NOT NULL, -- The ISO 4217 code.
  net numeric NOT NULL, -- The amount without tax.
  tax numeric NOT NULL, -- The tax.
  total numeric NOT NULL, -- The amount with tax. It can be 0.
  state text NOT NULL, -- ACCEPTED, DISPUTED or CREDITED.
  period integer -- The period that netted it.
);
CREATE INDEX ON penalties (period) WHERE total > 0;

-- Disputes and revocations of CDRs and penalties.
CREATE TABLE disputes (
  charge_id text, -- The session_id of the CDR, or the leg_id of the penalty.
  charge_issued_at timestamptz, -- The issued_at of that charge.
  trip_id text, -- The trip. Null for an ad hoc session.
  debtor text NOT NULL, -- The company that was charged.
  creditor text NOT NULL, -- The company that made the charge.
  reason text NOT NULL, -- LESS_ENERGY, LESS_TIME, CABLE_LOCKED, OTHER_DRIVER, PAID_THERE or OTHER_SIDE.
  state text NOT NULL, -- AWAITS_OWNER, AWAITS_VOTES, WITHDRAWN, UPHELD or CREDITED.
  revoked boolean NOT NULL, -- Whether the CPO revoked the CDR.
  opened_at timestamptz NOT NULL, -- When the dispute began.
  ended_at timestamptz, -- When it ended.
  currency text NOT NULL, -- The ISO 4217 code.
  total numeric NOT NULL, -- The amount of the charge.
  admitted numeric NOT NULL, -- The part that the debtor admits it owes.
  corrects_period integer, -- The period that had already netted the charge. If set, the credit is a refund to the debtor. If null, the credit replaces the charge.
  credit_energy_kwh numeric, -- The credit's share of the energy. Null unless the state is CREDITED.
  credit_net numeric, -- The credit without tax.
  credit_tax numeric, -- The tax of the credit.
  credit_total numeric, -- The credit with tax.
  period integer, -- The period that netted the credit.
  PRIMARY KEY (charge_id, charge_issued_at)
);
CREATE INDEX ON disputes (period) WHERE credit_total > 0;

-- Settlement periods.
CREATE TABLE periods (
  period integer PRIMARY KEY, -- The period's number, from 1.
  state text NOT NULL, -- OPEN, CUT_OFF, CLOSED or FINAL.
  opened_at timestamptz NOT NULL, -- When it opened.
  closed_at timestamptz, -- When it was cut off. Null while it is open.
  month text -- The calendar month, such as 2026-11, if the network settles by month.
);

-- The balance of each company after a period was netted.
CREATE TABLE positions (
  period integer, -- The period.
  company_id text, -- The company.
  currency text, -- The ISO 4217 code.
  amount numeric NOT NULL, -- The amount that the company is owed. Negative if it owes.
  PRIMARY KEY (period, company_id, currency)
);

-- The payments that settle each period.
CREATE TABLE payments (
  period integer, -- The period.
  payment_number integer, -- The payment's number in the period, from 1.
  payer text NOT NULL, -- The company that pays.
  payee text NOT NULL, -- The company that is paid.
  currency text NOT NULL, -- The ISO 4217 code.
  amount numeric NOT NULL, -- The amount.
  state text NOT NULL, -- INSTRUCTED, REPORTED, CONFIRMED, OVERDUE, CONTESTED, RETURNED or WRITTEN_OFF.
  kind text, -- LOSS, COVER or KEPT if it follows from an unpaid payment. Otherwise null.
  PRIMARY KEY (period, payment_number)
);

-- The lines of all companies' statements. The open period includes the lines that wait for netting.
CREATE VIEW statement_lines (
  period, -- The period.
  kind, -- CDR, PENALTY, NO_SHOW or CREDIT.
  charge_id, -- The session_id of a CDR, or the leg_id of a penalty. A credit has the ID of its charge.
  debtor, -- The company that owes the amount.
  creditor, -- The company that is owed. It equals the debtor for a session at the company's own EVSE.
  occurred_at, -- When the session, leg or dispute ended.
  energy_kwh, -- The energy.
  currency, -- The ISO 4217 code.
  net, -- The amount without tax.
  tax, -- The tax.
  total -- The amount with tax.
) AS
SELECT period, 'CDR'::text, session_id, emsp, cpo, ended_at, energy_kwh, currency, net, tax, total
FROM cdrs WHERE period IS NOT NULL
UNION ALL
SELECT (SELECT max(period) FROM periods), 'CDR', session_id, emsp, cpo, ended_at, energy_kwh,
  currency, net, tax, total
FROM cdrs WHERE period IS NULL AND state = 'ACCEPTED'
UNION ALL
SELECT coalesce(period, (SELECT max(period) FROM periods)), kind, leg_id, debtor, creditor,
  issued_at, 0, currency, net, tax, total
FROM penalties WHERE total > 0 AND (period IS NOT NULL OR state = 'ACCEPTED')
UNION ALL
SELECT coalesce(period, (SELECT max(period) FROM periods)), 'CREDIT', charge_id,
  CASE WHEN corrects_period IS NULL THEN debtor ELSE creditor END,
  CASE WHEN corrects_period IS NULL THEN creditor ELSE debtor END,
  ended_at, credit_energy_kwh, currency, credit_net, credit_tax, credit_total
FROM disputes WHERE credit_total > 0;

-- The sums of statement_lines for each pair of companies.
CREATE VIEW partner_totals (
  period, -- The period.
  debtor, -- The company that owes the amount.
  creditor, -- The company that is owed.
  currency, -- The ISO 4217 code.
  lines, -- The number of lines.
  net, -- The sum without tax.
  tax, -- The sum of the tax.
  total -- The sum with tax.
) AS
SELECT period, debtor, creditor, currency, count(*), sum(net), sum(tax), sum(total)
FROM statement_lines GROUP BY period, debtor, creditor, currency;
