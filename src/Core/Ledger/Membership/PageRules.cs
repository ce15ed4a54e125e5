using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.Ledger;

/// <summary>
/// A member publishes the public URL of its web apps. Another company's web app uses it as a
/// fallback when its own node is down, and to compare the companies' data.
/// </summary>
/// <param name="Page">The URL. Omit it to remove the published URL.</param>
public sealed record PublishPage(PageOrigin? Page) : Body
{
    public static new Codec<PublishPage> Codec { get; } = RecordCodec<PublishPage>.Versioned(1)
        .Optional(1, "page", x => x.Page, PageOrigin.Codec);
}

/// <summary>Where members' pages are; a company that is a member no more has none.</summary>
internal static class PageRules
{
    public static Outcome Apply(Working state, TransactionContext context, PublishPage body)
    {
        if (body.Page is { } page)
        {
            state.Of(Tables.Pages).Put(context.Sender, page);
        }
        else
        {
            Forget(state, context.Sender);
        }

        return Outcome.Applied;
    }

    public static void Forget(Working state, CompanyId company) =>
        state.Of(Tables.Pages).Remove(company);
}
