using System.Text.Json;
using Tomada.Ledger;
using Tomada.Node.Statements;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Postgres;

/// <summary>Converts the ledger's records to rows. The statements' code computes the taxes.
/// </summary>
internal static class LedgerRows
{
    private static readonly SqlTable s_blocks = new("blocks", "height");
    private static readonly SqlTable s_companies = new("companies", "company_id");
    private static readonly SqlTable s_locations = new("locations", "location_id");
    private static readonly SqlTable s_evses = new("evses", "evse_id");
    private static readonly SqlTable s_tariffs = new("tariffs", "tariff_hash");
    private static readonly SqlTable s_versions = new("tariff_versions", "tariff_id, log_index");
    private static readonly SqlTable s_trips = new("trips", "trip_id");
    private static readonly SqlTable s_legs = new("legs", "trip_id, leg_number");
    private static readonly SqlTable s_penalties = new("penalties", "leg_id");
    private static readonly SqlTable s_periods = new("periods", "period");
    private static readonly SqlTable s_positions = new("positions", "period, company_id, currency");
    private static readonly SqlTable s_payments = new("payments", "period, payment_number");

    // Two companies can use the ID of an ad hoc session again after it has left the state.
    private static readonly SqlTable s_sessions = new("sessions", "session_id, started_at");
    private static readonly SqlTable s_cdrs = new("cdrs", "session_id, issued_at");
    private static readonly SqlTable s_disputes = new("disputes", "charge_id, charge_issued_at");
    private static readonly SqlTable s_earlier =
        new("earlier_credits", "charge_id, charge_issued_at, part");

    /// <summary>Moves the decimal point left, and keeps trailing zeros.</summary>
    public static decimal Scaled(long value, int decimals) =>
        value * new decimal(1, 0, 0, isNegative: false, (byte)decimals);

    public static SqlRow Of(BlockView block) => new(s_blocks)
    {
        ["height"] = block.Seal.Height,
        ["digest"] = block.Digest,
        ["block_time"] = block.Seal.Time,
        ["proposer"] = block.Seal.Proposer,
        ["transactions"] = block.Entries.Count(each => each.Entry is TransactionEntry),
    };

    public static IEnumerable<SqlRow> Companies(LedgerState state) =>
    [
        .. state.Parties.Values.Select(each => Of(each.Member, each.Status)),
        .. state.Members.Values.Select(each => Of(each, "MEMBER")),
    ];

    public static SqlRow Of(PutLocation location) => new(s_locations)
    {
        ["location_id"] = location.Location,
        ["cpo"] = location.Location.Company,
        ["name"] = location.Name,
        ["address"] = location.Address,
        ["city"] = location.City,
        ["latitude"] = Scaled(location.LatitudeE6, 6),
        ["longitude"] = Scaled(location.LongitudeE6, 6),
        ["time_zone"] = location.TimeZone,
    };

    public static SqlRow Of(PutEvse evse, LedgerState state) => new(s_evses)
    {
        ["evse_id"] = evse.Evse,
        ["location_id"] = evse.Location,
        ["cpo"] = evse.Evse.Company,
        ["label"] = evse.Label,
        ["tariff_id"] = evse.Tariff,
        ["max_power_kw"] = Scaled(evse.Connectors.Max(each => each.MaxPowerW), 3),
        ["connectors"] =
            Json(Codecs.List(Connector.Codec, 1, LedgerLimits.ConnectorsMax), evse.Connectors),
        ["withdrawn"] = IsWithdrawn(evse.Evse, state),
    };

    public static bool IsWithdrawn(EvseId evse, LedgerState state) =>
        state.Evses.GetValueOrDefault(evse) is not { IsWithdrawn: false };

    public static SqlRow Of(TariffContent tariff) => new(s_tariffs)
    {
        ["tariff_hash"] = tariff.Hash(),
        ["currency"] = tariff.Currency,
        ["kind"] = tariff.Simple is null ? "OCPI" : "SIMPLE",
        ["content"] = tariff.Simple is { } simple
            ? Json(Tariff.Codec, simple)
            : Json(OcpiTariff.Codec, tariff.Ocpi!),
    };

    public static SqlRow Of(TariffId id, long index, Timestamp at, Digest? hash) => new(s_versions)
    {
        ["tariff_id"] = id,
        ["log_index"] = index,
        ["cpo"] = id.Company,
        ["published_at"] = at,
        ["tariff_hash"] = hash,
    };

