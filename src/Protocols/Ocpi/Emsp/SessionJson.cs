using System.Text;
using System.Text.Json.Nodes;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Writes the Session object and the CDR objects of one session.</summary>
/// <param name="directory">The locations, as the backend knows them.</param>
/// <param name="state">The ledger.</param>
/// <param name="connection">The backend.</param>
/// <param name="session">The session, with its token.</param>
/// <param name="now">The wall time.</param>
/// <param name="plan">The version of a payment provider's present plan.</param>
internal sealed class SessionJson(
    FeedDirectory directory, LedgerState state, OcpiConnection connection, DriverSession session,
    DateTimeOffset now, Digest? plan)
{
    public const string CreditSuffix = "-C";

    private const int PlainDataCharsMax = 5_000;
    private const long Million = 1_000_000;

    /// <summary>A plan reprices amounts that are already rounded to minor units.</summary>
    private const int RoundingMax = 1;

    private BackendUse Use => session.Backend!;

    private OcpiParty Party => connection.PartyOf(session.Owner);

    public static string IdOf(DriverSession session) => IdOf(session.Owner, session.Leg);

    public static string IdOf(CompanyId cpo, LegId leg) => OutgoingIds.Of(cpo, $"session/{leg}");

    /// <summary>Returns whether the backend would see the same amounts in two CDRs. OCPI 2.1.1 has
    /// no tax, so a partner would take a CDR that differs only in that for a second sale.</summary>
    public bool BillsSame(JsonObject one, JsonObject other)
    {
        string total = connection is { IsOutside: true, HasCreditCdrs: false }
            ? "excl_vat"
            : "incl_vat";
        return Read(new(one)) == Read(new(other));

        (decimal, decimal) Read(OcpiFields cdr) =>
            (cdr.Number("total_energy"), cdr.Object("total_cost").Number(total));
    }

    /// <summary>Returns a credit CDR, which has the data of the original.</summary>
    public JsonObject Credit(IssuedCdr original)
    {
        JsonObject credit = (JsonObject)original.Body.DeepClone();
        OcpiFields cost = new OcpiFields(original.Body).Object("total_cost");
        credit["id"] = original.Id + CreditSuffix;
        credit["credit"] = true;
        credit["credit_reference_id"] = original.Id;
        credit["total_cost"] = new JsonObject
        {
            ["excl_vat"] = 0 - cost.Number("excl_vat"),
            ["incl_vat"] = 0 - cost.Number("incl_vat"),
        };
        credit["last_updated"] = OcpiJson.Time(now);
        return credit;
    }

    /// <summary>Returns the Session object, without last_updated.</summary>
    public JsonObject Session(OwedCharge charge, string status)
    {
        JsonObject json = Common(IdOf(session), charge, charge.Admitted ?? charge.Cdr.Total);
        JsonObject location = LocationOf(charge);
        json["charging_periods"] = PeriodsOf(charge, null).Write(null);
        json["status"] = status;
        json["kwh"] = charge.Cdr.EnergyWh / 1_000m;
        json["location_id"] = (string?)location["id"];
        json["evse_uid"] = (string?)location["evse_uid"];
        json["connector_id"] = (string?)location["connector_id"];
        if (status == "ACTIVE")
        {
            json.Remove("end_date_time");
            AddLive(json["charging_periods"]![0]!["dimensions"]!.AsArray());
        }

        return json;
    }

    /// <summary>Returns a CDR object.</summary>
    /// <param name="charge">The charge.</param>
    /// <param name="revision">How many CDRs of this charge came before.</param>
    /// <param name="owed">The amount.</param>
    /// <param name="signed">The values that the meter signed, if any.</param>
    /// <param name="isFirst">Whether it is the session's first charge that can cost money.</param>
    public JsonObject Cdr(
        OwedCharge charge, int revision, Money owed, SignedBundle? signed, bool isFirst)
    {
        // OCPI 2.1.1 has no session_id, so its backends find the session by the CDR's ID.
        string id = isFirst && revision == 0 && connection.Version == OcpiVersion.V211
            ? IdOf(session)
            : OutgoingIds.Of(session.Owner, $"cdr/{charge.Key}/{revision}");
        JsonObject json = Common(id, charge, owed);
        json["session_id"] = charge.IsNoShow ? null : IdOf(session);
        json["cdr_location"] = LocationOf(charge);
        AddPrices(json, charge, owed);
        json["total_energy"] = charge.Cdr.EnergyWh / 1_000m;

        // Gireve wants the time in which the station did not deliver left out.
        json["total_time"] = Hours(charge.Cdr.Period.Length
            - (connection.IsGireve ? LengthOf(charge, Activity.Unbilled) : TimeSpan.Zero));
        json["total_parking_time"] = charge.Periods.Any(each => each.Activity == Activity.Parking)
            ? Hours(LengthOf(charge, Activity.Parking))
            : null;
        json["total_reservation_cost"] = charge.IsNoShow ? Price(charge, owed) : null;
        json["signed_data"] = signed is null ? null : SignedData(signed);
        json["meter_id"] = CdrDetails.Clean(DetailsOf(charge)?.MeterId);
        json["remark"] = RemarkOf(charge, owed, DetailsOf(charge)?.Remark);
        json["last_updated"] = OcpiJson.Time(now);
        return json;
    }

    public static decimal Amount(Money money) =>
        money.Amount * new decimal(1, 0, 0, false, (byte)money.Currency.Exponent);

    private static JsonObject Price(OwedCharge charge, Money owed) => new()
    {
        ["excl_vat"] = Amount(charge.BeforeTax(owed)),
        ["incl_vat"] = Amount(owed),
    };

    private static TimeSpan LengthOf(OwedCharge charge, Activity activity) => new(
        charge.Periods.Where(each => each.Activity == activity).Sum(x => x.Window.Length.Ticks));

    /// <summary>Returns a tariff's prices before taxes, for a charge under reverse charge.
    /// </summary>
    private static OcpiTariff Untaxed(OcpiTariff tariff)
    {
        return tariff with
        {
            TaxIncluded = TaxIncluded.NotApplicable,
            Elements =
            [
                .. from each in tariff.Elements
                   select each with { Components = [.. each.Components.Select(Net)] },
            ],
            MinPrice = tariff.MinPrice is { } min ? min with { AfterTaxesMicros = null } : null,
            MaxPrice = tariff.MaxPrice is { } max ? max with { AfterTaxesMicros = null } : null,
        };

        OcpiPrice Net(OcpiPrice price) => price with
        {
            PriceMicros = tariff.TaxIncluded == TaxIncluded.Yes
                ? (long)TariffEngine.HalfEven(
                    (Int128)price.PriceMicros * Million, Million + (price.VatMicros ?? 0))
                : price.PriceMicros,
            VatMicros = null,
        };
    }

    private static JsonObject Dimension(string type, decimal volume) =>
        new() { ["type"] = type, ["volume"] = volume };

    private static string? RemarkOf(OwedCharge charge, Money owed, string? ofCpo)
    {
        string?[] remarks =
        [
            charge.IsNoShow ? "Fee for a reservation that was not used." : null,
            owed == charge.Cdr.Total ? null : "The amount was reduced after a dispute.",
            charge.Cdr.ReverseChargedTax is null ? null : "Reverse charge: no tax is included.",
            ofCpo is null ? null : $"CPO: {ofCpo}",
        ];
        return CdrDetails.Clean(string.Join(' ', remarks.OfType<string>()));
    }

    private static JsonObject SignedData(SignedBundle signed) => new()
    {
        ["encoding_method"] = string.Concat(
            signed.Values[0].Format.Where(each => each is >= ' ' and <= '~').Take(36)),
        ["public_key"] = SignedValueCheck.KeysOf(signed.Values).FirstOrDefault() is { } key
            ? Convert.ToBase64String(Convert.FromHexString(key.ToString()))
            : null,
        ["signed_values"] = new JsonArray(
        [
            .. signed.Values.Select((each, at) => new JsonObject
            {
                ["nature"] = at switch
                {
                    _ when at == signed.Values.Length - 1 => "End",
                    0 => "Start",
                    _ => "Intermediate",
                },
                ["plain_data"] = each.Data.Length <= PlainDataCharsMax ? each.Data : "",
                ["signed_data"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(each.Data)),
            }),
        ]),
    };

    private JsonObject Common(string id, OwedCharge charge, Money owed) => new()
    {
        ["country_code"] = Party.CountryCode,
        ["party_id"] = Party.PartyId,
        ["id"] = id,
        ["start_date_time"] = Time(charge.Cdr.Period.From),
        ["end_date_time"] = Time(charge.Cdr.Period.Until),
        ["cdr_token"] = TokenJson.Write(Use),
        ["auth_method"] = Use.Method,
        ["authorization_reference"] = Use.Reference,
        ["booking_id"] = connection.Version >= OcpiVersion.V230 ? Use.Booking : null,
        ["location"] = connection.Version == OcpiVersion.V211
            ? directory.LocationOf(charge.Cdr.Evse, is230: true)
            : null,
        ["currency"] = owed.Currency.Code,
        ["total_cost"] = Price(charge, owed),
    };

    /// <summary>Adds the periods, and a tariff by which they cost the amount that is owed.
    /// </summary>
    private void AddPrices(JsonObject cdr, OwedCharge charge, Money owed)
    {
        OcpiTariff? tariff = charge.Tariff is { } content ? OutgoingTariff.Read(content) : null;
        tariff = tariff is null || charge.Cdr.ReverseChargedTax is null ? tariff : Untaxed(tariff);
        OutgoingPeriods periods = PeriodsOf(charge, tariff);
        Money net = charge.BeforeTax(owed);
        string id = TariffIdOf(charge);
        if (periods.FindPrice(connection.Version) is not { } price
            || Math.Abs(price.BeforeTaxes.Amount - net.Amount) > RoundingMax
            || Math.Abs(price.AfterTaxes.Amount - owed.Amount) > RoundingMax)
        {
            tariff = WithTotal(tariff, net, owed);
            periods = PeriodsOf(charge, tariff);
            id = OutgoingIds.Of(session.Owner, $"tariff/{id}/{net.Amount}/{owed.Amount}");
        }

        cdr["start_date_time"] = periods.Time(state.Clock.ToWall(charge.Cdr.Period.From));
        cdr["end_date_time"] = periods.Time(state.Clock.ToWall(charge.Cdr.Period.Until));
        cdr["tariffs"] = new JsonArray(
            OutgoingTariff.Write(connection, session.Owner, new(null, tariff), id, now));
        cdr["charging_periods"] = periods.Write(id);
    }

    /// <summary>Returns a tariff with this total as its minimum and maximum price. OCPI 2.1.1 has
    /// neither, so it gets a flat fee.</summary>
    private OcpiTariff WithTotal(OcpiTariff? tariff, Money net, Money gross)
    {
        PriceLimit total = new((long)(Amount(net) * Million), (long)(Amount(gross) * Million));
        OcpiTariff flat = new(
            net.Currency, TaxIncluded.NotApplicable,
            [new([new(PriceDimension.Flat, total.BeforeTaxesMicros, null, 1)])], null, null,
            ZoneData.First);
        return connection.Version == OcpiVersion.V211
            ? flat
            : (tariff ?? flat) with { MinPrice = total, MaxPrice = total };
    }

    private OutgoingPeriods PeriodsOf(OwedCharge charge, OcpiTariff? tariff) => new(
        charge, tariff, state.Clock.ToWall,
        session.Voucher?.Voucher.TimeZone
            ?? EvseTerms.Find(state, charge.Cdr.Evse)?.TimeZone ?? "UTC");

    private void AddLive(JsonArray dimensions)
    {
        if (session.Progress?.PowerW is { } powerW)
        {
            dimensions.Add((JsonNode)Dimension("POWER", powerW / 1_000m));
        }

        if (session.Progress?.SocPermille is { } permille)
        {
            dimensions.Add((JsonNode)Dimension("STATE_OF_CHARGE", permille / 10m));
        }
    }

    private CdrDetails? DetailsOf(OwedCharge charge) =>
        !charge.IsNoShow && session.Progress?.Evse == charge.Cdr.Evse
            ? session.Progress.Details
            : null;

    /// <summary>If the CPO has named no connector, the tariff may have to identify it.</summary>
    private JsonObject LocationOf(OwedCharge charge)
    {
        EvseId evse = charge.Cdr.Evse;
        int? byTariff = state.Evses.GetValueOrDefault(evse)?.Published.Connectors
            .FirstOrDefault(x => Vouchers.TariffOf(state, evse, x.Number) == charge.Cdr.Tariff)
            ?.Number;
        return directory.CdrLocation(
            evse, DetailsOf(charge)?.Connector ?? Use.Connector ?? charge.Connector ?? byTariff);
    }

    /// <summary>Returns the published ID, unless that now stands for other prices.</summary>
    private string TariffIdOf(OwedCharge charge) =>
        session.Plan?.Version == plan
        && state.Evses.GetValueOrDefault(charge.Cdr.Evse)?.Published is { } evse
        && evse.Connectors.Select(each => each.Tariff ?? evse.Tariff)
            .Where(each => state.TariffHashes.GetValueOrDefault(each) == charge.Cdr.Tariff)
            .ToList() is [var published, ..]
            ? OutgoingIds.Of(published)
            : OutgoingIds.Of(session.Owner, $"tariff/{charge.Cdr.Tariff}{session.Plan?.Version}");

    private string Time(Timestamp at) => OcpiJson.Time(state.Clock.ToWall(at).ToDateTimeOffset());

    private decimal Hours(TimeSpan span) =>
        OutgoingPeriods.Hours(span.Ticks / TimeSpan.TicksPerMillisecond / state.Clock.Factor);
}
