using Tomada.Api.Public;
using Tomada.Ledger;
using Tomada.Node.PublicApi.Http;
using Tomada.Primitives;
using Tomada.Transparency;

namespace Tomada.Node.PublicApi.Network;

/// <summary>Members proven to have contradicted themselves.</summary>
internal sealed class EvidenceEndpoints(PublicHistory chronicle)
{
    /// <summary>All of them, by member, kind, height and ballot.</summary>
    public Answer<PageAnswer<EvidenceAnswer>> List(HttpContext context)
    {
        LedgerState state = chronicle.State;
        return new PageAnswer<EvidenceAnswer>(
            state.Guilts.Keys.Concat(state.HeadGuilts.Keys).Order()
                .Select(each => Describe(state, each)),
            null,
            state.Size);
    }

    /// <summary>One, as a file that anybody can check with the key inside it.</summary>
    public Answer<EvidenceAnswer> One(HttpContext context)
    {
        GuiltId id = ApiQuery.PathId(
            context, "id", "company.kind.height.ballot", Parse);
        LedgerState state = chronicle.State;
        if (!state.Guilts.ContainsKey(id) && !state.HeadGuilts.ContainsKey(id))
        {
            throw ApiProblem.NotFound($"Evidence {id}");
        }

        context.Response.Headers.ContentDisposition =
            $"attachment; filename=\"evidence-{id}.json\"";
        return Describe(state, id);
    }

    private static GuiltId Parse(string text) => GuiltId.TryParse(text, out GuiltId id)
        ? id
        : throw new FormatException("not the id of evidence");

    private static EvidenceAnswer Describe(LedgerState state, GuiltId id) =>
        state.Guilts.TryGetValue(id, out Guilt? guilt)
            ? Describe(id, guilt)
            : Describe(id, state.HeadGuilts[id]);

    private static EvidenceAnswer Describe(GuiltId id, Guilt guilt)
    {
        Evidence evidence = guilt.Evidence;
        return new(
            id.ToString(),
            id.Guilty,
            id.Kind,
            id.Height,
            id.Ballot,
            guilt.VotingKey,
            null,
            guilt.ReportedBy,
            guilt.At,
            LedgerRecord.Of(Evidence.Codec, evidence),
            Convert.ToHexStringLower(Evidence.Codec.Encode(evidence)),
            Hex(
                evidence.First.Content.SignedBytes(evidence.Network, evidence.Members),
                evidence.Second.Content.SignedBytes(evidence.Network, evidence.Members)));
    }

    private static EvidenceAnswer Describe(GuiltId id, HeadGuilt guilt)
    {
        TwoHeads evidence = guilt.Evidence;
        return new(
            id.ToString(),
            id.Guilty,
            id.Kind,
            id.Height,
            id.Ballot,
            null,
            guilt.IdentityKey,
            guilt.ReportedBy,
            guilt.At,
            LedgerRecord.Of(TwoHeads.Codec, evidence),
            Convert.ToHexStringLower(TwoHeads.Codec.Encode(evidence)),
            Hex(
                evidence.First.SignedBytes(evidence.Network),
                evidence.Second.SignedBytes(evidence.Network)));
    }

    private static string[] Hex(params byte[][] signed) =>
        [.. signed.Select(Convert.ToHexStringLower)];
}
