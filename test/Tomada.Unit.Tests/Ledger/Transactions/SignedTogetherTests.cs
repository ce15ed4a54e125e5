using System.Collections.Immutable;
using Tomada.Primitives;

namespace Tomada.Ledger.Tests.Transactions;

/// <summary>One signature for several transactions.</summary>
public class SignedTogetherTests
{
    private const int Stations = (1 + LedgerLimits.ChoicesMax) * LegId.NumberMax;
    private const int LettersMax = 39;

    private static readonly PublicKey s_key = LedgerWorld.KeyOf(LedgerWorld.A);

    private LedgerWorld _world = LedgerWorld.Empty(Rules.Default with { Edition = 2 });
    private int _signatures;

    private Timestamp Next => _world.State.Time.Plus(TimeSpan.FromSeconds(1));

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 1)]
    [InlineData(3, 1)]
    [InlineData(31, 1)]
    [InlineData(32, 1)]
    [InlineData(33, 2)]
    [InlineData(71, 3)]
    public void Each_of_them_stands_by_itself(int count, int signatures)
    {
        ImmutableArray<SignedTransaction> signed = Sign(Make(count));

        Assert.Equal(signatures, _signatures);
        Assert.Equal(count, signed.Length);
        Assert.All(signed, each =>
        {
            Assert.True(SignedTransaction.TryDecode(
                each.Bytes, out SignedTransaction? read, out string? why), why);
            Assert.Equal(each.Id, read!.Id);
            Assert.Null(Admission.Refuse(_world.State, read, Next, LedgerWorld.Verify));
        });
    }

    [Fact]
    public void Who_remembers_signatures_checks_one_for_all()
    {
        SortedSet<string> checks = [];
        Assert.All(Sign(Make(32)), each => each.IsSignedBy(s_key, (_, message, signature) =>
            checks.Add(Convert.ToHexString(message) + Convert.ToHexString(signature))));
        Assert.Single(checks);
    }

    [Fact]
    public void A_transaction_that_was_not_among_them_is_not_signed()
    {
        byte[] signed = Sign(Make(2))[0].Bytes.ToArray();
        byte[] site = "site-1"u8.ToArray();
        int at = signed.AsSpan().IndexOf(site);
        Assert.True(at > 0);
        signed[at + site.Length - 1] = (byte)'7';

        Assert.True(SignedTransaction.TryDecode(signed, out SignedTransaction? forged, out _));
        Assert.False(forged!.IsSignedBy(s_key, LedgerWorld.Verify));
    }

    [Fact]
    public void Nobody_else_writes_a_signed_transaction_in_other_bytes()
    {
        byte[] signed = Sign(Make(4))[0].Bytes.ToArray();
        // Its place: {1: 0, 2: 4, …}. The same hashes prove the first of three.
        int at = signed.AsSpan().LastIndexOf((byte[])[1, 0, 2, 4]);
        Assert.True(at > 0);
        signed[at + 3] = 3;

        Assert.True(SignedTransaction.TryDecode(signed, out SignedTransaction? other, out _));
        Assert.False(other!.IsSignedBy(s_key, LedgerWorld.Verify));
    }

    [Fact]
    public void One_that_has_no_room_for_its_place_is_signed_alone()
    {
        UnsignedTransaction[] all = Make(2);
        UnsignedTransaction large = Largest();
        Assert.InRange(
            SignedTransaction.Sign(large, Sign).Bytes.Length,
            LedgerLimits.TransactionBytesMax - 40, LedgerLimits.TransactionBytesMax);

        ImmutableArray<SignedTransaction> signed =
            SignedTransaction.SignTogether([.. all, large], Sign);

        Assert.Equal([true, true, false], signed.Select(each => each.IsSignedWithOthers));
        Assert.All(signed, each => Assert.True(each.IsSignedBy(s_key, LedgerWorld.Verify)));
    }

    [Fact]
    public void Members_of_the_first_edition_cannot_read_them()
    {
        _world = LedgerWorld.Empty(Rules.Default with { Edition = null });
        string? why = Admission.Refuse(_world.State, Sign(Make(2))[0], Next, LedgerWorld.Verify);
        Assert.Contains("later edition", why, StringComparison.Ordinal);
    }

    private UnsignedTransaction[] Make(int count) =>
        [.. Enumerable.Range(1, count).Select(number => Make(number, Site(number)))];

    private UnsignedTransaction Make(int number, Body body) => new(new Transaction(
        _world.State.Network, LedgerWorld.A, 0, number, Next.Plus(TimeSpan.FromMinutes(1)), body));

    /// <summary>A trip that would take any of so many stations that no byte is left.</summary>
    private UnsignedTransaction Largest()
    {
        // A name of 24 letters and more has one more byte for its length.
        int letters = LedgerLimits.TransactionBytesMax - SizeWith(0) - Stations;
        while (SizeWith(letters + 1) <= LedgerLimits.TransactionBytesMax)
        {
            letters++;
            Assert.True(letters < Stations * LettersMax, "the largest trip is larger than that");
        }

        return Make(9, Trip(letters));
    }

    private int SizeWith(int letters) =>
        SignedTransaction.Sign(Make(9, Trip(letters)), Sign).Bytes.Length;

    /// <param name="letters">More in the names of its stations.</param>
    private static ProposeTrip Trip(int letters)
    {
        return LedgerWorld.Trip([.. Choice(0)]) with
        {
            Wait = new WaitRequest(
                LedgerWorld.Start,
                [.. Enumerable.Range(1, LedgerLimits.ChoicesMax).Select(Choice)]),
        };

        ImmutableArray<LegRequest> Choice(int choice) =>
            [.. Enumerable.Range(choice * LegId.NumberMax, LegId.NumberMax).Select(Leg)];

        LegRequest Leg(int number)
        {
            int more = Math.Clamp(letters - (number * LettersMax), 0, LettersMax);
            return LedgerWorld.Leg(
                EvseId.Parse($"{LedgerWorld.A}/e{new string('e', more)}"), number);
        }
    }

    private static PutLocation Site(int number) => LedgerWorld.Site(LedgerWorld.A) with
    {
        Location = new LocationId(LedgerWorld.A, $"site-{number}"),
    };

    private ImmutableArray<SignedTransaction> Sign(UnsignedTransaction[] transactions) =>
        SignedTransaction.SignTogether(transactions, Sign);

    private byte[] Sign(ReadOnlySpan<byte> message)
    {
        _signatures++;
        return LedgerWorld.Sign(s_key, message);
    }
}
