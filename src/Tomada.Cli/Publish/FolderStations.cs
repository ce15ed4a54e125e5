using System.Collections.Immutable;
using System.Text;
using Tomada.Import.Ocpi;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Routing;

namespace Tomada.Cli.Publish;

/// <summary>An EVSE of a folder, which lacks only its station's key to be published.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Location">Where it stands.</param>
/// <param name="Connectors">Its plugs, with their prices where these are others.</param>
/// <param name="Tariff">The strongest plug's.</param>
/// <param name="IsOffered">Whether it can be offered at any hour from now on.</param>
internal sealed record FolderEvse(
    EvseId Id, LocationId Location, ImmutableArray<Connector> Connectors, TariffId Tariff,
    bool IsOffered);

/// <summary>
/// What a company can publish of a folder as 'tomada import' writes it. The first edition of the
/// ledger has one price for an EVSE and no hours: what would be said wrongly is left out and
/// counted.
/// </summary>
internal sealed class FolderStations
{
    /// <summary>EVSEs of one station, which has one key.</summary>
    private const int EvsesPerSiteMax = 64;

    private readonly StationList _list;
    private readonly List<Body> _first = [];
    private readonly List<FolderEvse> _evses = [];
    private readonly TariffId? _usual;
    private readonly TimeWindow _time;
    private readonly Edition _edition;

    private FolderStations(
        StationList list, CompanyId company, Money? pricePerKwh, TimeWindow time, Edition edition)
    {
        (_list, _time, _edition) = (list, time, edition);
        if (pricePerKwh is { } price)
        {
            long minor = price.Currency.Exponent switch { 0 => 1, 2 => 100, _ => 1_000 };
            _usual = new TariffId(company, "usual");
            _first.Add(new PutTariff(_usual.Value, new Tariff(
                price.Currency,
                [new TariffElement([new PriceComponent(
                    TariffDimension.Energy, price.Amount * 1_000_000 / minor, 1)])])));
        }
    }

    /// <summary>What was left out, and how often each reason was.</summary>
    public IReadOnlyDictionary<string, int> LeftOut => _list.LeftOut;

    /// <summary>Price lists, then sites: what EVSEs need first.</summary>
    public IReadOnlyList<Body> First => _first;

    public IReadOnlyList<FolderEvse> Evses => _evses;

    /// <param name="folder">With both files; without prices every EVSE needs the price.</param>
    /// <param name="company">Whose records are taken.</param>
    /// <param name="pricePerKwh">Of EVSEs without a known tariff; null leaves them out.</param>
    /// <param name="time">From now to the end of the last window that an offer allows.</param>
    /// <param name="edition">What the ledger can say.</param>
    public static FolderStations Read(
        string folder, CompanyId company, Money? pricePerKwh, TimeWindow time, Edition edition)
    {
        FolderStations stations =
            new(StationList.Read(folder, company), company, pricePerKwh, time, edition);
        foreach (PriceList each in stations._list.Prices)
        {
            stations.AddPrices(each);
        }

        foreach (StationSite each in stations._list.Sites)
        {
            stations.AddSite(each);
        }

        return stations;
    }

    private void AddPrices(PriceList prices)
    {
        if (!prices.IsForRoaming)
        {
            _list.Count($"tariff: it is for other drivers ({prices.Type})");
        }
        else if (!prices.HoldsAt(_time.From))
        {
            _list.Count("tariff: it does not hold today; publish the folder again when it does");
        }
        else
        {
            _first.Add(new PutOcpiTariff(prices.Id, prices.Tariff.WithZonesOf(_edition)));
        }
    }

    private void AddSite(StationSite site)
    {
        OpenHours? hours = HoursOf(site);
        bool isOpen = hours is not null || !site.Hours.Closed(_time).Any();
        List<FolderEvse> evses = [];
        foreach (StationEvse each in site.Evses)
        {
            if (evses.Count >= EvsesPerSiteMax)
            {
                _list.Count($"EVSE: beyond {EvsesPerSiteMax} of one site");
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

    /// <summary>The hours where the ledger can say them; null: always open, or not to be said.
    /// </summary>
    private OpenHours? HoursOf(StationSite site)
    {
        OpenHours? hours = site.Hours.From(_time.From);
        return hours is not null && _edition.Reads(new PutLocation(
            site.Id, "name", "address", "city", 0, 0, site.Hours.Zone, hours))
            && hours.Week.Length <= LedgerLimits.OpenSpansMax
            && hours.Opened.Length <= LedgerLimits.OpenSpansMax
            && hours.Closed.Length <= LedgerLimits.OpenSpansMax
                ? hours
                : null;
    }

    private FolderEvse? ReadEvse(StationEvse evse, LocationId site, bool isOpen)
    {
        // The strongest plug is what others come for: its price is the EVSE's.
        (PlannerConnector Plug, TariffId Tariff)[] priced =
        [
            .. from plug in evse.Plugs
               let tariff = TariffOf(plug)
               where tariff is not null
               select (plug.Plug, tariff.Value),
        ];
        if (priced.Length == 0)
        {
            _list.Count("EVSE: no price is known; --price says one for all of them");
            return null;
        }

        TariffId usual = priced.MaxBy(each => each.Plug.PowerMaxW).Tariff;
        ImmutableArray<Connector> plugs =
        [
            .. priced.Where(each => each.Tariff == usual || _edition.HasPlugPrices)
                .Take(LedgerLimits.ConnectorsMax)
                .Select((each, i) => new Connector(
                    i + 1, each.Plug.Standard, each.Plug.PowerType, each.Plug.PowerMaxW,
                    each.Tariff == usual ? null : each.Tariff)),
        ];
        for (int i = plugs.Length; i < evse.Plugs.Length; i++)
        {
            _list.Count(i < priced.Length
                ? $"connector: {_edition} of the ledger has one price for an EVSE, and this one's "
                    + "is another"
                : "connector: no price is known");
        }

        bool works = !evse.States.Unusable(_time).Any();
        if (!isOpen || !works)
        {
            _list.Count(isOpen
                ? "offer: the EVSE does not work, or will not for a time"
                : $"offer: the site closes at times, which {_edition} of the ledger cannot say");
        }

        return new FolderEvse(
            evse.Id,
            site,
            plugs,
            usual,
            isOpen && works);
    }

    private TariffId? TariffOf(StationPlug plug) => plug.PriceAt(_time.From)?.Id ?? _usual;

    /// <summary>Without control characters, and no longer than the ledger takes.</summary>
    private string? Plain(string? text)
    {
        StringBuilder plain = new();
        int bytes = 0;
        foreach (Rune rune in (text ?? "").EnumerateRunes())
        {
            bytes += rune.Utf8SequenceLength;
            if (bytes > LedgerLimits.TextMax)
            {
                _list.Count($"text: what is beyond {LedgerLimits.TextMax} bytes of it");
                break;
            }

            plain.Append(Rune.IsControl(rune) ? " " : rune.ToString());
        }

        string trimmed = plain.ToString().Trim();
        return trimmed.Length == 0 ? null : trimmed;
    }
}
