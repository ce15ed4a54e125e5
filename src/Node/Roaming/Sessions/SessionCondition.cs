using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Roaming.Journal;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Sessions;

/// <summary>
/// Translates a filter into an SQL condition on <see cref="ListRows"/>, apart from the end of its
/// time. The rows have no names, so each word is first looked up among the present names of places,
/// drivers, cards and companies.
/// </summary>
internal sealed class SessionCondition
{
    private readonly List<string> _parts = ["true"];
    private readonly List<object> _values = [];
    private readonly SessionSources _sources;

    public SessionCondition(SessionSources sources, SessionQuery query)
    {
        _sources = sources;
        Index = query switch
        {
            { Driver: not null } => "session_list_driver",
            { Evse: not null } => "session_list_evse",
            _ => "session_list_start",
        };
        Add("started_ms >=", query.From?.UnixMs);
        Add("evse =", query.Evse?.ToString());
        Add("driver =", query.Driver);
        if (query.State is { } state)
        {
            string open = Bind(State.OpenPeriodNumber);
            Add($"iif(due_in < {open}, {(int)ChargeState.Settled}, state) =", (int)state);
        }

        // Each pair of a role and a kind has one bit.
        long kinds = Enum.GetValues<ChargeRole>().Sum(role => Enum.GetValues<ChargeType>()
            .Where(type => query.Includes(role, type)).Sum(x => 1L << (((int)role * 8) + (int)x)));
        Add("(1 << (role * 8 + type)) &", kinds);
        _parts.AddRange(SearchText.Fold(query.Text ?? "")
            .Split([' ', '…'], StringSplitOptions.RemoveEmptyEntries).Distinct().Select(Match));
    }

    /// <summary>The narrowest index for it.</summary>
    public string Index { get; }

    public string Sql => string.Join(" AND ", _parts);

    /// <summary>The parameters, from ?1 on.</summary>
    public IReadOnlyList<object> Values => _values;

    private LedgerState State => _sources.History.State;

    private string Bind(object value)
    {
        _values.Add(value);
        return $"?{_values.Count}";
    }

    private void Add(string comparison, object? value)
    {
        if (value is not null)
        {
            _parts.Add($"{comparison} {Bind(value)}");
        }
    }

    private string Match(string word)
    {
        string text = Bind(word);
        List<string> tests = [$"instr(evse, {text})", $"instr(driver, {text})"];
        HashSet<CompanyId> companies =
            [.. State.Members.Where(x => Has($"{x.Key} {x.Value.Name}")).Select(x => x.Key)];
        AddList("emsp", companies.Select(each => each.Value));
        AddList("driver", _sources.NamedCars().Where(car => Has(_sources.NameOf(car))));
        HashSet<LocationId> places =
            [.. State.Locations.Where(each => Has(each.Value.Name)).Select(each => each.Key)];
        AddList(
            "evse",
            from each in State.Evses
            where companies.Contains(each.Key.Company) || Has(each.Value.Published.Label)
                || places.Contains(each.Value.Published.Location)
            select $"{each.Key}");
        AddList(
            "card",
            (_sources.Emsp?.Cards.FindByName(word) ?? []).Select(number => $"{number}")
                .Concat(word.All(char.IsAsciiDigit) ? [word] : []));

        // Fewer characters would occur in unrelated IDs by chance.
        if (word.Length >= SessionHistoryLimits.IdPrefixMin
            && word.All(each => each == '/' || char.IsAsciiHexDigit(each)))
        {
            tests.Add($"instr(key, {Bind(word.Split('/')[0])})");
        }

        return $"({string.Join(" OR ", tests)})";

        bool Has(string? name) =>
            name is not null && SearchText.Fold(name).Contains(word, StringComparison.Ordinal);

        void AddList(string column, IEnumerable<string> items)
        {
            if (Query.ToList(items) is not "[]" and var list)
            {
                _values.Add(list);
                tests.Add($"{column} IN {Query.ListAt(_values.Count)}");
            }
        }
    }
}
