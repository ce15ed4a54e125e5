using Microsoft.AspNetCore.Http;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Api.Tests.Control;

/// <summary>The control API rejects requests in the client's language.</summary>
public sealed class RejectionLanguageTests
{
    [Theory]
    [InlineData("pt-BR", true)]
    [InlineData("de, PT;q=0.8, en;q=0.5", true)]
    [InlineData("pt;q=0.5, en-GB", false)]
    [InlineData("pt;q=0", false)]
    [InlineData("*", false)]
    [InlineData(";;=", false)]
    [InlineData(null, false)]
    public void The_preferred_supported_language_is_used(string? header, bool isPortuguese)
    {
        DefaultHttpContext context = new();
        context.Request.Headers.AcceptLanguage = header;
        Assert.Equal(isPortuguese, RequestLanguage.IsPortuguese(context));
    }

    [Fact]
    public void Amounts_and_states_are_translated()
    {
        Assert.StartsWith(
            "Você já reconheceu 10,50 BRL.",
            ReasonMessages.Of(
                Outcome.Refused(ReasonCode.AdmittedBefore, new Money(1_050, Currency.Brl)),
                Language.Portuguese),
            StringComparison.Ordinal);
        Assert.Contains(
            "(cobrança mantida)",
            ReasonMessages.Of(
                Outcome.Refused(ReasonCode.DisputeHasEnded, "Upheld"), Language.Portuguese),
            StringComparison.Ordinal);
    }
}
