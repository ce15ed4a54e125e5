using System.Text.Json;
using CsCheck;
using Tomada.Api.Control;

namespace Tomada.Node.Finance.Tests.Bank;

/// <summary>Imports random downloads of a random month of a payee's account.</summary>
public sealed class MatchingPropertyTests : IDisposable
{
    private const int Days = 8;

    private static readonly string[] s_references = [TestBank.One, TestBank.Two];

    /// <summary>Transfers, refunds and reversals, with or without the bank's IDs.</summary>
    private static readonly Gen<Booking[]> s_month = Gen.Select(
        Gen.Select(
            OneOf(100, 100, 50, 50, 50, -50, -100), OneOf(s_references),
            Gen.Int[1, Days], Gen.Bool).Array[1, 8],
        Gen.Bool,
        (transfers, hasIds) => transfers.Select((each, i) =>
            new Booking(each.Item1, each.Item2, hasIds ? $"id{i}" : null, each.Item3)
            {
                IsReversal = each.Item1 < 0 && each.Item4,
            }).ToArray());

    private static readonly Gen<Download[]> s_downloads = Gen.Select(
        OneOf("052", "053", "054", "OFX"), Gen.Int[1, Days], Gen.Int[0, 4],
        (format, from, more) => new Download(format, from, from + more)).Array[1, 5];

    private readonly TestBank _bank = new();

    public void Dispose() => _bank.Dispose();

    [Fact]
    public void Order_and_repetition_never_change_the_result() =>
        Gen.Select(s_month, s_downloads, Gen.Int).Sample((month, downloads, seed) =>
        {
            byte[][] files = FilesOf(month, downloads);
            byte[][] again = [.. files, .. files];
            new Random(seed).Shuffle(again);
            Assert.Equal(Json(Import(files)), Json(Import(again)));
        });

    [Fact]
    public void Overlapping_statements_give_the_result_of_one_statement() =>
        Gen.Select(s_month, s_downloads).Sample((month, downloads) =>
        {
            Download[] statements = [.. downloads.Select(each => each with { Format = "053" })];
            Assert.Equal(
                Json(Import([Booking.Camt("053", month)])),
                Json(Import(FilesOf(month, statements))));
        });

    [Fact]
    public void No_payment_is_confirmed_without_its_money()
    {
        int confirmed = 0;
        Gen.Select(s_month, s_downloads).Sample(
            (month, downloads) =>
            {
                foreach (BankPaymentAnswer match in Import(FilesOf(month, downloads)).Payments
                    .Where(each => each.Step == "CONFIRM"))
                {
                    confirmed++;
                    decimal received =
                        month.Where(each => each.Text == match.Reference).Sum(each => each.Amount);
                    Assert.InRange(received, 100, decimal.MaxValue);
                }
            },
            iter: 300);
        Assert.InRange(confirmed, 50, int.MaxValue);
    }

    /// <summary>Writes the downloads, and one more file for each day that they miss.</summary>
    private static byte[][] FilesOf(Booking[] month, Download[] downloads) =>
    [
        .. downloads.Concat(
            from day in Enumerable.Range(1, Days)
            where !downloads.Any(each => each.Covers(day))
            select downloads[day % downloads.Length] with { From = day, Until = day })
            .Where(each => month.Any(booking => each.Covers(booking.Day)))
            .Select(each => each.Write(month)),
    ];

    private static Gen<T> OneOf<T>(params T[] values) =>
        Gen.Int[0, values.Length - 1].Select(index => values[index]);

    private static string Json(BankReviewAnswer review) =>
        JsonSerializer.Serialize(review, ControlJson.Default.BankReviewAnswer);

    private BankReviewAnswer Import(byte[][] files)
    {
        _bank.Reopen();
        Array.ForEach(files, each => _bank.Import(each));
        return _bank.Review;
    }

    private sealed record Download(string Format, int From, int Until)
    {
        public bool Covers(int day) => day >= From && day <= Until;

        /// <summary>Each format has its own IDs, and OFX dates each transfer a day later.</summary>
        public byte[] Write(Booking[] month)
        {
            IEnumerable<Booking> part = month.Where(each => Covers(each.Day));
            return Format switch
            {
                "OFX" => Booking.Ofx(part.Select(each => each with { Day = each.Day + 1 })),
                "053" => Booking.Camt(Format, part, $"{this}"),
                _ => Booking.Camt(
                    Format, part.Select(x => x with { Id = x.Id?.Insert(0, Format) }), $"{this}"),
            };
        }
    }
}
