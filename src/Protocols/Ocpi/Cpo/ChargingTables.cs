using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>The tables of <see cref="ChargingModule"/>. Times are Unix milliseconds.</summary>
internal static class ChargingTables
{
    public static StoreExtension Extension { get; } = new("charging", [
        """
        -- The cards as the backends get them. due_at is the next expiry or erasure.
        CREATE TABLE cpo_tokens (
            number INTEGER PRIMARY KEY AUTOINCREMENT, id TEXT NOT NULL UNIQUE, home TEXT NOT NULL,
            alias TEXT NOT NULL, type INTEGER NOT NULL, whitelist INTEGER NOT NULL,
            is_invalid INTEGER NOT NULL, is_removed INTEGER NOT NULL, due_at INTEGER,
            added_at INTEGER NOT NULL, changed_at INTEGER NOT NULL);
        CREATE INDEX cpo_tokens_alias ON cpo_tokens (alias);
        CREATE INDEX cpo_tokens_due ON cpo_tokens (due_at) WHERE due_at IS NOT NULL;

        -- How far the tokens have been marked for a backend with these settings.
        CREATE TABLE cpo_token_pushes (
            connection TEXT PRIMARY KEY, settings TEXT NOT NULL, through INTEGER NOT NULL);

        -- The authorizations that the backends were given. at and start_by are ledger times.
        CREATE TABLE cpo_tickets (
            reference TEXT PRIMARY KEY COLLATE NOCASE, token TEXT NOT NULL,
            is_card INTEGER NOT NULL, home TEXT NOT NULL, location TEXT NOT NULL,
            payer TEXT NOT NULL, leg_key BLOB, at INTEGER NOT NULL, start_by INTEGER NOT NULL,
            changed_at INTEGER NOT NULL);
        CREATE INDEX cpo_tickets_token ON cpo_tickets (token, at);
        CREATE INDEX cpo_tickets_payer ON cpo_tickets (payer);
        CREATE INDEX cpo_tickets_age ON cpo_tickets (changed_at);

        -- One row for each physical session, whether a session or a CDR announced it.
        CREATE TABLE cpo_charges (
            key TEXT PRIMARY KEY, party TEXT NOT NULL, session TEXT COLLATE NOCASE,
            evse TEXT NOT NULL, location TEXT NOT NULL, connector INTEGER, token TEXT NOT NULL,
            reference TEXT, started_at INTEGER NOT NULL, last_at INTEGER NOT NULL,
            is_ended INTEGER NOT NULL, home TEXT, payer TEXT, leg_key BLOB,
            changed_at INTEGER NOT NULL);
        CREATE INDEX cpo_charges_session ON cpo_charges (party, session);
        CREATE INDEX cpo_charges_evse ON cpo_charges (evse, started_at);
        CREATE INDEX cpo_charges_payer ON cpo_charges (payer) WHERE payer IS NOT NULL;
        CREATE INDEX cpo_charges_age ON cpo_charges (changed_at);

        -- Sessions and CDRs as they arrived. They are known by party, not by connection, so that a
        -- connection that is added again bills nothing twice.
        CREATE TABLE cpo_objects (
            number INTEGER PRIMARY KEY AUTOINCREMENT, party TEXT NOT NULL, is_cdr INTEGER NOT NULL,
            id TEXT NOT NULL COLLATE NOCASE, connection TEXT NOT NULL, json BLOB NOT NULL,
            credits TEXT COLLATE NOCASE, charge TEXT, is_applied INTEGER NOT NULL,
            changed_at INTEGER NOT NULL, UNIQUE (party, is_cdr, id));
        CREATE INDEX cpo_objects_credits ON cpo_objects (party, credits) WHERE credits IS NOT NULL;
        CREATE INDEX cpo_objects_charge ON cpo_objects (charge) WHERE charge IS NOT NULL;
        CREATE INDEX cpo_objects_waiting ON cpo_objects (number) WHERE is_applied = 0;
        CREATE INDEX cpo_objects_age ON cpo_objects (changed_at) WHERE is_applied = 1;
        """,
        """
        -- The tokens that a backend may hold as valid. OCPI identifies a token by its party and
        -- type too, so one card can have several.
        CREATE TABLE cpo_sent_tokens (
            connection TEXT NOT NULL, number INTEGER NOT NULL, home TEXT NOT NULL,
            type INTEGER NOT NULL, PRIMARY KEY (connection, number, home, type)) WITHOUT ROWID;
        INSERT INTO cpo_sent_tokens
        SELECT connection, number, home, type FROM cpo_token_pushes, cpo_tokens
        WHERE NOT is_invalid AND instr(settings, home) = 0;
        """,
        """
        -- The correction of a charging station's clock, and a further one that may apply.
        ALTER TABLE cpo_charges ADD COLUMN shift_ms INTEGER NOT NULL DEFAULT 0;
        ALTER TABLE cpo_charges ADD COLUMN doubt_ms INTEGER NOT NULL DEFAULT 0;
        ALTER TABLE cpo_charges ADD COLUMN may_repeat INTEGER NOT NULL DEFAULT 0;
        CREATE INDEX cpo_objects_ignored ON cpo_objects (connection)
        WHERE is_cdr = 1 AND is_applied = 1 AND charge IS NULL AND credits IS NULL;
        """,
        """
        -- The MatchRule that links an object to its charge. Earlier releases recorded none.
        ALTER TABLE cpo_objects ADD COLUMN rule INTEGER;

        -- Whether staff have written off a CDR that was waiting.
        ALTER TABLE cpo_objects ADD COLUMN is_written_off INTEGER NOT NULL DEFAULT 0;
        """,
        """
        -- CDRs whose total is not the tariff's price, and their sums. key names the problem.
        CREATE TABLE cpo_differences (
            cdr INTEGER PRIMARY KEY, connection TEXT NOT NULL, key TEXT NOT NULL,
            amount INTEGER NOT NULL, is_listed INTEGER NOT NULL, changed_at INTEGER NOT NULL);
        CREATE INDEX cpo_differences_age ON cpo_differences (changed_at);

        -- accepted is the largest sum that staff have dismissed.
        CREATE TABLE cpo_difference_sums (
            connection TEXT NOT NULL, key TEXT NOT NULL, grouping TEXT NOT NULL,
            currency TEXT NOT NULL, cdrs INTEGER NOT NULL, amount INTEGER NOT NULL,
            example TEXT NOT NULL, accepted INTEGER NOT NULL, PRIMARY KEY (connection, key))
            WITHOUT ROWID;
        """,
        """
        -- The readings that a running charge had before its newest update. See UnsavedReadings.
        CREATE TABLE cpo_readings (
            charge TEXT PRIMARY KEY, changed_at INTEGER NOT NULL, readings BLOB NOT NULL);
        """,
    ]);
}
