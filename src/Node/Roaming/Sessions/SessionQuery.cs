using System.Globalization;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Roaming.Journal;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>Selects rows of the session list. A null field matches all.</summary>
/// <param name="From">The earliest start.</param>
/// <param name="Until">The start is before this.</param>
/// <param name="Evse">The EVSE.</param>
/// <param name="Driver">The ID of the driver's car.</param>
/// <param name="IsFees">True for penalties and no-show fees. False for sessions and no-show fees,
/// which are what a company bills its drivers for.</param>
internal sealed record SessionQuery(
    Timestamp? From = null, Timestamp? Until = null, EvseId? Evse = null, string? Driver = null,
    bool IsFees = false)
{
    /// <summary>A result of <see cref="DirectionOf"/>.</summary>
    public string? Direction { get; init; }

    public string? State { get; init; }

    /// <summary>Words that must all occur in the row's IDs and names.</summary>
    public string? Text { get; init; }

    /// <summary>The legs that OCPI knows by <see cref="Text"/>.</summary>
    public IReadOnlyList<LegId> Named { get; init; } = [];

    /// <summary>True for only the company's own drivers, at any CPO.</summary>
    public bool IsOwnDrivers { get; init; }

    /// <summary>Returns "in" if the company receives, "out" if it pays, or else "own".</summary>
    public static string DirectionOf(SessionRowAnswer row, CompanyId self)
    {
        if (row.Emsp == row.Cpo)
        {
            return row.Partner is null ? "own" : "in";
        }

        string? debtor = row.Kind == "PENALTY" ? row.Cpo : row.Emsp;
        return debtor == self.Value ? "out" : "in";
    }

    public bool Matches(SessionRowAnswer row, SessionSources sources) =>
        ((row.Emsp == sources.Self.Value && row.Partner is null)
            || (row.Cpo == sources.Self.Value && !IsOwnDrivers))
        && (From is not { } from || row.StartedAt >= from)
        && (Until is not { } until || row.StartedAt < until)
        && (Evse is not { } evse || row.Evse == evse.ToString())
        && (Driver is null || row.Driver == Driver)
        && (IsFees ? row.Kind is "NO_SHOW" or "PENALTY" : row.Kind != "PENALTY")
        && (Direction is null || Direction == DirectionOf(row, sources.Self))
        && (State is null || State == row.State)
        && (Text is null || HasWords(row, Text, sources));

    private static bool HasWords(SessionRowAnswer row, string words, SessionSources sources)
    {
        LedgerState state = sources.History.State;
        string all = SearchText.Fold(string.Join(
            ' ', row.Id, row.Evse, row.Location, row.Label, row.Driver, row.DriverName,
            row.Card?.ToString(CultureInfo.InvariantCulture), row.Emsp, NameOf(row.Emsp),
            NameOf(row.Cpo), sources.Emsp?.Cards.NameOf(row.Card)));
        return SearchText.Fold(words).Split(' ', '…')
            .All(word => all.Contains(word, StringComparison.Ordinal));

        string? NameOf(string? id) =>
            id is null ? null : state.Members.GetValueOrDefault(CompanyId.Parse(id))?.Name;
    }
}

/// <summary>The position of a page in each source of the list. 0 is the end of a source.</summary>
/// <param name="Trips">A log index.</param>
/// <param name="Drivers">The number of an own driver's ad hoc session.</param>
/// <param name="Evses">The number of an ad hoc session at an own EVSE.</param>
/// <param name="Recovered">The number of a sale that only the ledger still has.</param>
internal readonly record struct SessionCursor(long Trips, long Drivers, long Evses, long Recovered)
{
    public static SessionCursor First { get; } =
        new(long.MaxValue, long.MaxValue, long.MaxValue, long.MaxValue);

    public bool IsEnd => this == default;

    /// <exception cref="FormatException">The text is not a cursor.</exception>
    public static SessionCursor Parse(string text) =>
        text.Split('.').Select(ParseNumber).ToArray() is { Length: 3 or 4 } parts
            ? new SessionCursor(parts[0], parts[1], parts[2], parts.ElementAtOrDefault(3))
            : throw new FormatException("A cursor has three or four numbers.");

    public override string ToString() => string.Join(
        '.', Recovered == 0 ? [Trips, Drivers, Evses] : (long[])[Trips, Drivers, Evses, Recovered]);

    private static long ParseNumber(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long number)
            ? number
            : throw new FormatException("A cursor has only numbers.");
}
