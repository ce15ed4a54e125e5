using System.Collections.Immutable;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Ocpi.Protocol.Versions;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Connections;

/// <summary>The stage of a connection.</summary>
internal enum ConnectionState
{
    /// <summary>The handshake has not succeeded yet, or the backend has unregistered.</summary>
    Waiting,
    Registered,

    /// <summary>The modules are removing the connection's data.</summary>
    Removing,
}

/// <summary>The kinds of roaming partners outside the network.</summary>
internal enum OutsideKind
{
    Emsp,

    /// <summary>It forwards the messages of any number of eMSPs.</summary>
    Hub,
}

/// <summary>One role of one of a backend's parties.</summary>
internal sealed record BackendRole(OcpiParty Party, OcpiRole Role)
{
    public override string ToString() => $"{Role.ToString().ToUpperInvariant()} {Party}";
}

/// <summary>One interface that a backend offers.</summary>
internal sealed record BackendEndpoint(string Module, OcpiSide Side, string Url);

/// <summary>What the operator and the handshake have established about one backend.</summary>
/// <param name="Name">The operator's name for it. It is the key in every table.</param>
/// <param name="Party">The party of the network, or of the hub.</param>
/// <param name="AllowedParties">The parties that the backend may act for.</param>
internal sealed record OcpiConnection(
    string Name, OcpiParty Party, ImmutableArray<OcpiParty> AllowedParties)
{
    public ConnectionState State { get; init; }

    /// <summary>Whether each member appears as its own party.</summary>
    public bool IsHub { get; init; }

    /// <summary>For a payment provider or a roaming partner: this company, whose EVSEs are the only
    /// ones that it gets. It never changes, so neither has a card or reservation from before.
    /// </summary>
    public CompanyId? GuestsOf { get; init; }

    /// <summary>Present for a roaming partner. It never changes either.</summary>
    public OutsideKind? Outside { get; init; }

    public bool IsOutside => Outside is not null;

    public bool IsOwnBackend => GuestsOf is null;

    public bool IsPaymentProvider => !IsOwnBackend && !IsOutside;

    /// <summary>An outside hub's own party.</summary>
    public OcpiParty? HubParty => Outside == OutsideKind.Hub ? AllowedParties[0] : null;

    /// <summary>Gireve must be the receiver of every request, and has no list of tokens. These are
    /// its production and test parties.</summary>
    public bool IsGireve => Version >= OcpiVersion.V221
        && HubParty is { CountryCode: "FR", PartyId: "007" or "107" };

    /// <summary>Whether it is asked about unknown cards. OCPI 2.1.1 would not return their tokens.
    /// </summary>
    public bool AuthorizesUnknown => IsOutside && Version >= OcpiVersion.V221;

    /// <summary>The only role that the backend may take; null allows both.</summary>
    public OcpiRole? OnlyRole { get; init; }

    /// <summary>The only version that the node offers; null offers all.</summary>
    public OcpiVersion? OnlyVersion { get; init; }

    /// <summary>Origins that the node may call besides those of the handshake.</summary>
    public ImmutableArray<string> Origins { get; init; } = [];

    public ImmutableSortedDictionary<string, string> Settings { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    public OcpiVersion Version { get; init; } = OcpiVersion.V221;

    /// <summary>The backend's versions URL; null until it is known.</summary>
    public string? VersionsUrl { get; init; }

    /// <summary>The name in the backend's business details.</summary>
    public string? BusinessName { get; init; }

    /// <summary>The allowed roles that the backend registered.</summary>
    public ImmutableArray<BackendRole> Roles { get; init; } = [];

    /// <summary>All roles in the backend's credentials, allowed or not.</summary>
    public ImmutableArray<BackendRole> ClaimedRoles { get; init; } = [];

    public ImmutableArray<BackendEndpoint> Endpoints { get; init; } = [];

    public ConnectionTokens Tokens { get; init; } = new();

    public bool HasCreditCdrs => Version >= OcpiVersion.V221;

    public bool HasCancelReservation => Version >= OcpiVersion.V221;

    public ImmutableArray<OcpiVersion> OfferedVersions =>
        OcpiTranslator.Offered.RemoveAll(each => each != (OnlyVersion ?? each)
            || (each == OcpiVersion.V211 && !Translator211.Suits(this)));

    /// <summary>The roles that the node takes towards the backend.</summary>
    public string[] NodeRoles => OnlyRole switch
    {
        OcpiRole.Cpo => ["EMSP"],
        OcpiRole.Emsp => ["CPO"],
        _ => ["CPO", "EMSP"],
    };

    /// <summary>Why none of the backend's roles is allowed; null if one is.</summary>
    public string? WhyNoRole => !Roles.IsEmpty
        ? null
        : $"The backend's roles ({string.Join(", ", ClaimedRoles.Take(8))}) include no "
            + $"{OnlyRole?.ToString().ToUpperInvariant() ?? "CPO or EMSP"} role of "
            + $"{string.Join(", ", AllowedParties)}. Allow its party with 'tomada ocpi set {Name} "
            + "--party'." + (ClaimedRoles.IsEmpty ? " Add a hub with '--partner hub'." : "");

    public OcpiConnection WithPlainToken(bool isPlain) =>
        this with { Tokens = Tokens with { IsPlain = isPlain } };

    /// <summary>Keeps the claimed roles that the operator allows.</summary>
    public OcpiConnection WithAllowedRoles() => this with
    {
        Roles =
        [
            .. ClaimedRoles.Where(each =>
                AllowedParties.Contains(each.Party) && (OnlyRole ?? each.Role) == each.Role),
        ],
    };

    /// <summary>
    /// Returns the party under which a member's objects are sent. It is never one of the backend's
    /// own parties, whose objects they could overwrite.
    /// </summary>
    public OcpiParty PartyOf(CompanyId company) =>
        IsHub && OcpiParty.Of(company) is var own && !AllowedParties.Contains(own) ? own : Party;

    /// <summary>Lists the parties that the backend can reach, with their names.</summary>
    public IEnumerable<(OcpiParty Party, string Name)> HubParties(IEnumerable<MemberRecord> all) =>
        all.Where(each => !LeavesOut(each.Company))
            .Select(each => (Party: PartyOf(each.Company), each.Name)).DistinctBy(x => x.Party);

    /// <summary>Returns an error's message with the field's name in the backend's version.
    /// </summary>
    public string Explain(ObjectKind kind, OcpiFieldException invalid) =>
        OcpiTranslator.For(Version).Explain(kind, invalid);

    /// <summary>Returns the member that a party names; null if it is the whole network.</summary>
    public CompanyId? MemberOf(OcpiParty? party) =>
        IsHub && party != Party ? party?.Company : null;

    public IEnumerable<OcpiParty> PartiesAs(OcpiRole? role) =>
        Roles.Where(each => role is null || each.Role == role).Select(x => x.Party).Distinct();

    /// <summary>Returns whether it may act for a party. A hub acts for all but this company.
    /// </summary>
    public bool ActsFor(OcpiParty party, OcpiRole? role) => Outside == OutsideKind.Hub
        ? party != Party && party.Company != GuestsOf
        : PartiesAs(role).Contains(party);

    public string Get(OcpiSetting setting) =>
        Settings.TryGetValue(setting.Name, out string? value) ? value : setting.Default;

    public bool IsOn(OcpiSetting flag) => Get(flag) == "true";

    /// <summary>Returns whether the backend must not get a member's objects.</summary>
    public bool LeavesOut(CompanyId member) => (GuestsOf ?? member) != member
        || Get(OcpiSettings.LeaveOut).Contains(member.Value, StringComparison.Ordinal);

    /// <summary>Returns whether the operator has turned off the pushes to an interface.</summary>
    public bool SkipsPush(string module, OcpiSide side) => side == OcpiSide.Receiver
        && Get(OcpiSettings.NoPush).Contains(module, StringComparison.Ordinal);

    public string? UrlOf(string module, OcpiSide side) =>
        Endpoints.FirstOrDefault(each => each.Module == module && each.Side == side)?.Url;
}

/// <summary>The credentials tokens of a connection.</summary>
internal sealed record ConnectionTokens
{
    /// <summary>The token that the node sends.</summary>
    public string? Outgoing { get; init; }

    /// <summary>Whether the backend expects that token without Base64.</summary>
    public bool IsPlain { get; init; }

    /// <summary>The newest token that the node gave to the backend.</summary>
    public string? Incoming { get; init; }

    /// <summary>The token before it. It is valid until the newest one is used.</summary>
    public string? Previous { get; init; }

    /// <summary>Token A, which allows only the handshake.</summary>
    public string? Registration { get; init; }

    /// <summary>A token that the node sent in a handshake whose response has not arrived.</summary>
    public string? Offered { get; init; }

    public override string ToString() => nameof(ConnectionTokens);
}
