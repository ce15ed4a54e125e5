using System.Text.RegularExpressions;
using Tomada.Ledger;
using Tomada.Primitives;
using Tomada.Scenario.Tests.Outside;

namespace Tomada.Scenario.Tests;

/// <summary>The <c>company</c> commands, typed with values and with files.</summary>
public sealed class CompanyCommandTests : IAsyncDisposable
{
    private const int Rejected = 1;
    private const int Usage = 2;

    private readonly OutsideNetwork _network = new() { IsSimulated = true, IsInProcess = true };
    private readonly string _folder;

    public CompanyCommandTests()
    {
        _folder = _network.NewFolder();
        Write("proof.txt", "what happened");
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private Company A => _network.A;

    private Company B => _network.B;

    private Company C => _network.C;

    public ValueTask DisposeAsync() => _network.DisposeAsync();

    [Fact(Timeout = Waiting.TestMs)]
    public async Task Charges_are_disputed_by_the_IDs_that_the_lists_show()
    {
        await _network.UpAsync().WaitAsync(TestContext.Current.CancellationToken);
        await ChargeAsync();
        string id = Regex.Match(await TypeAsync(A, "cdrs", "1 CDR"), @"\w+/1/1").Value;
        string dispute = $"dispute-cdr {id} --reason less-energy --evidence proof.txt";
        await TypeAsync(A, $"{dispute} --admit 1.000", "'1.000' is not an amount in BRL", Usage);
        await TypeAsync(A, $"{dispute} --admit 1,50", "admitted 1.50 BRL of 2.09 BRL");
        await TypeAsync(B, "money", $"{id}: Company br-aaa (br-aaa) admits 1.50 BRL");
        await TypeAsync(A, $"credit-cdr {id}", "Rejected: Only br-bbb can take", Rejected);
        await TypeAsync(B, $"uphold-cdr {id[..8]} --evidence proof.txt", "members can vote until");
        await TypeAsync(C, $"vote-dispute {id}", "either --uphold or --credit", Usage);
        await TypeAsync(C, $"vote-dispute {id} --credit", "the charge is credited");
        await TypeAsync(C, "cdrs --all", "1 CDR, 1.50 BRL after 1 credit");
        await TypeAsync(A, $"withdraw-dispute {id}", "already ended (credited)", Rejected);

        string second = (await ChargeAsync()).ToString();
        string other = $"--reason other-side --evidence-hash {Digest.Of([1])}";
        await TypeAsync(A, $"dispute-cdr {second} {other}", "admitted 0.00 BRL of 2.09 BRL");
        await TypeAsync(A, $"withdraw-dispute {second}", "You owe the full amount.");

        string penalty = $"{(await BreakLegAsync()).ToString()[..8]}/1";
        await TypeAsync(B, $"dispute-cdr {penalty} {other} --admit 1", "1.00 BRL of 8.36 BRL");
        await TypeAsync(A, $"credit-cdr {penalty}", "The debtor owes 1.00 BRL.");
        await TypeAsync(A, "money", "(br-aaa) owes 2.59 BRL");
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task Payments_are_settled_by_their_references()
    {
        await _network.UpAsync().WaitAsync(TestContext.Current.CancellationToken);
        await ChargeAsync();
        string first = Reference(await TypeAsync(C, "close-period", "Closed period 1 with 1"));
        await TypeAsync(A, "money", $"{first}: Company br-aaa (br-aaa) pays");
        await TypeAsync(A, "report-payment TOMADA-00000000-1-1", "another network", Usage);
        await TypeAsync(A, $"report-payment {first}0", "there is no payment", Usage);
        await TypeAsync(A, $"report-payment {first}.json", "nor an existing file", Usage);
        // A file can report any hash, and the reference still confirms it.
        Write("paid.json", $$"""{"period":1,"number":1,"referenceHash":"{{Digest.Of([2])}}"}""");
        await TypeAsync(A, "report-payment paid.json", $"You reported payment {first} of 2.09");
        await TypeAsync(A, $"withdraw-payment-report {first}", "You withdrew your report");
        await TypeAsync(A, $"withdraw-payment-report {first}", "no report to withdraw", Rejected);
        await TypeAsync(A, "report-payment paid.json", "You reported payment");
        await TypeAsync(B, $"confirm-payment {first}", "Period 1 is final.");

        await ChargeAsync();
        string second = Reference(await TypeAsync(A, "close-period 2", "Closed period 2"));
        await TypeAsync(A, $"report-payment {second}", "until Company br-bbb (br-bbb) confirms");
        await TypeAsync(B, $"deny-payment {second} --evidence proof.txt", "You denied receiving");
        await TypeAsync(C, $"vote-payment {second} --unpaid", "counts as unpaid");
        await TypeAsync(B, $"vote-write-off {second}", "1 more vote is needed.");
        await TypeAsync(B, $"vote-write-off {second} --withdraw", "You withdrew your vote");
        await TypeAsync(C, $"vote-write-off {second}", "1 more vote is needed.");
        await TypeAsync(B, $"vote-write-off {second}", "The payment is written off.");
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task Rules_limits_and_EVSEs_need_no_file()
    {
        await _network.UpAsync().WaitAsync(TestContext.Current.CancellationToken);
        await TypeAsync(A, "set-rules --period 1d --idle-cap off", "1 more vote is needed.");
        const string Same = "set-rules --period 1d --idle-cap off";
        await TypeAsync(B, "set-rules", $"tomada company {Same} --data DIR");
        await TypeAsync(B, Same, "Version 2 of the rules is now in force.");
        await TypeAsync(C, Same, "no vote is needed");
        JsonNode rules = (await C.ControlAsync("/control/v1/rules", null, Stop)).Json["rules"]!;
        Assert.Equal(86_400_000, (long)rules["periodMs"]!);
        Assert.Null(rules["idleCapPermille"]);

        await TypeAsync(A, "set-credit-limit br-bbb 5000.50 BLR", "did you mean BRL?", Usage);
        await TypeAsync(A, "set-credit-limit br-bbb 5000.50 BRL", "at most 5000.50 BRL");
        await TypeAsync(A, "set-credit-limit br-bbb none BRL", "You removed your BRL credit limit");

        await TypeAsync(A, "set-availability indiaroba-1 inoperative", "is no longer offered");
        await TypeAsync(A, "set-availability br-aaa/indiaroba-1 available --for 30d", "reserved");
        await TypeAsync(A, "withdraw-evse indiaroba-2", "Withdrew EVSE br-aaa/indiaroba-2.");

        // A file from before the restriction must not publish the ledger.
        await TypeAsync(A, "set-rules --restricted-audit on", "1 more vote is needed.");
        await TypeAsync(B, "set-rules --restricted-audit on", "now in force");
        rules["version"] = 4;
        Write("rules.json", $$"""{"rules": {{rules.ToJsonString()}} }""");
        await TypeAsync(A, "set-rules rules.json", "You voted to keep the current rules.");
        string auditor = $"--add-auditor ipe={new string('a', 64)}";
        await TypeAsync(A, $"set-rules {auditor}", "1 more vote is needed.");
        await TypeAsync(B, $"set-rules {auditor}", "now in force");
        await TypeAsync(
            A, "set-rules --restricted-audit off --remove-auditor ipe",
            "You voted for restricted-audit off (now on), remove-auditor ipe.");
    }

    [Fact(Timeout = Waiting.TestMs)]
    public async Task A_file_and_a_value_are_never_taken_for_each_other()
    {
        await _network.UpAsync().WaitAsync(TestContext.Current.CancellationToken);
        await TypeAsync(A, "close-period period.json", "nor an existing file", Usage);
        await TypeAsync(A, "close-period ''", "nor an existing file", Usage);
        await TypeAsync(A, "withdraw-evse evse", "nor an existing file", Usage);
        Write("2", """{"period": 1}""");
        await TypeAsync(A, "close-period 2", "is both a period number and a file", Usage);
        await TypeAsync(A, "close-period ./2", "Closed period 1.");
        await TypeAsync(A, "close-period - < 2", "Rejected: The period is already", Rejected);
        await TypeAsync(A, """close-period <(echo '{"period": 2}')""", "Closed period 2.");

        Write("evse", """{"evse": "br-aaa/indiaroba-2"}""");
        await TypeAsync(A, "withdraw-evse evse", "Withdrew EVSE br-aaa/indiaroba-2.");
        Write("vote.json", """{"period": 1, "number": 1, "approves": true}""");
        await TypeAsync(A, "vote-write-off vote.json --withdraw", "cannot be combined", Usage);
    }

    private static string Reference(string output) => Regex.Match(output, @"TOMADA-[\w-]+").Value;

    private void Write(string name, string text) =>
        File.WriteAllText(Path.Combine(_folder, name), text);

    /// <summary>Makes A owe B 2.09 BRL.</summary>
    private async Task<SessionId> ChargeAsync()
    {
        SignedCharges charges = new(_network);
        SessionId id = await charges.ChargeAsync(await charges.ReserveAsync(Stop), 1_000, Stop);
        await Eventually.UntilAsync(
            () => A.GetAsync($"/v1/cdrs/{Uri.EscapeDataString(id.ToString())}", Stop),
            answer => answer.Text.Contains("\"ACCEPTED\"", StringComparison.Ordinal),
            "the CDR to be accepted");
        return id;
    }

    /// <summary>Makes B owe A a penalty.</summary>
    private async Task<LegId> BreakLegAsync()
    {
        SignedCharges charges = new(_network);
        LegId leg = await charges.ReserveAsync(Stop);
        Timestamp at = Timestamp.Parse(
            (string)(await B.GetAsync($"/v1/trips/{leg.Trip}", Stop)).Json["proposedAt"]!);
        EvseId evse = EvseId.Parse(OutsideNetwork.SiteOf(1).Evse(B, 1));
        BreakLeg broken = new(new LegBreak(leg, evse, BreakReason.Faulted, at), null);
        await charges.PublishAsync(broken, BreakLeg.Codec, Stop);
        return leg;
    }

    /// <summary>Starts a shell only for a line that names a file or uses shell syntax.</summary>
    private async Task<Ended> RunAsync(Company company, string line)
    {
        string[] words = line.Split(' ');
        if (!line.Any(each => each is '\'' or '<')
            && !words.Any(each => File.Exists(Path.Combine(_folder, each))))
        {
            return await company.RunAsync(Stop, ["company", .. words]);
        }

        await using OutsideProcess shell = OutsideProcess.Start("bash", [
            "-c",
            $"cd '{_folder}'; dotnet '{company.Program}' company {line} --data '{company.Data}'"]);
        return await shell.EndAsync(Stop);
    }

    private async Task<string> TypeAsync(
        Company company, string line, string expected, int exitCode = 0)
    {
        await _network.SettledAsync(Stop);
        Ended ended = await RunAsync(company, line);
        Assert.True(ended.ExitCode == exitCode, $"{line}: {ended}");
        Assert.Contains(expected, ended.Output + ended.Errors, StringComparison.Ordinal);
        if (ended.Output.Contains("Recorded in block", StringComparison.Ordinal)
            || ended.Output.StartsWith("Rejected: ", StringComparison.Ordinal))
        {
            Assert.Matches("(?m)^Transaction: [0-9a-f]{64}$", ended.Output);
        }

        return ended.Output;
    }
}
