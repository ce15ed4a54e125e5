using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>The token that a session or CDR names. It does not print its ID.</summary>
/// <param name="Uid">The normalized ID.</param>
/// <param name="Contract">The contract ID. In OCPI 2.1.1 it is all that is known.</param>
/// <param name="Party">The eMSP's party, if it is given.</param>
/// <param name="Reference">The session's <c>authorization_reference</c>.</param>
internal sealed record UsedToken(string Uid, string Contract, OcpiParty? Party, string? Reference)
{
    public static UsedToken Read(OcpiFields charge)
    {
        OcpiFields token = charge.Object("cdr_token");
        string uid = token.Text("uid");
        return new UsedToken(
            CardId.Normalize(uid) ?? "", token.OptionalText("contract_id") ?? uid,
            OcpiParty.From(token.OptionalText("country_code"), token.OptionalText("party_id")),
            charge.OptionalText("authorization_reference"));
    }

    public override string ToString() => nameof(UsedToken);
}

/// <summary>One of OCPI's charging periods.</summary>
/// <param name="From">Its start.</param>
/// <param name="Kwh">Null if it has no such dimension.</param>
/// <param name="ChargingHours">Its charging time, if it states one.</param>
/// <param name="ParkingHours">Its parking time, if it states one.</param>
/// <param name="IsReservation">Whether the EVSE was only reserved.</param>
/// <param name="Tariff">The backend's ID of its tariff.</param>
/// <param name="IsImport">Whether its energy comes from <c>ENERGY_IMPORT</c>.</param>
internal sealed record PeriodFields(
    DateTimeOffset From, decimal? Kwh, decimal? ChargingHours, decimal? ParkingHours,
    bool IsReservation = false, string? Tariff = null, bool IsImport = false)
{
    public static PeriodFields Read(OcpiFields period)
    {
        ILookup<string, decimal> volumes = period
            .Objects("dimensions", 0, BackendChargingLimits.DimensionsMax)
            .ToLookup(
                each => each.Text("type"), each => Math.Max(0, each.Number("volume")),
                StringComparer.OrdinalIgnoreCase);
        decimal? kwh = Sum("ENERGY") ?? Sum("ENERGY_IMPORT");
        (decimal? charging, decimal? parking) = (Sum("TIME"), Sum("PARKING_TIME"));
        return new PeriodFields(
            period.Time("start_date_time"), kwh, charging, parking,
            Sum("RESERVATION_TIME") > 0 && !(kwh > 0 || charging > 0 || parking > 0),
            period.OptionalText("tariff_id"), kwh is not null && !volumes.Contains("ENERGY"));

        decimal? Sum(string type) => volumes.Contains(type) ? volumes[type].Sum() : null;
    }
}

/// <summary>What a backend's CDR says that the session costs.</summary>
internal sealed record BackendTotal(string Currency, decimal BeforeTaxes, decimal? AfterTaxes)
{
    /// <summary>The total, with taxes if the backend states them.</summary>
    public decimal Amount => AfterTaxes ?? BeforeTaxes;

    /// <exception cref="OcpiFieldException">A field is missing or invalid.</exception>
    public static BackendTotal Read(OcpiFields cdr)
    {
        OcpiFields cost = cdr.Object("total_cost");
        string currency = cdr.Id("currency", 3).ToUpperInvariant();
        return new BackendTotal(
            currency.Length == 3 && currency.All(char.IsAsciiLetter)
                ? currency
                : throw cdr.Invalid("currency", "must have three letters"),
            cost.Number("excl_vat"),
            cost.OptionalNumber("incl_vat") is { } withTaxes and not 0 ? withTaxes : null);
    }

    public Money ToMoney()
    {
        Currency currency = Primitives.Currency.Parse(Currency);
        decimal minor = Math.Round(Amount * (decimal)Math.Pow(10, currency.Exponent));
        return new Money((long)Math.Clamp(minor, -Money.AmountMax, Money.AmountMax), currency);
    }
}

/// <summary>The fields of a backend's session or CDR that the node uses. Times are wall times.
/// </summary>
internal sealed record ChargeFields
{
    /// <summary>The EVSE of a reservation that never became a session.</summary>
    public const string NoEvse = "#NA";

    public const int CdrIdMax = 39;

    public required string Id { get; init; }

    /// <summary>The session's ID. A CDR may lack it.</summary>
    public required string? Session { get; init; }

    /// <summary>The session's status; null for a CDR.</summary>
    public string? Status { get; init; }

    public required UsedToken Token { get; init; }

    public required string Location { get; init; }

    public required string Evse { get; init; }

    public required string? Connector { get; init; }

    public required DateTimeOffset Start { get; init; }

    /// <summary>The end, or the time of the latest values.</summary>
    public required DateTimeOffset End { get; init; }

    public DateTimeOffset? Updated { get; init; }

    public required decimal Kwh { get; init; }

    public required ImmutableArray<PeriodFields> Periods { get; init; }

    public decimal ParkingHours { get; init; }

    public BackendTotal? Total { get; init; }

    /// <summary>The backend's ID of the tariff, if it names one.</summary>
    public string? Tariff { get; init; }

    public ImmutableArray<SignedValue>? Signed { get; init; }

    public string? MeterId { get; init; }

    public string? Remark { get; init; }

    public bool IsCdr => Status is null;

    public bool IsEnded => Status is null or "COMPLETED" or "INVALID";

    /// <summary>Some backends leave a session PENDING while energy flows.</summary>
    public bool HasStarted =>
        Evse != NoEvse && (Status is not ("PENDING" or "RESERVATION") || Kwh > 0);

