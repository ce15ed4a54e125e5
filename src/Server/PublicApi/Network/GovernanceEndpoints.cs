using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.PublicApi.Http;
using Tomada.Node.PublicApi.Stations;
using Tomada.Node.Storage.History;
using Tomada.Primitives;
using ProposalAnswer = Tomada.Api.Public.ProposalAnswer;

namespace Tomada.Node.PublicApi.Network;

/// <summary>Companies, and what is about to change among the members.</summary>
internal sealed class GovernanceEndpoints(LedgerClient desk, PublicHistory chronicle)
{
    /// <summary>Members first, then who was one; each in the order of ids.</summary>
    public async Task<Answer<PageAnswer<CompanyAnswer>>> CompaniesAsync(HttpContext context)
    {
        HistoryView history = await chronicle.CurrentAsync(context.RequestAborted);
        LedgerState state = history.State;
        IEnumerable<CompanyAnswer> all = state.Members.Values
            .Select(each => StationAnswers.Company(history, each, null))
            .Concat(state.Parties.Values.Select(each =>
                StationAnswers.Company(history, each.Member, each)));
        return new PageAnswer<CompanyAnswer>(
            ReaderGuard.MayRead(context, desk) ? all : all.Select(Withhold), null, state.Size);
    }

    /// <summary>One company, member or not any more.</summary>
    public async Task<Answer<CompanyAnswer>> CompanyAsync(HttpContext context)
    {
        CompanyId id = ApiQuery.PathId(context, "id", CompanyId.Allowed, CompanyId.Parse);
        HistoryView history = await chronicle.CurrentAsync(context.RequestAborted);
        Party? party = history.State.Parties.GetValueOrDefault(id);
        MemberRecord member = history.State.Members.GetValueOrDefault(id) ?? party?.Member
            ?? throw ApiProblem.NotFound($"Company {id}");
        CompanyAnswer company = StationAnswers.Company(history, member, party);
        return ReaderGuard.MayRead(context, desk) ? company : Withhold(company);
    }

    /// <summary>Open changes of the members, the oldest first.</summary>
    public Answer<PageAnswer<ProposalAnswer>> Proposals(HttpContext context)
    {
        LedgerState state = desk.State;
        return new PageAnswer<ProposalAnswer>(
            state.Proposals.OrderBy(each => each.Value.ProposedAt)
                .Select(each => Describe(state, each.Key, each.Value)),
            null,
            state.Size);
    }

    /// <summary>One open change.</summary>
    public Answer<ProposalAnswer> Proposal(HttpContext context)
    {
        Digest id = ApiQuery.PathId(context, "id", Digest.Codec.Allowed, Digest.Parse);
        LedgerState state = desk.State;
        MemberProposal proposal = state.Proposals.GetValueOrDefault(id)
            ?? throw ApiProblem.NotFound($"Open proposal {id}");
        return Describe(state, id, proposal);
    }

    /// <summary>The counts show how much business a company has.</summary>
    private static CompanyAnswer Withhold(CompanyAnswer company) => company with
    {
        Open = null,
        LegsAccepted = 0,
        LegsRefused = 0,
        LegsCountedFrom = null,
        Conduct = new(0, 0, 0, 0, 0, 0, 0, 0, 0),
        CountsWithheld = true,
    };

    private ProposalAnswer Describe(LedgerState state, Digest id, MemberProposal proposal)
    {
        Api.Control.ProposalAnswer shown =
            NetworkActions.Describe(state, id, proposal, desk.Now());
        return new(
            id,
            shown.Kind,
            shown.Leaving,
            shown.Joining,
            LedgerRecord.Of(MemberChange.Codec, proposal.Change),
            proposal.ProposedBy,
            proposal.ProposedAt,
            shown.Approved,
            shown.VotesNeeded,
            shown.Votes,
            shown.ReadyNeeded,
            shown.Ready,
            shown.Awaited,
            proposal.NotBefore);
    }
}
