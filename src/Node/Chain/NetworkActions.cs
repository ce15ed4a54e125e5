using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain.Recovery;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Chain;

/// <summary>
/// The operator's network actions: invite, join, vote, leave and rotate keys. An action that is not
/// possible returns the reason.
/// </summary>
internal sealed class NetworkActions(
    NodeConfig config, NodeKeys keys, NodeStore store, PeerNetwork peers, TimeProvider wall)
{
    private volatile FoundingService? _founding;
    private volatile LedgerClient? _desk;

    // The addresses from invitations that this node already dials.
    private readonly ConcurrentDictionary<HostPort, bool> _seeds = [];

    /// <summary>The node's phase: FOUNDING, MUST_JOIN, JOINING or RUNNING.</summary>
    public string Phase => _desk is not null ? "RUNNING"
        : JoinInvitation.ReadFrom(store) is not null ? "JOINING"
        : _founding?.Status is Replication.FoundingStatus.MustJoin ? "MUST_JOIN"
        : "FOUNDING";

    /// <summary>
    /// Attaches the founding service, and resumes joining if an invitation was accepted.
    /// </summary>
    public void Opens(FoundingService founding)
    {
        _founding = founding;
        if (JoinInvitation.ReadFrom(store) is { } invitation)
        {
            Follow(founding, invitation);
        }
    }

    /// <summary>Records that the node is in a network.</summary>
    public void Runs(LedgerClient desk) => _desk = desk;

    /// <summary>Creates an invitation that names the network's newest block.</summary>
    public JoinInvitation Invite(LedgerClient desk)
    {
        LedgerState state = desk.State;
        ImmutableArray<Digest> breaks =
            [.. RecoveryStore.Read(store).Accepted.TakeLast(JoinInvitation.BreaksMax)];
        return new JoinInvitation(
            state.Genesis.Draft.Name,
            state.Network,
            new Replication.TrustAnchor(state.Height, state.Tip),
            config.Advertised is { } advertised ? [advertised]
                : peers.EndPoint.Address.Equals(IPAddress.Any)
                    || peers.EndPoint.Address.Equals(IPAddress.IPv6Any) ? []
                : [HostPort.Parse(peers.EndPoint.ToString())],
            breaks.IsEmpty ? null : breaks);
    }

    private void Follow(FoundingService founding, JoinInvitation invitation)
    {
        founding.Join(invitation.Network);
        foreach (HostPort seed in invitation.Peers)
        {
            if (_seeds.TryAdd(seed, true))
            {
                peers.AddSeed(seed);
            }
        }
    }

    /// <summary>Accepts an invitation. Returns null on success, or else the reason.</summary>
    public string? Join(JoinInvitation invitation, string[]? acceptedBreaks = null)
    {
        if (_desk is not null || _founding is not { } founding)
        {
            return "this node already belongs to a network, so it cannot join one";
        }

        if (invitation.Name != config.Network.Name)
        {
            return $"the invitation is for the network '{invitation.Name}', but tomada.json has "
                + $"'{config.Network.Name}'; correct network.name and restart the node";
        }

        if (founding.IsBound)
        {
            return "this company has signed the genesis of another network "
                + $"({founding.Status.Explain()}). If that network will never be created, run "
                + "'tomada network abandon' and then join again";
        }

        string[] unconfirmed = invitation.ListUnconfirmedBreaks(acceptedBreaks);
        if (unconfirmed.Length > 0)
        {
            return "the invitation leads across a break in the log, which a single member can "
                + "sign. Confirm each digest with another member or a former member, and then add "
                + string.Join(" ", unconfirmed.Select(each => $"--accept-break {each}"));
        }

        invitation.WriteTo(store);
        Follow(founding, invitation);
        return null;
    }

    /// <summary>
    /// Abandons the genesis draft that this company signed. Returns null on success.
    /// </summary>
    public string? Abandon()
    {
        if (_desk is not null || _founding is not { } founding)
        {
            return "the network already exists, so there is nothing to abandon; to leave it, run "
                + "'tomada network leave'";
        }

        founding.AbandonByOperator();
        return null;
    }

    /// <summary>Finds a connected candidate's keys; null if it is not connected.</summary>
    public SignedMember? FindCandidate(LedgerState state, CompanyId company) =>
        peers.Connected.FirstOrDefault(each =>
            each.Member.Company == company && !state.Members.ContainsKey(company));

    /// <summary>
    /// Generates and syncs a new key, and returns the transaction that rotates to it.
    /// </summary>
    public RotateKey Rotation(LedgerClient desk, KeyKind kind) =>
        new(keys.Prepare(kind, desk.State.Network, config.Company, wall));

    /// <summary>Returns the current edition, and which members support the next.</summary>
    public UpgradeAnswer Upgrade(LedgerClient desk) =>
        UpgradeStatus.Of(desk.State, desk.EditionFrom, config.Company, peers.ProgramOf);

    /// <summary>Returns the members, candidates and open proposals.</summary>
    public NetworkAnswer Snapshot()
    {
        LedgerState? state = _desk?.State;
        return new NetworkAnswer(
            Phase,
            config.Company.Value,
            [.. state?.Members.Keys.Select(each => each.Value) ?? []],
            [.. state?.Parties.Values.Select(each => new PartyAnswer(
                each.Member.Company.Value,
                EnumNames.UpperSnake(each.Status.ToString()),
                each.Since.ToString(),
                Obligations.Has(state, each.Member.Company))) ?? []],
            [.. peers.Connected
                .Select(each => each.Member)
                .Where(each => state is null
                    || (!state.Members.ContainsKey(each.Company)
                        && !state.Parties.ContainsKey(each.Company)))
                .Select(each => new CandidateAnswer(
                    each.Company.Value, each.Name, each.IdentityKey.ToString()))],
            [.. state?.Proposals
                .OrderBy(each => each.Value.ProposedAt)
                .Select(each => Describe(state, each.Key, each.Value, _desk!.Now())) ?? []])
        {
            Names = new(
                (state?.Members.Values.Select(each => (each.Company, each.Name)) ?? [])
                    .Concat(peers.Connected.Select(each => (each.Member.Company, each.Member.Name)))
                    .Append((config.Company, config.Name))
                    .DistinctBy(each => each.Company)
                    .ToDictionary(each => each.Company.Value, each => each.Name),
                StringComparer.Ordinal),
            Founding = Phase switch
            {
                "RUNNING" => "",
                "JOINING" when _founding?.IsBound != true =>
                    "waiting for a member of the network in the invitation to connect",
                _ => _founding?.Status.Explain() ?? "",
            },
            IdentityKey = keys.IdentityKey.ToString(),
            RecoveryKey = state is null
                ? null
                : RecoveryKeyHistory.Current(state, config.Company)?.ToString(),
            Upgrade = _desk is { } desk ? Upgrade(desk) : null,
        };
    }

    /// <summary>Describes an open proposal and the nodes that it waits for.</summary>
    public static ProposalAnswer Describe(
        LedgerState state, Digest id, MemberProposal proposal, Timestamp now)
    {
        Timestamp since = MemberChanges.ReadySince(
            now > state.Time ? now : state.Time, state.Clock.Factor);
        Readiness readiness = MemberChanges.ReadinessOf(state.Members, proposal, since);
        ChangedKey? key = KeyChanges.Of(proposal.Change);
        return new ProposalAnswer(
            id.ToString(),
            proposal.Change.Kind,
            proposal.Change.Leaving?.Value,
            proposal.Change.Joining?.Member.Company.Value,
            proposal.Change.Joining?.Member.IdentityKey.ToString(),
            proposal.ProposedBy.Value,
            proposal.ProposedAt.ToString(),
            [.. MemberChanges.VotesOf(state.Members, proposal).Select(each => each.Value)],
            proposal.Change.IsOwnWill ? 0 : Governance.QuorumOf(state.Members.Count),
            MemberChanges.IsApproved(state.Members, proposal),
            [.. readiness.Ready.Select(each => each.Value)],
            readiness.Needed,
            [.. readiness.Awaited.Select(each => each.Value)])
        {
            KeysOf = key?.Company.Value,
            KeyKind = key?.Kind,
            NewKey = key?.Key,
            NotBefore = proposal.NotBefore?.ToString(),
        };
    }
}