    /// <exception cref="OcpiFieldException">A field is missing or invalid.</exception>
    public static ChargeFields ReadSession(OcpiFields session)
    {
        string status =
            session.Choice("status", "ACTIVE", "COMPLETED", "INVALID", "PENDING", "RESERVATION");
        ImmutableArray<PeriodFields> periods = ReadPeriods(session);
        DateTimeOffset start = StartOf(session, periods);
        DateTimeOffset updated = session.Time("last_updated");
        DateTimeOffset end =
            (status == "COMPLETED" ? session.OptionalTime("end_date_time") : null) ?? updated;
        return new ChargeFields
        {
            Id = session.Id("id"),
            Session = session.Id("id"),
            Status = status,
            Token = UsedToken.Read(session),
            Location = session.Id("location_id", CdrIdMax),
            Evse = session.Id("evse_uid", CdrIdMax),
            Connector = session.OptionalId("connector_id"),
            Start = start,
            End = end > start ? end : start,
            Updated = updated,
            Kwh = session.Number("kwh", 0),
            Periods = periods,
        };
    }

    /// <exception cref="OcpiFieldException">A field is missing or invalid.</exception>
    public static ChargeFields ReadCdr(OcpiFields cdr)
    {
        OcpiFields location = cdr.Object("cdr_location");
        ImmutableArray<PeriodFields> periods = ReadPeriods(cdr);
        DateTimeOffset start = StartOf(cdr, periods);
        DateTimeOffset end = cdr.Time("end_date_time");
        return new ChargeFields
        {
            Id = cdr.Id("id", CdrIdMax),
            Session = cdr.OptionalId("session_id"),
            Token = UsedToken.Read(cdr),
            Location = location.Id("id", CdrIdMax),
            Evse = location.Id("evse_uid", CdrIdMax),
            Connector = location.OptionalId("connector_id"),
            Start = start,
            End = end >= start
                ? end
                : throw cdr.Invalid("end_date_time", "must not be before start_date_time"),
            Updated = OcpiJson.LastUpdatedOf(cdr.Json),
            Kwh = cdr.Number("total_energy", 0),
            Periods = periods,
            ParkingHours = cdr.OptionalNumber("total_parking_time") ?? 0,
            Total = BackendTotal.Read(cdr),
            Tariff = periods.Select(each => each.Tariff).OfType<string>().FirstOrDefault()
                ?? cdr.Objects("tariffs").Select(each => each.OptionalText("id")).FirstOrDefault(),
            Signed = cdr.OptionalObject("signed_data") is { } signed
                ? SignedDataReader.Read(signed)
                : null,

            // An odd text must not keep a CDR from being billed, or spread the card's ID.
            MeterId = CdrDetails.Clean(OcpiJson.TextOf(cdr.Json, "meter_id")),
            Remark = CdrDetails.Clean(OcpiJson.TextOf(cdr.Json, "remark")?.Replace(
                cdr.Object("cdr_token").Text("uid"), "***", StringComparison.OrdinalIgnoreCase)),
        };
    }

    /// <summary>Returns the ID of the CDR that a credit CDR cancels; null for another CDR.
    /// </summary>
    public static string? ReadCredited(OcpiFields cdr) =>
        cdr.OptionalFlag("credit") == true ? cdr.Id("credit_reference_id", CdrIdMax) : null;

    /// <summary>Reads the IDs of the location and the EVSE without checking the object.</summary>
    public static (string? Location, string? Evse) PlaceOf(JsonObject json) =>
        json["cdr_location"] is JsonObject place
            ? (place["id"]?.ToString(), place["evse_uid"]?.ToString())
            : (json["location_id"]?.ToString(), json["evse_uid"]?.ToString());

    /// <summary>Returns whether a repeated CDR is the same in all that decides the money.</summary>
    public bool BillsLike(ChargeFields other) =>
        (Token.Uid, Start, End, Kwh, Total) ==
            (other.Token.Uid, other.Start, other.End, other.Kwh, other.Total)
        && Evse.Equals(other.Evse, StringComparison.OrdinalIgnoreCase)
        && Periods.SequenceEqual(other.Periods);

    private static ImmutableArray<PeriodFields> ReadPeriods(OcpiFields charge)
    {
        ImmutableArray<PeriodFields> all =
        [
            .. charge.Objects("charging_periods", 0, BackendChargingLimits.PeriodsMax)
                .Select(PeriodFields.Read).OrderBy(each => each.From),
        ];
        if (!all.Any(each => each.IsImport) || all.All(each => each.IsImport || each.Kwh is null))
        {
            return all;
        }

        // Beside ENERGY, ENERGY_IMPORT is the meter's register. If the first period has nothing
        // else, the periods are meter readings, and each describes the time before it.
        IEnumerable<PeriodFields> periods =
            all[0] is { IsImport: true, ChargingHours: null or 0, ParkingHours: null or 0 }
                ? all.Skip(1).Zip(all, (each, before) => each with { From = before.From })
                : all;
        return [.. periods.Select(each => each.IsImport ? each with { Kwh = null } : each)];
    }

    /// <summary>The time in which the EVSE was only reserved is not part of the session.</summary>
    private static DateTimeOffset StartOf(OcpiFields charge, ImmutableArray<PeriodFields> periods)
    {
        DateTimeOffset start = charge.Time("start_date_time");
        return periods is [{ IsReservation: true }, ..]
            ? periods.FirstOrDefault(each => !each.IsReservation)?.From ?? start
            : start;
    }
}
