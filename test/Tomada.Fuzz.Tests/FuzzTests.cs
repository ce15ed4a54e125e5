using System.Diagnostics;
using System.Globalization;
using Tomada.Ledger;

[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]

namespace Tomada.Fuzz.Tests;

/// <summary>
/// Every decoder refuses or accepts: it throws nothing else, allocates no more than
/// <see cref="Campaign.AllocatedMax"/> says, and gives back what it accepted.
/// </summary>
public class FuzzTests
{
    /// <summary>Changed inputs for each decoder of a codec, of JSON, and of a text.</summary>
    private const int Executions = 3_000;

    private const int ShortExecutions = 200;

    private static readonly ILookup<string, Target> s_groups =
        CodecTargets.All.Concat(TextTargets.All).Concat(DeviceTargets.All)
            .Concat(PeerTargets.All).Concat(RoadTargets.All)
            .Concat(FeedTargets.All).Concat(BankTargets.All)
            .ToLookup(target => target.Group);

    /// <summary>TOMADA_FUZZ_RUNS asks for more of them.</summary>
    private static readonly int s_executions = int.Parse(
        Environment.GetEnvironmentVariable("TOMADA_FUZZ_RUNS") ?? $"{Executions}",
        CultureInfo.InvariantCulture);

    private static readonly Part? s_part =
        Part.Parse(Environment.GetEnvironmentVariable("TOMADA_FUZZ_PART"));

    /// <summary>All decoders by their groups; in a long run one entrance after the other.</summary>
    public static TheoryData<string> Rows() => s_part is { } part
        ? [.. part.Of(Entrances.Names)]
        : [.. s_groups.Select(group => group.Key)];

    /// <summary>From what is always refused no change leads far.</summary>
    [Fact]
    public void Every_entrance_has_its_decoder_which_accepts_what_it_begins_with() => Assert.All(
        Entrances.Names,
        name =>
        {
            Target target = Assert.Single(Find(name));
            Assert.Contains(
                [.. target.Seeds, .. Kept.Read(target)], each => target.IsAccepted(each));
        });

    [Theory]
    [MemberData(nameof(Rows))]
    public void Every_decoder_withstands_a_short_run(string group) => Fuzz(group, ShortExecutions);

    [Theory(Explicit = true)]
    [MemberData(nameof(Rows))]
    public void Decoders_refuse_or_accept_and_do_nothing_else(string group) =>
        Fuzz(group, s_executions);

    private static void Fuzz(string group, int runs)
    {
        Target[] targets = Find(group);
        TimeSpan share = s_part is null ? TimeSpan.Zero : Entrances.Time;
        ulong seed = Seed();
        TestContext.Current.TestOutputHelper?.WriteLine($"TOMADA_FUZZ_SEED={seed}");
        List<string> findings = [];
        long executions = 0;
        long allocated = 0;
        List<string> refusedAll = [];
        List<(string, IEnumerable<byte[]>)> keepers = [];
        foreach (Target target in targets)
        {
            Campaign campaign = new(target, seed);
            try
            {
                campaign.Run(runs, share);
            }
            catch (FindingException finding)
            {
                findings.Add(finding.Message);
            }

            keepers.Add((target.Name, campaign.Keepers));
            executions += campaign.Executions;
            allocated = Math.Max(allocated, campaign.AllocatedMost);
            if (campaign.Accepted == 0)
            {
                refusedAll.Add(target.Name);
            }
        }

        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{targets.Length} decoders, {executions} inputs, at most {allocated} bytes beyond an "
            + $"input's share; none accepted: {string.Join(' ', refusedAll)}");
        if (Kept.IsKeeping && s_part is null && runs == s_executions)
        {
            Kept.Write(group, keepers);
        }

        Assert.True(findings.Count == 0, string.Join('\n', findings));
    }

    [Fact]
    public void Branches_are_counted_and_lead_to_more_of_them()
    {
        Campaign campaign = new(Target.OfCodec("Ledger", "nothing known", Body.Codec), seed: 1);
        campaign.Run(2_000, TimeSpan.Zero);

        // The first, empty input takes branches too; without counters nothing is ever new.
        Assert.InRange(campaign.Found, 3, 1_000);
    }

    public static TheoryData<string, string> Planted() => new()
    {
        { "throws", "IndexOutOfRangeException" },
        { "gives back another", "it comes back as 00" },
        { "allocates", "bytes, more than" },
    };

    [Theory]
    [MemberData(nameof(Planted))]
    public void A_planted_fault_is_found(string fault, string said)
    {
        Target target = new("planted", fault, bytes =>
        {
            if (bytes.Length < 3)
            {
                return false;
            }

            switch (fault)
            {
                case "throws":
                    return bytes[bytes.Length] == 0;
                case "allocates":
                    return new byte[1_000_000].Length == bytes.Length;
                default:
                    Target.Same(bytes, [0]);
                    return true;
            }
        });
        FindingException finding = Assert.Throws<FindingException>(
            () => new Campaign(target, seed: 1).Run(1_000, TimeSpan.Zero));
        Assert.Contains($"planted/{fault}, seed 1, input ", finding.Message);
        Assert.Contains(said, finding.Message);
    }

    /// <summary>A group's decoders, or the one of a name.</summary>
    private static Target[] Find(string name) =>
    [
        .. s_groups.Contains(name)
            ? s_groups[name]
            : s_groups.SelectMany(each => each).Where(each => each.ToString() == name),
    ];

    private static ulong Seed() =>
        Environment.GetEnvironmentVariable("TOMADA_FUZZ_SEED") is { } asked
            ? ulong.Parse(asked, CultureInfo.InvariantCulture)
            : s_part is null ? 1 : (ulong)Stopwatch.GetTimestamp();
}
