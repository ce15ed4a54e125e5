using System.Text;
using System.Text.Json.Nodes;
using Tomada.Common;

namespace Tomada.OcpiSimulator;

/// <summary>A charging session at the simulated CPO. It advances only when you call it.</summary>
public sealed class SimulatedSession
{
    private readonly Lock _gate = new();
    private readonly List<Usage> _periods = [];
    private readonly SimulatedCpo _cpo;
    private readonly BackendContext _context;
    private readonly Grant _grant;
    private readonly JsonObject _location;
    private readonly JsonObject _evse;
    private readonly JsonObject _connector;
    private readonly JsonObject? _tariff;
    private readonly JsonObject _token;
    private readonly TaskCompletionSource _announced = Signal.New();

    private Task<JsonObject>? _stopping;
    private bool _hasEnded;

    internal SimulatedSession(
        SimulatedCpo cpo, Grant grant, JsonObject location, string evseUid, string? connectorId,
        DateTimeOffset startedAt)
    {
        (_cpo, _context, _grant, _location) = (cpo, cpo.Context, grant, location);
        _evse = location.Child("evses", "uid", evseUid)!;
        _connector = _evse.Child("connectors", "id", connectorId)
            ?? _evse.Items("connectors").First();
        _tariff = cpo.Tariffs.Find($"{(_connector["tariff_ids"] as JsonArray)?.FirstOrDefault()}");
        (LocationId, EvseUid, StartedAt) = (location.Text("id")!, evseUid, startedAt);
        CardUid = grant.Token.Text("uid")!;
        _token = new JsonObject
        {
            ["uid"] = CardUid,
            ["type"] = grant.Token.Text("type") ?? "RFID",
            ["contract_id"] =
                grant.Token.Text("contract_id") ?? grant.Token.Text("auth_id") ?? CardUid,
        }.WithParty(
            cpo.Partner.Address(grant.Token.Party(), isForEmsp: true) ?? _context.Options.Party);
    }

    public string Id { get; } = BackendContext.NewId();

    public string LocationId { get; }

    public string EvseUid { get; }

    public string CardUid { get; }

    public DateTimeOffset StartedAt { get; }

    /// <summary>Whether the session has ended and everything about it was sent.</summary>
    public bool IsStopped { get; private set; }

    /// <summary>The CDR in the form of OCPI 2.2.1, once the session is stopped.</summary>
    public JsonObject? Cdr { get; private set; }

    /// <summary>The partner's response to the CDR, if it was sent.</summary>
    public OcpiReply? CdrReply { get; private set; }

    /// <summary>OCMF records for the CDR's signed_data. Set them before the stop.</summary>
    public IReadOnlyList<string> SignedValues { get; set; } = [];

    /// <summary>The meter's public key for the CDR's signed_data.</summary>
    public string? MeterKey { get; set; }

    internal bool IsAnnounced => _announced.Task.IsCompleted;

    private DateTimeOffset End =>
        _periods is [.., Usage last] ? last.Start + last.Duration : StartedAt;

    /// <summary>Adds a charging period after the previous one, and pushes the session.</summary>
    /// <param name="kwh">The energy. By default, what the connector's full power delivers.</param>
    /// <param name="duration">The length. By default, the period lasts until the present.</param>
    public Task<OcpiReply> ChargeAsync(decimal? kwh = null, TimeSpan? duration = null) =>
        AdvanceAsync(kwh, duration, isParking: false);

    /// <summary>Adds a period without charging, by default until the present.</summary>
    public Task<OcpiReply> ParkAsync(TimeSpan? duration = null) =>
        AdvanceAsync(0, duration, isParking: true);

    /// <summary>
    /// Ends the session with its last period, and returns its CDR. A session without periods has
    /// charged at full power until the present. A second call returns the same CDR.
    /// </summary>
    public Task<JsonObject> StopAsync(bool sendCdr = true)
    {
        lock (_gate)
        {
            return _stopping ??= Task.Run(() => FinishAsync(sendCdr));
        }
    }

