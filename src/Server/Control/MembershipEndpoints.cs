using System.Text;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes behind <c>tomada network</c>.</summary>
internal sealed class MembershipEndpoints(
    NodeConfig config, NetworkActions network, HealthReport health, Started<LedgerClient> client)
{
    private const int RuneBytesMax = 4;

    private NetworkActions Network => network;

    private LedgerClient Ledger => client.Require();

    public static void Map(ControlRoutes routes, Func<MembershipEndpoints> self)
    {
        routes.Get(
            new("/network", "getNetwork", StaffRole.Look,
                "Get the members, candidates, open proposals and edition."),
            _ => self().Describe());
        routes.Get(
            new("/network/invitation", "getInvitation", StaffRole.Govern,
                "Get an invitation and the invitation code for a new member."),
            _ => self().Invite());
        routes.Post(
            new("/network/join", "joinNetwork", StaffRole.Token,
                "Start joining the network of an invitation."),
            (JoinRequest request, HttpContext _) =>
                JoinInvitation.TryParse(request.Invitation, out var invitation, out string? why)
                    ? Confirm("joining", self().Network.Join(invitation, request.AcceptBreaks))
                    : throw ControlProblem.BadRequest(why));
        routes.Post(
            new("/network/abandon", "abandonGenesis", StaffRole.Token,
                "Abandon a genesis that this company signed but that was never completed."),
            (EmptyRequest _, HttpContext _) => Confirm("abandoned", self().Network.Abandon()));
        MapVotes(routes, self);
        routes.Submit(
            new("/network/leave", "leaveNetwork", StaffRole.Token, "Leave the network."),
            (EmptyRequest _, HttpContext _) => new Leave());
        routes.Submit(
            new("/network/rotate-key", "rotateKey", StaffRole.Token,
                "Replace one of this company's keys."),
            (RotateKeyRequest request, HttpContext _) =>
                Enum.TryParse(request.Key, ignoreCase: true, out KeyKind key) && Enum.IsDefined(key)
                    ? self().Network.Rotation(self().Ledger, key)
                    : throw ControlProblem.Invalid("key", request.Key, "identity, voting or tls"));
    }

    /// <summary>Turns a reason into ledger text: one line, of limited length.</summary>
    internal static string Reason(string? written)
    {
        StringBuilder reason = new();
        foreach (Rune each in (written ?? "").EnumerateRunes()
            .Take(LedgerLimits.TextMax / RuneBytesMax))
        {
            reason.Append(Rune.IsControl(each) ? " " : each.ToString());
        }

        return reason.Length > 0 ? reason.ToString() : "no reason given";
    }

    private static void MapVotes(ControlRoutes routes, Func<MembershipEndpoints> self)
    {
        routes.Submit(
            new("/network/approve", "approveChange", StaffRole.Govern,
                "Vote for an open proposal, or to admit a candidate."),
            (ApproveRequest request, HttpContext _) => self().Approve(request));
        routes.Submit(
            new("/network/suspend", "suspendMember", StaffRole.Govern,
                "Vote to suspend a member."),
            (MemberRequest request, HttpContext _) => new ProposeMember(
                new MemberChange.Suspend(Company(request.Company), Reason(request.Reason))));
        routes.Submit(
            new("/network/remove", "removeMember", StaffRole.Govern, "Vote to remove a member."),
            (MemberRequest request, HttpContext _) => new ProposeMember(
                new MemberChange.Remove(Company(request.Company), Reason(request.Reason))));
        routes.Submit(
            new("/network/replace", "replaceMember", StaffRole.Govern,
                "Vote to replace a member with a candidate."),
            (ReplaceMemberRequest request, HttpContext _) => new ProposeMember(
                new MemberChange.Replace(
                    Company(request.Company), self().Candidate(request.With),
                    Reason(request.Reason))));
        routes.Submit(
            new("/network/upgrade", "upgradeEdition", StaffRole.Govern,
                "Vote for the next edition of the ledger rules."),
            (UpgradeRequest request, HttpContext _) => self().Upgrade(request));
    }

    private NetworkAnswer Describe() =>
        network.Snapshot() with { Troubles = health.ListTroubles() };

    private NetworkInvitationAnswer Invite()
    {
        JoinInvitation invitation = network.Invite(Ledger);
        return new(invitation.ToText(), config.Network.Code, invitation.IsReachable);
    }

    private Body Approve(ApproveRequest request)
    {
        if (Digest.TryParse(request.Proposal, out Digest proposal))
        {
            return new VoteMember(proposal, Approves: true);
        }

        // A company ID stands for the keys from this node's own handshake, never for keys that
        // another member proposed under that ID. Equal keys count as a vote for the same change.
        if (request.Company is { } company)
        {
            return new ProposeMember(new MemberChange.Admit(Candidate(company)));
        }

        throw ControlProblem.Invalid(
            "proposal", request.Proposal ?? "",
            "the full ID of a proposal from 'tomada network status', or send 'company' instead");
    }

    private SetRules Upgrade(UpgradeRequest request)
    {
        LedgerClient ledger = Ledger;
        UpgradeAnswer upgrade = network.Upgrade(ledger);
        Rules next = UpgradeStatus.NextRules(ledger.State) ?? throw ControlProblem.Unprocessable(
            $"The network uses edition {upgrade.Edition}, and this version of Tomada has no later "
            + "one. Install a newer version first.",
            "Esta versão do Tomada não tem uma edição mais nova. Atualize-a primeiro.");
        string behind = string.Join(", ", upgrade.LeftBehind.Select(each => each.Company));
        if (behind.Length > 0 && request.Force != true)
        {
            throw ControlProblem.Unprocessable(
                $"These members are not known to support edition {next.Edition}: {behind}. Wait "
                + "until they have upgraded, or set 'force' to vote anyway.",
                $"Estes membros ainda não suportam a edição {next.Edition}: {behind}. Aguarde "
                + "a atualização deles.");
        }

        return new SetRules(next);
    }

    private SignedMember Candidate(string company) =>
        network.FindCandidate(Ledger.State, Company(company))
        ?? throw ExplainProposed(Company(company)) ?? ControlProblem.BadRequest(
            $"{company} is not a candidate: it is not connected to this node, or it is a member "
            + "already. It must run 'tomada network join' with an invitation and keep its node "
            + "running.",
            $"{company} não está conectada a este nó ou já é membro. Peça à empresa que "
            + "mantenha o nó dela ligado.");

    private ControlProblemException? ExplainProposed(CompanyId company) => (
        from each in Ledger.State.Proposals
        let joining = each.Value.Change.Joining?.Member
        where joining?.Company == company
        select ControlProblem.BadRequest(
            $"{config.Company} and {company} are not connected, so this node cannot check its "
            + $"keys. {each.Value.ProposedBy} has proposed it with the identity key "
            + $"{joining.IdentityKey}. If that is the key that the company gave you, run 'tomada "
            + $"network approve {each.Key}'.",
            $"{company} não está conectada a este nó. Vote na proposta que já está aberta."))
        .FirstOrDefault();

    private static CompanyId Company(string text) => CompanyId.TryParse(text, out CompanyId company)
        ? company
        : throw ControlProblem.Invalid("company", text, CompanyId.Allowed);

    private static TextAnswer Confirm(string text, string? error) =>
        error is null ? new TextAnswer(text) : throw ControlProblem.Unprocessable(error);
}
