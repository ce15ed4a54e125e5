namespace Tomada.Node.Ocpi.Cpo.Matching;

/// <summary>The session objects and CDRs that describe one physical session.</summary>
internal sealed class ChargeGroup(ChargeObject first)
{
    private readonly OrderedDictionary<ChargeObject, MatchRule> _rules =
        new() { [first] = MatchRule.First };

    public ChargeObject First => first;

    public IEnumerable<ChargeObject> Members => _rules.Keys;

    public IEnumerable<ChargeObject> Cdrs => Members.Where(each => each.Fields.IsCdr);

    public IEnumerable<ChargeObject> Sessions => Members.Where(each => !each.Fields.IsCdr);

    /// <summary>The session object that counts. A repeated start leaves an empty one behind.
    /// </summary>
    public ChargeObject? Session => Sessions
        .OrderByDescending(each => each.IsInvalid ? 0 : each.EnergyWh)
        .ThenByDescending(each => each.EnergyWh)
        .ThenBy(each => each.IsInvalid)
        .ThenByDescending(each => each.HasEnd == (each.EnergyWh > 0))
        .ThenByDescending(each => (each.Fields.Updated, each.Number))
        .FirstOrDefault();

    /// <summary>
    /// The CDR that is billed: the first that stands, and preferably one with energy. A partial
    /// credit counts whichever of its repetitions it names.
    /// </summary>
    public ChargeObject? Cdr =>
        Cdrs.Where(Stands).MinBy(each => (each.EnergyWh == 0, each.Number)) is { } billed
            ? Cdrs.Where(each => Stands(each) && MatchRules.IsRepetition(each, billed))
                .MinBy(each => (each.Left!.BeforeTaxes, each.Number))
            : null;

    /// <summary>The object whose EVSE, card, times and energy count.</summary>
    public ChargeObject Source => Cdr ?? Cdrs.FirstOrDefault() ?? Session!;

    /// <summary>Whether the backend has taken the whole charge back.</summary>
    public bool IsVoid => Cdrs.Any() ? Cdr is null : Session!.IsInvalid;

    /// <summary>Whether the billed CDR replaces one with other values.</summary>
    public bool IsCorrection => Cdr is { } billed
        && Cdrs.Any(each => !Stands(each) && !MatchRules.IsRepetition(each, billed));

    /// <summary>The session object, if the billed CDR may be that of another session.</summary>
    public ChargeObject? DoubtfulSession =>
        Session is { IsLegacy: false } session && Cdr is { } cdr
        && MatchRules.IsDoubtful(session, cdr)
        && !Cdrs.Any(each => MatchRules.OfSessionAndCdr(session, each) <= MatchRule.Start)
            ? session
            : null;

    public MatchRule RuleOf(ChargeObject member) => _rules[member];

    public bool Has(ChargeObject? given) => given is not null && _rules.ContainsKey(given);

    /// <summary>Returns whether a CDR was neither credited in full nor declared invalid.</summary>
    public bool Stands(ChargeObject cdr) =>
        cdr.Left is not null && !Sessions.Any(each => Cancels(each, cdr));

    /// <summary>Returns whether a CDR contradicts the billed one.</summary>
    public bool IsSecond(ChargeObject cdr) => Stands(cdr) && !MatchRules.IsRepetition(cdr, Cdr!);

    /// <summary>Adds another group's objects. The rule applies to its first one.</summary>
    public void Add(ChargeGroup other, MatchRule rule)
    {
        foreach ((ChargeObject member, MatchRule own) in other._rules)
        {
            _rules[member] = member == other.First ? rule : own;
        }
    }

    /// <summary>A CDR that is newer than its invalid session still counts.</summary>
    private bool Cancels(ChargeObject session, ChargeObject cdr) =>
        session.IsInvalid
        && (MatchRules.HasSameSessionId(session, cdr) ?? session == Session)
        && !(cdr.Fields.Updated > session.Fields.Updated);
}