    public static IEnumerable<SqlRow> Of(Period period) =>
    [
        new SqlRow(s_periods)
        {
            ["period"] = period.Number,
            ["state"] = period.State,
            ["opened_at"] = period.From,
            ["closed_at"] = period.Until,
            ["month"] = period.Month,
        },
        .. period.Positions.Select(each => new SqlRow(s_positions)
        {
            ["period"] = period.Number,
            ["company_id"] = each.Company,
            ["currency"] = each.Net.Currency,
            ["amount"] = each.Net,
        }),
        .. period.Payments.Select(each => new SqlRow(s_payments)
        {
            ["period"] = period.Number,
            ["payment_number"] = each.Number,
            ["payer"] = each.From,
            ["payee"] = each.To,
            ["currency"] = each.Amount.Currency,
            ["amount"] = each.Amount,
            ["state"] = each.State,
            ["kind"] = each.Kind,
        }),
    ];

    /// <summary>Returns every row of a trip or an ad hoc session.</summary>
    public static List<SqlRow> Of(ChargeSource source, HistoryView history)
    {
        TripId? trip = source.Trip?.Trip.Id;
        List<SqlRow> rows = source.Trip is { } whole
            ?
            [
                Of(whole.Trip),
                .. whole.Trip.Legs.Select(leg => Of(whole.Trip.Id, leg)),
                .. whole.Sessions.Select(Of),
            ]
            : [AdHocSession(source.Report!.Cdr)];
        foreach (Cdr cdr in source.Cdrs)
        {
            StatementLine line = StatementLine.Of(cdr, source.PriceOf(cdr), null);
            rows.Add(Of(cdr, line, trip));
            AddDispute(cdr.Session, cdr.IssuedAt, line);
        }

        foreach (BrokenLeg broken in source.Broken)
        {
            StatementLine line =
                StatementLine.Of(broken, StatementPages.FeeOf(history, source, broken), null);
            rows.Add(Of(broken, line));
            AddDispute(broken.Leg, broken.At, line);
        }

        return rows;

        void AddDispute(ChargeId id, Timestamp issuedAt, StatementLine charge) => rows.AddRange(
            source.Disputes.Where(each => each.Session == id)
                .SelectMany(each => Of(each, issuedAt, charge, trip)));
    }

    private static SqlRow Of(MemberRecord member, object status) => new(s_companies)
    {
        ["company_id"] = member.Company,
        ["name"] = member.Name,
        ["status"] = status,
    };

    private static SqlRow Of(Trip trip) => new(s_trips)
    {
        ["trip_id"] = trip.Id,
        ["emsp"] = trip.Home,
        ["state"] = trip.State,
        ["proposed_at"] = trip.ProposedAt,
        ["replaces_trip_id"] = trip.Replaces,
    };

    private static SqlRow Of(TripId trip, Leg leg) => new(s_legs)
    {
        ["trip_id"] = trip,
        ["leg_number"] = leg.Number,
        ["cpo"] = leg.Owner,
        ["evse_id"] = leg.Request.Evse,
        ["state"] = leg.State,
        ["reserved_from"] = leg.Request.Window.From,
        ["reserved_until"] = leg.Request.Window.Until,
        ["energy_kwh"] = Scaled(leg.Request.EnergyWh, 3),
        ["tariff_hash"] = leg.Request.Tariff,
        ["currency"] = leg.Request.PriceCap.Currency,
        ["price_cap"] = leg.Request.PriceCap,
    };

    private static SqlRow Of(Session session) => new(s_sessions)
    {
        ["session_id"] = session.Id,
        ["trip_id"] = session.Id.Leg.Trip,
        ["leg_number"] = session.Id.Leg.Number,
        ["cpo"] = session.Evse.Company,
        ["emsp"] = session.Home,
        ["evse_id"] = session.Evse,
        ["state"] = session.State,
        ["started_at"] = session.Start.At,
        ["ended_at"] = session.State == SessionState.Completed ? session.LastAt : null,
        ["energy_kwh"] = Scaled(session.EnergyWh, 3),
    };

    private static SqlRow AdHocSession(Cdr cdr) => new(s_sessions)
    {
        ["session_id"] = cdr.Session,
        ["trip_id"] = null,
        ["leg_number"] = null,
        ["cpo"] = cdr.Owner,
        ["emsp"] = cdr.Home,
        ["evse_id"] = cdr.Evse,
        ["state"] = SessionState.Completed,
        ["started_at"] = cdr.Period.From,
        ["ended_at"] = cdr.Period.Until,
        ["energy_kwh"] = Scaled(cdr.EnergyWh, 3),
    };

