using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Reasons;

public class ReasonTests
{
    private static IEnumerable<ReasonCode> Codes => Enum.GetValues<ReasonCode>();

    [Fact]
    public void Every_reason_has_a_sentence_in_both_languages_with_the_same_values() =>
        Assert.All(Codes, code =>
        {
            string english = ReasonSentences.FormOf(code).Text;
            Assert.Equal(
                Reason.Names(english).Order(),
                Reason.Names(ReasonMessages.Texts[code].Portuguese).Order());
            Assert.Equal(Reason.Names(english).Distinct(), Reason.Names(english));
        });

    [Fact]
    public void A_text_of_edition_1_gives_its_reason_again() => Assert.All(
        FirstEdition.Forms.Keys, code =>
        {
            ReasonForm form = FirstEdition.Forms[code];
            Reason reason = new(
                code, [.. Reason.Names(form.Text).Select((_, i) => (ReasonValue)$"v{i}")]);
            Outcome old = new Outcome(form.Outcome, null, reason).InFirstWords();
            Reason? found = ReasonSentences.Of(old);
            Assert.Equal(old.Text, found is null ? null : ReasonSentences.English(found));
            Assert.DoesNotContain('{', ReasonSentences.Portuguese(found!));
        });

    [Fact]
    public void A_sentence_holds_the_values_where_its_language_wants_them()
    {
        Reason reason = Outcome.Refused(
            ReasonCode.TariffChanged, 2, EvseId.Parse("br-bbb/evse-1"), "ab12").Reason!;
        Assert.Equal("leg 2: the tariff of br-bbb/evse-1 is now ab12", reason.ToString());
        Assert.Equal(
            "trecho 2: a tarifa de br-bbb/evse-1 é agora ab12", ReasonSentences.Portuguese(reason));
    }

    [Fact]
    public void Every_reason_has_a_display_message_that_uses_only_its_own_values() =>
        Assert.All(Codes, code =>
        {
            string message = ReasonMessages.Template(code);
            Assert.Empty(
                Reason.Names(message).Except(Reason.Names(ReasonSentences.FormOf(code).Text)));
            Assert.EndsWith(".", message, StringComparison.Ordinal);
        });

    [Fact]
    public void Every_display_message_is_translated_with_its_own_values() => Assert.All(
        ReasonMessages.Texts.Values, texts =>
        {
            Assert.EndsWith(".", texts.PortugueseMessage, StringComparison.Ordinal);
            Assert.Empty(Reason.Names(texts.PortugueseMessage).Except(Reason.Names(texts.Message)));
        });

    [Fact]
    public void Every_state_that_a_rejection_names_is_translated() => Assert.All(
        [
            .. Enum.GetNames<TripState>(), .. Enum.GetNames<LegState>(),
            .. Enum.GetNames<CdrState>(), .. Enum.GetNames<PaymentState>(),
            .. Enum.GetNames<DisputeState>(),
        ],
        (string state) => Assert.DoesNotContain(
            $"'{state}'",
            ReasonMessages.Of(
                Outcome.Refused(ReasonCode.ReplacedNotConfirmed, state), Language.Portuguese),
            StringComparison.OrdinalIgnoreCase));

    [Fact]
    public void A_rejection_of_edition_1_has_the_same_display_message() => Assert.All(
        FirstEdition.Forms.Keys, code =>
        {
            IEnumerable<string> names = Reason.Names(FirstEdition.Forms[code].Text);
            Outcome outcome = Outcome.Refused(code, [.. names.Select(name => (ReasonValue)name)]);
            Assert.Equal(ReasonMessages.Of(outcome), ReasonMessages.Of(outcome.InFirstWords()));
            Assert.Equal(
                ReasonMessages.Of(outcome, Language.Portuguese),
                ReasonMessages.Of(outcome.InFirstWords(), Language.Portuguese));
        });

    [Fact]
    public void An_unknown_text_of_edition_1_is_shown_as_it_is() =>
        Assert.Equal("odd", ReasonMessages.Of(Outcome.Refused(OutcomeCode.NotFound, "odd")));

    [Fact]
    public void A_display_message_shows_states_as_words() => Assert.StartsWith(
        "The payment is written off, and this step needs a payment that is open.",
        ReasonMessages.Of(Outcome.Refused(ReasonCode.PaymentInOtherState, "WrittenOff", "Open")),
        StringComparison.Ordinal);
}
