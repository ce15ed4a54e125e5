using CsCheck;
using Tomada.Primitives;
using static Tomada.Charging.HoldCode;
using static Tomada.Charging.Tests.Site;

namespace Tomada.Charging.Tests;

/// <summary>Releases up to 1.2.0 stored a sentence for each hold.</summary>
public class LegacyReviewTests
{
    private const string Overlap = " overlaps it at this EVSE, so it may be billed already";

    private static readonly CpoSession s_session = new Site().Charge(10_000);

    private static readonly HoldCause[] s_samples =
    [
        .. Enum.GetValues<HoldCode>().Select(code => new HoldCause(
            code, Emsp, Brl(2_000), new(-5, Currency.Parse("JPY")), Brl(7), 1, 2, 3, At(0),
            "br-aaa/dc-1", "a {cost}; b\n")),
    ];

    [Theory]
    [InlineData("session 0a1b2c3d" + Overlap, OverlapsSession)]
    [InlineData(
        "CDR 0a/1/1" + Overlap + "; also, session 0a" + Overlap, OverlapsCdr, OverlapsSession)]
    [InlineData("nobody pays: no; also, session 0a" + Overlap, NoPayer, OverlapsSession)]
    [InlineData("br-bbb did not accept it: no; also, session 0a" + Overlap, NotAccepted)]
    [InlineData(
        "it waits for the staff of br-bbb to accept 3.00 BRL; session 0a" + Overlap,
        AwaitsAcceptance, OverlapsSession)]
    [InlineData(
        "the ledger would bill 2.00 BRL, but the backend's CDR asks for 1.00 BRL; that CDR came "
            + "after staff had closed the session",
        AboveBackendTotal, CdrAfterBilling)]
    [InlineData("CDR 0a/1/1 has the same EVSE and end, so it may be billed already", Other)]
    [InlineData("its end tomorrow is in the future", Other)]
    [InlineData("", Other)]
    public void A_stored_sentence_gets_its_codes(string review, params HoldCode[] codes)
    {
        CpoSession read = Read(review);

        Assert.Equal(codes, read.Causes.Select(each => each.Code));
        Assert.Equal((CpoState.Held, review, null), (read.State, read.Review, read.LegacyReview));
    }

    [Fact]
    public void Every_code_is_recognized_from_its_sentence() => Assert.All(
        s_samples, each => Assert.Equal(each.Code, Read($"{each}").Causes.Single().Code));

    [Fact]
    public void Any_stored_text_is_shown_unchanged() => Gen
        .Select(Gen.Int[0, s_samples.Length - 1].Array[1, 12], Gen.Bool, Gen.Int[0, 3])
        .Sample((parts, isAlso, cut) =>
        {
            string review =
                string.Join(isAlso ? "; also, " : "; ", parts.Select(at => s_samples[at]))[..^cut];
            Assert.Equal(review, Read(review).Review);
        });

    [Fact]
    public void Staff_can_still_decide_a_session_that_waited_for_its_emsp() => Assert.True(
        Read("it waits for its eMSP: above costMax", CpoState.Reporting)
            is { EmspWait: "above costMax", Hold: null, AllowsDecision: true });

    [Theory]
    [InlineData("the backend's CDR names another card than its session", OtherCard)]
    [InlineData("the backend sent a new CDR after staff had closed the session", CdrReissued)]
    public void The_doubt_of_a_cdr_keeps_its_stored_form(string text, HoldCode code)
    {
        byte[] stored = CdrTerms.Codec.Encode(new(null, Doubt: new(Other, Detail: text)));

        Assert.Equal(new HoldCause(code), CdrTerms.Codec.Decode(stored).Doubt);
    }

    [Fact]
    public void The_released_sentence_of_a_late_credit_keeps_its_code() => Assert.Equal(
        HoldCode.CreditTooLate,
        Read("the backend credited it too late to revoke CDR a/1/1; refund br-bbb directly")
            .MainCause);

    private static CpoSession Read(string review, CpoState state = CpoState.Held) => CpoSession
        .Codec.Decode(CpoSession.Codec.Encode(
            s_session with { State = state, LegacyReview = review }))
        .Apply(new CpoEvent.Loaded());
}