    private static SqlRow Of(Cdr cdr, StatementLine line, TripId? trip) => new(s_cdrs)
    {
        ["session_id"] = cdr.Session,
        ["issued_at"] = cdr.IssuedAt,
        ["trip_id"] = trip,
        ["cpo"] = cdr.Owner,
        ["emsp"] = cdr.Home,
        ["evse_id"] = cdr.Evse,
        ["started_at"] = cdr.Period.From,
        ["ended_at"] = cdr.Period.Until,
        ["energy_kwh"] = Scaled(cdr.EnergyWh, 3),
        ["tariff_hash"] = cdr.Tariff,
        ["currency"] = cdr.Total.Currency,
        ["net"] = line.Net,
        ["tax"] = line.Tax,
        ["total"] = line.Total,
        ["reverse_charged"] = line.IsReverseCharged,
        // With a state SETTLED, closing a period would have to update millions of rows.
        ["state"] = cdr.State == CdrState.Settled ? CdrState.Accepted : cdr.State,
        ["period"] = cdr.NettedBy,
    };

    private static SqlRow Of(BrokenLeg broken, StatementLine line) => new(s_penalties)
    {
        ["leg_id"] = broken.Leg,
        ["trip_id"] = broken.Leg.Trip,
        ["leg_number"] = broken.Leg.Number,
        ["kind"] = line.Kind,
        ["reason"] = broken.Reason,
        ["debtor"] = line.Debtor,
        ["creditor"] = line.Creditor,
        ["issued_at"] = broken.At,
        ["currency"] = line.Total.Currency,
        ["net"] = line.Net,
        ["tax"] = line.Tax,
        ["total"] = line.Total,
        ["state"] = (object?)broken.State ?? CdrState.Accepted,
        ["period"] = broken.SettledIn,
    };

    /// <summary>Netted parts never change or disappear, so no row has to be deleted.</summary>
    private static IEnumerable<SqlRow> Of(
        Dispute dispute, Timestamp issuedAt, StatementLine charge, TripId? trip)
    {
        StatementLine[] parts =
        [
            .. CreditPart.List(dispute)
                .Select(each => StatementLine.Of(each.Credit, charge, null, each.Follows)),
        ];
        int earlier = dispute.Earlier?.Length ?? 0;
        return parts[..earlier].Select((each, index) => Of(each, issuedAt, index + 1))
            .Append(Of(dispute, issuedAt, trip, parts.ElementAtOrDefault(earlier)));
    }

    private static SqlRow Of(StatementLine credit, Timestamp issuedAt, int part) => new(s_earlier)
    {
        ["charge_id"] = credit.Id,
        ["charge_issued_at"] = issuedAt,
        ["part"] = part,
        ["debtor"] = credit.Debtor,
        ["creditor"] = credit.Creditor,
        ["occurred_at"] = credit.Time,
        ["corrects_period"] = credit.Corrects?.Period,
        ["energy_kwh"] = Scaled(credit.EnergyWh, 3),
        ["currency"] = credit.Total.Currency,
        ["net"] = credit.Net,
        ["tax"] = credit.Tax,
        ["total"] = credit.Total,
        ["period"] = credit.Period,
    };

    private static SqlRow Of(
        Dispute dispute, Timestamp issuedAt, TripId? trip, StatementLine? credit)
    {
        Money? none =
            dispute.State == DisputeState.Credited ? Money.Zero(dispute.Total.Currency) : null;
        return new(s_disputes)
        {
            ["charge_id"] = dispute.Session,
            ["charge_issued_at"] = issuedAt,
            ["trip_id"] = trip,
            ["debtor"] = dispute.Debtor,
            ["creditor"] = dispute.Creditor,
            ["reason"] = dispute.Reason,
            ["state"] = dispute.State,
            ["revoked"] = dispute.Revoked == true,
            ["opened_at"] = dispute.At,
            ["ended_at"] = dispute.EndedAt,
            ["currency"] = dispute.Total.Currency,
            ["total"] = dispute.Total,
            ["admitted"] = dispute.Admitted,
            ["corrects_period"] = credit is null ? dispute.Corrects : credit.Corrects?.Period,
            ["credit_energy_kwh"] =
                (credit?.Total ?? none) is null ? null : Scaled(credit?.EnergyWh ?? 0, 3),
            ["credit_net"] = credit?.Net ?? none,
            ["credit_tax"] = credit?.Tax ?? none,
            ["credit_total"] = credit?.Total ?? none,
            ["period"] = dispute.SettledIn,
        };
    }

    private static Action<Utf8JsonWriter> Json<T>(Codec<T> codec, T value) =>
        json => codec.WriteJson(json, value);
}