    internal async Task AnnounceAsync()
    {
        try
        {
            await PublishAsync(isUpdate: false);
            await _cpo.SetStatusAsync(LocationId, EvseUid, "CHARGING");
            if (_cpo.BookingHandler.FindCurrent(LocationId, EvseUid) is { } booking)
            {
                await _cpo.EndBookingAsync(booking.Text("id")!, "FULFILLED");
            }
        }
        finally
        {
            _announced.SetResult();
            _context.Signal();
        }
    }

    private static JsonObject CreateDimension(string type, decimal volume) =>
        new() { ["type"] = type, ["volume"] = Math.Round(volume, 4) };

    private Task<OcpiReply> AdvanceAsync(decimal? kwh, TimeSpan? duration, bool isParking)
    {
        lock (_gate)
        {
            if (_stopping is not null)
            {
                throw new InvalidOperationException($"The session {Id} has ended.");
            }

            AddPeriod(kwh, duration, isParking);
        }

        return PublishAsync(isUpdate: true);
    }

    private void AddPeriod(decimal? kwh, TimeSpan? duration, bool isParking)
    {
        // A period lasts at least a millisecond, so that no two have the same start.
        long ticks = Math.Max((duration ?? _context.Now - End).Ticks, TimeSpan.TicksPerMillisecond);
        decimal watts = _connector.Number("max_electric_power")
            ?? (_connector.Number("max_voltage") * _connector.Number("max_amperage")) ?? 0;
        decimal wattHours = Math.Floor(watts * ticks / TimeSpan.TicksPerHour);
        _periods.Add(new Usage(End, TimeSpan.FromTicks(ticks), kwh ?? wattHours / 1000, isParking));
    }

    private async Task<JsonObject> FinishAsync(bool sendCdr)
    {
        await _announced.Task;
        JsonObject cdr;
        lock (_gate)
        {
            if (_periods.Count == 0)
            {
                AddPeriod(null, null, isParking: false);
            }

            _hasEnded = true;
            cdr = CreateCdr();
        }

        await PublishAsync(isUpdate: false);
        await _cpo.SetStatusAsync(LocationId, EvseUid, "AVAILABLE");
        if (sendCdr && !(_context.Has(Quirks.NoCdrWhenFree) && cdr.TotalCost() == 0))
        {
            CdrReply = await _cpo.SendCdrAsync(cdr);
        }

        Cdr = cdr.Copy();
        IsStopped = true;
        _context.Signal();
        return cdr;
    }

    private Task<OcpiReply> PublishAsync(bool isUpdate)
    {
        if (_context.Has(Quirks.CdrWithoutSession))
        {
            return Task.FromResult(OcpiReply.NotSent("this backend publishes no sessions"));
        }

        JsonObject session;
        string? to;
        lock (_gate)
        {
            bool isPending = _grant.Method == "COMMAND" && _context.Has(Quirks.PendingForever);
            session = CreateCommonFields().With("id", Id).With("kwh", _periods.Sum(p => p.Kwh))
                .With("location_id", LocationId).With("evse_uid", EvseUid)
                .With("connector_id", _connector.Text("id"))
                .With("status", isPending ? "PENDING" : "ACTIVE")
                .With("status", _hasEnded ? "COMPLETED" : null);
            to = _token.Party();
            _cpo.PublishedSessions.Put(session);
        }

        if (!isUpdate || !_context.Has(Quirks.PatchAddsPeriods | Quirks.PatchReplacesPeriods))
        {
            return _cpo.PushAsync("sessions", "Session", session, to);
        }

        JsonObject patch = session.Pick("kwh", "charging_periods", "total_cost", "last_updated");
        if (_context.Has(Quirks.PatchAddsPeriods))
        {
            patch["charging_periods"] =
                new JsonArray(patch.Items("charging_periods").Last().Copy());
        }

        return _cpo.Partner.PushAsync(
            HttpMethod.Patch, "sessions", _cpo.Partner.OwnPath(Id),
            _cpo.Wire.Encode("Session", patch, isPatch: true), to);
    }

