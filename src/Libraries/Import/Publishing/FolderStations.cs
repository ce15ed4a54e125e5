using System.Collections.Immutable;
using System.Text;
using Tomada.Api.Control;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Import.Publishing;

/// <summary>An EVSE that needs only its station's key to be published.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="Location">Its location.</param>
/// <param name="Connectors">
/// Its connectors. Each names a tariff only if it differs from the EVSE's.
/// </param>
/// <param name="Tariff">The tariff of its most powerful connector.</param>
/// <param name="IsOffered">Whether it can be offered for reservations.</param>
/// <param name="Label">The text that is printed on it.</param>
public sealed record FolderEvse(
    EvseId Id, LocationId Location, ImmutableArray<Connector> Connectors, TariffId Tariff,
    bool IsOffered, string? Label)
{
    /// <summary>Builds its record, and keeps what a feed does not contain.</summary>
    /// <param name="known">The EVSE as it was last published, or null.</param>
    /// <param name="key">Its station's key; null keeps the published one.</param>
    public PutEvse Update(PutEvse? known, PublicKey? key) => new(
        Id, Location, key ?? known?.StationKey, Connectors, Tariff, Label ?? known?.Label,
        known?.MeterKey, known?.Keeps);
}

/// <summary>
/// The part of a station folder that a company can publish. Whatever the ledger cannot represent
/// is skipped and counted.
/// </summary>
public sealed class FolderStations
{
    /// <summary>The reason in <see cref="LeftOut"/> that a default price removes.</summary>
    public const string NoTariff = "EVSE: no tariff; set a default with --price";

    /// <summary>The name of the tariff that has the default price.</summary>
    public const string UsualTariff = "usual";

    /// <summary>The EVSEs of one location share a station and its key.</summary>
    private const int EvsesPerSiteMax = 64;

    /// <summary>How far ahead a reservation can end under the default network rules.</summary>
    private static readonly TimeSpan s_bookingHorizon = TimeSpan.FromDays(30);

    private readonly StationList _list;
    private readonly List<Body> _first = [];
    private readonly List<FolderEvse> _evses = [];
    private readonly TimeWindow _time;
    private TariffId? _usual;
    private int _evsesPerSiteMax = EvsesPerSiteMax;

    private FolderStations(
        StationList list, CompanyId company, Money? pricePerKwh, TimeWindow time)
    {
        (_list, _time, Company) = (list, time, company);
        if (pricePerKwh is { } price)
        {
            long minor = price.Currency.Exponent switch { 0 => 1, 2 => 100, _ => 1_000 };
            _usual = new TariffId(company, UsualTariff);
            _first.Add(new PutTariff(_usual.Value, new Tariff(
                price.Currency,
                [new TariffElement([new PriceComponent(
                    TariffDimension.Energy, price.Amount * 1_000_000 / minor, 1)])])));
        }
    }

    public CompanyId Company { get; }

    /// <summary>How many items were skipped, by reason.</summary>
    public IReadOnlyDictionary<string, int> LeftOut => _list.LeftOut;

    /// <summary>Tariffs and locations, which must be published before the EVSEs.</summary>
    public IReadOnlyList<Body> First => _first;

    public IReadOnlyList<FolderEvse> Evses => _evses;

    /// <summary>Reads a folder for a node's company and ledger time.</summary>
    public static async Task<FolderStations> ReadAsync(
        ControlClient control, string folder, Money? pricePerKwh, TimeSpan? offer,
        CancellationToken stop)
    {
        StatusAnswer status = await control.StatusAsync(stop);
        Timestamp now = Timestamp.Parse(status.LedgerNow);
        TimeWindow time = new(now, now.Plus(s_bookingHorizon + (offer ?? TimeSpan.Zero)));
        return Read(folder, CompanyId.Parse(status.Company), pricePerKwh, time);
    }

    /// <param name="folder">The station folder.</param>
    /// <param name="company">The company whose records are read.</param>
    /// <param name="pricePerKwh">The price of EVSEs without a tariff; null skips them.</param>
    /// <param name="time">From now until the last reservation that an offer allows ends.</param>
    public static FolderStations Read(
        string folder, CompanyId company, Money? pricePerKwh, TimeWindow time) =>
        new FolderStations(StationList.Read(folder, company), company, pricePerKwh, time).AddAll();

    /// <summary>Converts a list. EVSEs without a tariff get the given one, or are skipped.
    /// </summary>
    public static FolderStations Of(
        StationList list, CompanyId company, TariffId? tariff, Timestamp now,
        int evsesPerSiteMax = EvsesPerSiteMax) =>
        new FolderStations(list, company, null, new(now, now.Plus(s_bookingHorizon)))
        {
            _usual = tariff,
            _evsesPerSiteMax = evsesPerSiteMax,
        }.AddAll();

    private FolderStations AddAll()
    {
        foreach (PriceList each in _list.Prices)
        {
            AddPrices(each);
        }

        foreach (StationSite each in _list.Sites)
        {
            AddSite(each);
        }

        return this;
    }

