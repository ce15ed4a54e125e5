-- Version 2: a charge can be credited in several periods, and payments can be set off or direct.

-- The parts of a dispute that earlier periods netted. Its newest part is in disputes.
CREATE TABLE earlier_credits (
  charge_id text, -- The charge_id of the dispute.
  charge_issued_at timestamptz, -- The charge_issued_at of the dispute.
  part integer, -- The position among the dispute's parts, from 1.
  debtor text NOT NULL, -- The company that owes this part. For a refund, it made the charge.
  creditor text NOT NULL, -- The company that is owed this part.
  occurred_at timestamptz NOT NULL, -- When the dispute began or ended, or the credit was given.
  corrects_period integer, -- The period that a refund corrects. Null for a part of the charge.
  energy_kwh numeric NOT NULL, -- The part's share of the energy.
  currency text NOT NULL, -- The ISO 4217 code.
  net numeric NOT NULL, -- The amount without tax.
  tax numeric NOT NULL, -- The tax.
  total numeric NOT NULL, -- The amount with tax.
  period integer NOT NULL, -- The period that netted it.
  PRIMARY KEY (charge_id, charge_issued_at, part)
);
CREATE INDEX ON earlier_credits (period);

CREATE OR REPLACE VIEW statement_lines (
  period, kind, charge_id, debtor, creditor, occurred_at, energy_kwh, currency, net, tax, total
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
  coalesce(ended_at, opened_at), credit_energy_kwh, currency, credit_net, credit_tax, credit_total
FROM disputes WHERE credit_total > 0
UNION ALL
SELECT period, 'CREDIT', charge_id, debtor, creditor, occurred_at, energy_kwh, currency, net, tax,
  total
FROM earlier_credits;

COMMENT ON TABLE disputes IS 'Disputes, credits and revocations of CDRs and penalties. The credit is the newest change of what is owed, and earlier_credits has the others.';
COMMENT ON COLUMN disputes.reason IS 'LESS_ENERGY, LESS_TIME, CABLE_LOCKED, OTHER_DRIVER, PAID_THERE, OTHER_SIDE or WRONG_PRICE.';
COMMENT ON COLUMN disputes.corrects_period IS 'The period that had already netted the charge, or a part of it. If set, the credit is a refund to the debtor. If null, the debtor owes the credit in place of the charge.';
COMMENT ON COLUMN disputes.credit_energy_kwh IS 'The credit''s share of the energy. Null unless the state is CREDITED or the dispute has a part to net, such as its undisputed amount.';
COMMENT ON COLUMN payments.amount IS 'The amount. A partial set-off lowers it, and adds a payment for the part that was set off.';
COMMENT ON COLUMN payments.state IS 'INSTRUCTED, REPORTED, CONFIRMED, OVERDUE, CONTESTED, RETURNED, WRITTEN_OFF or SET_OFF. No money moves for a payment that is SET_OFF.';
COMMENT ON COLUMN payments.kind IS 'LOSS, COVER or KEPT if it follows from an unpaid payment. DIRECT if a former or overdue member pays its own creditor. Otherwise null.';

-- Whether the tables have every line of a period. Use a period's totals only if they do.
CREATE VIEW period_coverage (
  period, -- The period.
  complete -- True if the period is netted, the copy has caught up, and its history covers the period.
) AS
SELECT p.period, CASE
  WHEN p.state NOT IN ('CLOSED', 'FINAL') OR s.height <> s.ledger_height THEN false
  WHEN s.first_height = 1 THEN true
  WHEN p.opened_at < (SELECT block_time FROM blocks WHERE height = s.first_height)
    + interval '168 hours' THEN false
  ELSE NOT EXISTS (
    SELECT FROM (
      SELECT company_id, currency, amount FROM positions WHERE period = p.period
      UNION ALL SELECT debtor, currency, total FROM statement_lines WHERE period = p.period
      UNION ALL SELECT creditor, currency, -total FROM statement_lines WHERE period = p.period
    ) sums GROUP BY company_id, currency HAVING sum(amount) <> 0)
  END
FROM periods p, sync_status s;