    private JsonObject CreateCommonFields()
    {
        bool hidesMethod = _context.Has(Quirks.AlwaysWhitelist);
        bool ignoresParking = _context.Has(Quirks.ParkingPricedAsCharging);
        TimeZoneInfo zone = TimeZoneInfo.TryFindSystemTimeZoneById(
            _location.Text("time_zone") ?? "UTC", out TimeZoneInfo? found)
            ? found
            : TimeZoneInfo.Utc;
        Pricing pricing = new(
            _context.Has(Quirks.ZeroTotal) ? null : _tariff, zone,
            ignoresParking ? [.. _periods.Select(p => p with { IsParking = false })] : _periods);
        return _context.Touch(new JsonObject
        {
            ["start_date_time"] = OcpiJson.FormatTime(StartedAt),
            ["cdr_token"] = _token.Copy(),
            ["auth_method"] = hidesMethod ? "WHITELIST" : _grant.Method,
            ["currency"] = _tariff.Text("currency") ?? _context.Options.Currency,
            ["charging_periods"] = _periods.Select(CreatePeriod).ToJsonArray(),
            ["total_cost"] = pricing.Total(),
        })
            .WithParty(_context.Options.Party)
            .With("authorization_reference", hidesMethod ? null : _grant.Reference)
            .With("end_date_time", _hasEnded ? OcpiJson.FormatTime(End) : null);
    }

    private JsonObject CreatePeriod(Usage usage) => new JsonObject
    {
        ["start_date_time"] = OcpiJson.FormatTime(usage.Start),
        ["dimensions"] = usage.IsParking
            ? new JsonArray(CreateDimension("PARKING_TIME", usage.Hours))
            : new JsonArray(
                CreateDimension("ENERGY", usage.Kwh * (_context.Has(Quirks.EnergyInWh) ? 1000 : 1)),
                CreateDimension("TIME", usage.Hours)),
    }.With("tariff_id", _tariff.Text("id"));

    private JsonObject CreateCdr() => CreateCommonFields()
        .With("id", BackendContext.NewId())
        .With("session_id", _context.Has(Quirks.CdrWithoutSession) ? null : Id)
        .With("cdr_location", _location
            .Pick("id", "name", "address", "city", "postal_code", "country", "coordinates")
            .With("evse_uid", EvseUid).With("evse_id", _evse.Text("evse_id") ?? EvseUid)
            .With("connector_id", _connector.Text("id"))
            .With("connector_standard", _connector.Text("standard"))
            .With("connector_format", _connector.Text("format"))
            .With("connector_power_type", _connector.Text("power_type")))
        .With("tariffs", _tariff is null ? null : new JsonArray(_tariff.Copy()))
        .With("total_energy", _periods.Sum(usage => usage.Kwh))
        .With("total_time", Math.Round(_periods.Sum(usage => usage.Hours), 4))
        .With("total_parking_time", Math.Round(_periods.Sum(p => p.IsParking ? p.Hours : 0), 4))
        .With("signed_data", SignedValues.Count == 0 ? null : new JsonObject
        {
            ["encoding_method"] = "OCMF",
            ["signed_values"] = SignedValues.Select(CreateSignedValue).ToJsonArray(),
        }.With("public_key", MeterKey));

    private JsonObject CreateSignedValue(string ocmf, int index)
    {
        int first = ocmf.IndexOf('|', StringComparison.Ordinal);
        int last = ocmf.LastIndexOf('|');
        (string plain, string signed) = ocmf switch
        {
            _ when _context.Has(Quirks.OcmfAsText) => ("", ocmf),
            _ when _context.Has(Quirks.OcmfInPlainData) => (ocmf, ""),
            _ when _context.Has(Quirks.OcmfSplit) && first < last =>
                (ocmf[(first + 1)..last], ocmf[(last + 1)..]),
            _ => ("", Convert.ToBase64String(Encoding.UTF8.GetBytes(ocmf))),
        };
        string nature = index == 0 ? "Start" : "Intermediate";
        return new JsonObject
        {
            ["nature"] = index == SignedValues.Count - 1 ? "End" : nature,
            ["plain_data"] = plain,
            ["signed_data"] = signed,
        };
    }
}