    private void AddPrices(PriceList prices)
    {
        if (!prices.IsForRoaming)
        {
            _list.Count($"tariff: type {prices.Type} is not for roaming");
        }
        else if (!prices.HoldsAt(_time.From))
        {
            _list.Count("tariff: not valid today; publish again when it is");
        }
        else if (WhyTooLarge(prices) is { } why)
        {
            _list.Count($"tariff: {why}");
        }
        else
        {
            _first.Add(new PutOcpiTariff(prices.Id, prices.Tariff.WithZonesOf(Edition.Newest)));
        }
    }

    private void AddSite(StationSite site)
    {
        OpenHours? hours = HoursOf(site);
        bool isOpen = hours is not null || !site.Hours.Closed(_time).Any();
        List<FolderEvse> evses = [];
        foreach (StationEvse each in site.Evses)
        {
            if (evses.Count >= _evsesPerSiteMax)
            {
                _list.Count($"EVSE: more than {_evsesPerSiteMax} at one location");
            }
            else if (ReadEvse(each, site.Id, isOpen) is { } evse)
            {
                evses.Add(evse);
            }
        }

        if (evses.Count == 0)
        {
            _list.Count("location: no EVSE that can be published");
            return;
        }

        string title = Plain(site.Name) ?? site.Id.Name;
        string city = Plain(site.City) ?? title;
        _first.Add(new PutLocation(
            site.Id,
            title,
            Plain(site.Address) ?? city,
            city,
            site.At.LatitudeMicrodegrees,
            site.At.LongitudeMicrodegrees,
            site.Hours.Zone,
            hours));
        _evses.AddRange(evses);
    }

    /// <summary>
    /// Returns the opening hours; null if always open or if the ledger cannot store them.
    /// </summary>
    private OpenHours? HoursOf(StationSite site)
    {
        OpenHours? hours = site.Hours.From(_time.From);
        return hours is not null
            && hours.Week.Length <= LedgerLimits.OpenSpansMax
            && hours.Opened.Length <= LedgerLimits.OpenSpansMax
            && hours.Closed.Length <= LedgerLimits.OpenSpansMax
                ? hours
                : null;
    }

    private FolderEvse? ReadEvse(StationEvse evse, LocationId site, bool isOpen)
    {
        StationPlug[] supported = [.. evse.Plugs.Where(IsSupported)];
        if (supported.Length == 0)
        {
            _list.Count("EVSE: no supported connector");
            return null;
        }

        StationPlug[] priced = [.. supported.Where(each => TariffOf(each) is not null)];
        if (priced.Length == 0)
        {
            _list.Count(NoTariff);
            return null;
        }

        // The EVSE gets the tariff of its most powerful connector, which roaming drivers use.
        TariffId usual = TariffOf(priced.MaxBy(each => each.Plug.PowerMaxW)!)!.Value;
        ImmutableArray<Connector> plugs = [.. priced.Select(each => ConnectorOf(each, usual))];
        for (int i = plugs.Length; i < supported.Length; i++)
        {
            _list.Count("connector: no tariff");
        }

        bool works = !evse.States.Unusable(_time).Any();
        if (!isOpen || !works)
        {
            _list.Count(isOpen
                ? "offer: the EVSE is or will be out of service"
                : "offer: the ledger cannot store the location's opening hours");
        }

        string? label = Plain(evse.Label, LedgerLimits.LabelMax);
        return new FolderEvse(evse.Id, site, plugs, usual, isOpen && works, label);
    }

    /// <summary>Counts a connector that the ledger cannot store.</summary>
    private bool IsSupported(StationPlug plug)
    {
        if (plug.Number > LedgerLimits.ConnectorsMax)
        {
            _list.Count($"connector: more than {LedgerLimits.ConnectorsMax} at one EVSE");
            return false;
        }

        return true;
    }

    private Connector ConnectorOf(StationPlug plug, TariffId usual)
    {
        (ConnectorStandard standard, PowerType type, int powerW) = plug.Plug;
        TariffId? tariff = TariffOf(plug);
        return new Connector(plug.Number, standard, type, powerW, tariff == usual ? null : tariff);
    }

    private TariffId? TariffOf(StationPlug plug) => plug.PriceAt(_time.From) switch
    {
        null => _usual,
        var prices => WhyTooLarge(prices) is null ? prices.Id : null,
    };

    private static string? WhyTooLarge(PriceList prices) =>
        OcpiTariffSize.WhyNot(prices.Tariff.Elements.Length, Edition.Newest);

    /// <summary>Removes control characters and truncates to the ledger's limit.</summary>
    private string? Plain(string? text, int bytesMax = LedgerLimits.TextMax)
    {
        StringBuilder plain = new();
        int bytes = 0;
        foreach (Rune rune in (text ?? "").EnumerateRunes())
        {
            bytes += rune.Utf8SequenceLength;
            if (bytes > bytesMax)
            {
                _list.Count($"text: truncated to {bytesMax} bytes");
                break;
            }

            plain.Append(Rune.IsControl(rune) ? " " : rune.ToString());
        }

        string trimmed = plain.ToString().Trim();
        return trimmed.Length == 0 ? null : trimmed;
    }
}
