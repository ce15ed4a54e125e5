using System.Collections.Immutable;
using System.Globalization;
using Tomada.Audit;
using Tomada.Ledger;
using Tomada.Node.Storage;
using Tomada.Transparency;

namespace Tomada.Golden.Tests;

/// <summary>What a company stored is what today's rules make, to the last byte.</summary>
public class ReplayTests
{
    public static TheoryData<string> Releases => Release.Names;

    public static TheoryData<string, string> Chains =>
    [
        .. from each in Release.All
           from chain in each.ChainNames
           select new TheoryDataRow<string, string>(each.Name, chain),
    ];

    [Theory]
    [MemberData(nameof(Chains))]
    public void Every_block_is_repeated_to_its_state_root(string name, string chain)
    {
        Release release = Release.Of(name);
        Assert.Equal(release.Lines($"{chain}.roots.txt"), RootsOf(release.Chain(chain)));
    }

    [Theory]
    [MemberData(nameof(Chains))]
    public void Every_transaction_ends_as_it_did_with_the_same_words(string name, string chain)
    {
        Release release = Release.Of(name);
        Assert.Equal(release.Lines($"{chain}.outcomes.txt"), OutcomesOf(release.Chain(chain)));
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void All_companies_stored_the_same_chain(string name)
    {
        Release release = Release.Of(name);
        using Unpacked unpacked = release.Unpack();
        Assert.Equal(3, unpacked.Companies.Length);
        foreach (string company in unpacked.Companies)
        {
            using NodeStore store = unpacked.OpenStore(company);
            Assert.Null(store.Salvaged);
            Assert.Equal(
                release.Network.Select(each => each.Digest),
                store.Chain.ReadBlocks(1, int.MaxValue).Select(each => each.Decode().Digest));
        }
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void The_audit_passes_a_mirror_and_exports_of_that_day(string name)
    {
        using Unpacked unpacked = Release.Of(name).Unpack();
        MirrorFolder mirror = new(unpacked["mirror"]);
        AuditReport replay = LogReplay.Run(mirror);
        Assert.True(replay.Passed, string.Join('\n', replay.Findings));
        byte[] manifest = File.ReadAllBytes(Path.Combine(unpacked["exports"], "manifest.json"));
        foreach (string file in (string[])["transactions.csv", "transactions.jsonl"])
        {
            AuditReport export = ExportCheck.Run(
                File.OpenRead(Path.Combine(unpacked["exports"], file)), mirror, manifest);
            Assert.True(export.Passed, $"{file}: {string.Join('\n', export.Findings)}");
        }
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void Receipts_of_that_day_prove_what_they_did(string name)
    {
        using Unpacked unpacked = Release.Of(name).Unpack();
        Assert.True(TlogPolicy.TryParse(
            File.ReadAllBytes(Path.Combine(unpacked["mirror"], "policy")),
            out TlogPolicy? policy,
            out string? why), why);
        string[] receipts = Directory.GetFiles(unpacked["receipts"]);
        Assert.NotEmpty(receipts);
        Assert.All(receipts, file => Assert.Empty(
            ReceiptCheck.Run(File.ReadAllBytes(file), policy!, out _).Findings));
    }

    private static IEnumerable<string> RootsOf(ImmutableArray<AppliedBlock> blocks) =>
        blocks.Select(each => string.Create(
            CultureInfo.InvariantCulture, $"{each.Seal.Height} {each.After.StateRoot}"));

    private static IEnumerable<string> OutcomesOf(ImmutableArray<AppliedBlock> blocks) =>
        from block in blocks
        from each in block.Entries.Zip(block.Transactions).Index()
        let entry = each.Item.First as TransactionEntry
        where entry is not null
        select string.Join('\t', (string?[])
        [
            (block.Seal.FirstIndex + each.Index).ToString(CultureInfo.InvariantCulture),
            each.Item.Second!.Content.Body.Kind,
            entry.Outcome.Code.ToString(),
            entry.Outcome.Detail,
        ]).TrimEnd('\t');
}
