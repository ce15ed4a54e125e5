using Tomada.Node.Backup;
using Tomada.Node.Common;
using Tomada.Node.Hosting.DataRecovery;
using Tomada.Node.Peers.Fencing;

namespace Tomada.Node.Tests.Hosting;

public sealed class RecoverPlannerTests
{
    private const string Directory = "dir";

    /// <summary>
    /// The directory is a history and flags. Each copy is NAME=HISTORY, whose first letter gives
    /// the kind and "?" means unreadable. The result is the steps, or the outcome and the choices.
    /// </summary>
    [Theory]
    [InlineData("a:9", "b=a:5 e=a:9 s=a:8", "", "Healthy")]
    [InlineData("a:9 running", "b=a:5 e=? s=?", "", "Healthy")]
    [InlineData("a:9 running held", "", "", "NeedsOperator held")]
    [InlineData("empty nokeys", "", "", "NeedsOperator")]
    [InlineData("empty", "e=a:9", "", "NeedsOperator dir")]
    [InlineData("empty nokeys", "b1=a:5 b2=a:7 b3=a:6", "", "Restore b2 held")]
    [InlineData("empty nokeys", "b1=? b2=a:7", "", "Restore b2 held")]
    [InlineData("empty nokeys", "b=a:5 e1=a:7 e2=a:7,b:9", "", "Restore b e2")]
    [InlineData("empty nokeys", "b=a:5 e=a:7", "review", "Restore b e held")]
    [InlineData("empty nokeys", "b=a:8 e=a:7", "", "Restore b held")]
    [InlineData("empty nokeys", "b=a:5 e=?", "", "NeedsOperator b")]
    [InlineData("empty nokeys", "b=a:5 e=?", "use=b", "Restore b held")]
    [InlineData("empty nokeys", "b=a:5 e=a:7 s=?", "", "Restore b e held")]
    [InlineData("empty nokeys", "b=a:5 e1=a:7 e2=a:5,b:9", "", "NeedsOperator e1 e2")]
    [InlineData("empty nokeys", "b=a:5 e1=a:7 e2=a:5,b:9", "use=e2", "Restore b e2 held")]
    [InlineData("empty nokeys", "b=a:5", "use=other", "NeedsOperator b")]
    [InlineData("empty nokeys", "b=a:5 e=a:7 s=a:7", "", "Promote s")]
    [InlineData("empty nokeys", "b=a:5 e=a:7 s=a:6", "", "Restore b e")]
    [InlineData("empty nokeys", "b=a:5 s=a:7", "unknown", "NeedsOperator")]
    [InlineData("empty nokeys", "b=a:5 s=a:7", "unknown takeover", "Promote s")]
    [InlineData("empty nokeys", "b=a:5 e=a:7", "original", "NeedsOperator")]
    [InlineData("empty nokeys", "b=a:5 e=a:7", "original takeover", "Restore b e TakeOver held")]
    [InlineData("a:5", "b=a:5 e=a:7", "", "Restore b e")]
    [InlineData("a:5,b:6", "b=a:5 e=a:7", "", "NeedsOperator dir e")]
    [InlineData("a:5,b:6", "b=a:5 e=a:7", "use=dir", "AcceptLoss held")]
    [InlineData("a:1", "b=a:1,b:2", "", "NeedsOperator dir b")]
    [InlineData("a:6 lost=bank.db", "", "", "NeedsOperator dir")]
    [InlineData("a:6 lost=bank.db", "", "use=dir", "AcceptLoss held")]
    [InlineData("a:6 lost=bank.db", "b=a:5", "", "RestoreFiles b held")]
    [InlineData("a:6 lost=bank.db running", "b=a:5", "", "NeedsOperator held")]
    [InlineData("a:6 lost=bank.db", "b=a:5 e=a:9", "", "RestoreFiles b e held")]
    [InlineData("a:6 lost=bank.db", "b=a:5 e=a:9,b:12", "", "Restore b e held")]
    [InlineData("a:6,b:8 lost=bank.db", "b=a:5 e=a:6", "", "RestoreFiles b e held")]
    [InlineData("a:6 lost=bank.db", "b=a:5 s=a:9", "", "Promote s held")]
    [InlineData("x:1 abandoned=cards.db", "b=a:5", "", "RestoreFiles b held")]
    [InlineData("x:1 abandoned=node.db", "b=a:5", "", "NeedsOperator dir b")]
    [InlineData("lost=node.db", "b=a:5", "", "Restore b held")]
    [InlineData("a:9 standby running", "", "original", "Healthy")]
    [InlineData("a:9 standby running", "b=a:5", "", "Promote")]
    [InlineData("a:9 standby running", "", "unknown", "NeedsOperator")]
    [InlineData("a:9 standby", "", "", "NeedsOperator")]
    [InlineData("a:6 standby", "b=a:5 e=a:9", "", "Restore b e")]
    [InlineData("a:6 stale", "", "", "NeedsOperator")]
    [InlineData("a:6 stale", "", "takeover", "TakeOver held")]
    [InlineData("a:6 stale", "b=a:6,b:9", "", "Restore b held")]
    [InlineData("a:9", "b=?", "backup=b", "NeedsOperator")]
    [InlineData("a:9", "b1=? b2=a:5", "backup=b", "NeedsOperator")]
    [InlineData("x:1 namesake", "b=a:5 e=a:7", "", "NeedsOperator dir e")]
    [InlineData("x:1 namesake lost=bank.db", "b=a:5", "use=b", "Restore b held")]
    public void Each_situation_has_its_plan(
        string directory, string copies, string options, string expected)
    {
        RecoverPlan plan = new RecoverPlanner(Parse(directory, copies, options)).Plan();

        string?[] words = plan.Outcome == RecoverOutcome.Planned
            ? [.. plan.Steps.SelectMany(
                x => (string?[])[$"{x.Action}", x.Backup, x.Events, x.Standby])]
            : [$"{plan.Outcome}", .. plan.Choices];
        string? held = plan.Holds.Contains(RecoverPlan.Credentials) ? "held" : null;
        Assert.Equal(expected, string.Join(' ', words.Append(held).OfType<string>()));
    }

    [Fact]
    public void A_lost_quorum_names_its_command_and_has_no_step()
    {
        DataFacts facts = Parse("a:9 running", "", "");
        DirectoryFacts own = facts.Directory with { Problems = [HealthCodes.NoQuorum] };

        RecoverPlan plan = new RecoverPlanner(facts with { Directory = own }).Plan();

        Assert.Equal(RecoverOutcome.NeedsOperator, plan.Outcome);
        Assert.Empty(plan.Steps);
        Assert.Equal("tomada network recover --data dir", Assert.Single(plan.Next).Command);
    }

    [Theory]
    [InlineData("a:6 stale", "")]
    [InlineData("empty nokeys", "original")]
    public void Only_a_company_with_a_standby_is_advised_to_create_one(string own, string options)
    {
        DataFacts facts = Parse(own, "", options);

        Assert.Contains("--rehearse", new RecoverPlanner(facts).Plan().Next[0].Command);
        Assert.Contains(
            "standby create",
            new RecoverPlanner(facts with { HasStandby = true }).Plan().Next[0].Command);
    }

    /// <summary>The plan is checked against the plain set of each copy's changes.</summary>
    [Fact]
    public void A_plan_names_every_loss_and_leaves_a_healthy_directory_alone()
    {
        HashSet<RecoverAction> seen = [];
        for (int seed = 0; seed < 5_000; seed++)
        {
            (DataFacts facts, Dictionary<string, HashSet<int>> changes) = Generate(new(seed));
            (RecoverRequest request, DirectoryFacts own) = (facts.Request, facts.Directory);
            RecoverPlan plan = new RecoverPlanner(facts).Plan();
            string context = $"Seed {seed}: {plan.ToJson()}";
            if (own is { IsEmpty: false, Lost: [], IsStandby: false, IsStale: false }
                && request is { Use: null, TakesOver: false }
                && changes.Values.All(changes[Directory].IsSupersetOf))
            {
                Assert.True(plan.Steps is [], context);
            }

            if (plan is not { Outcome: RecoverOutcome.Planned, Steps: [var step, ..] })
            {
                continue;
            }

            seen.Add(step.Action);
            string kept = step.Events ?? step.Backup ?? step.Standby ?? Directory;
            string[] lost = [.. changes.Keys.Where(x => !changes[kept].IsSupersetOf(changes[x]))];
            bool keepsDirectory = step.Action == RecoverAction.RestoreFiles;
            Assert.True(
                lost.All(source => plan.Losses.Any(each => each.Source == source)
                    || (source == Directory && keepsDirectory)),
                context);
            Assert.True(
                !keepsDirectory || changes[Directory].IsSupersetOf(changes[kept])
                    || plan.Losses.Any(each => each.Text.Contains("the other databases")),
                context);
            Assert.True(lost is [] || plan.Holds.Contains(RecoverPlan.Credentials), context);
            Assert.True(request.Use is not null || lost is [] or [Directory], context);
            Assert.True(!own.IsRunning || (own.IsStandby && kept == Directory), context);
            bool displaces = facts.Original == Original.Running
                || plan.Steps.Any(each => each.Action == RecoverAction.TakeOver)
                || (facts.Original == Original.Unknown && step.Action == RecoverAction.Promote);
            Assert.True(request.TakesOver || !displaces, context);
        }

        Assert.Equal(Enum.GetValues<RecoverAction>(), seen.Order());
    }

    private static (DataFacts, Dictionary<string, HashSet<int>>) Generate(Random random)
    {
        List<(DataHistory History, HashSet<int> Changes)> all = [(DataHistory.Empty, [])];
        for (int start = 0; start < 4; start++)
        {
            (DataHistory from, HashSet<int> had) =
                random.Next(4) == 0 ? all[random.Next(all.Count)] : all[^1];
            all.AddRange(Enumerable.Range(1, 3).Select(count => (
                from.Advance($"{start}", count),
                (HashSet<int>)[.. had, .. Enumerable.Range(start * 10, count)])));
        }

        int at = random.Next(3) == 0 ? 0 : random.Next(1, all.Count);
        Dictionary<string, HashSet<int>> changes = new() { [Directory] = all[at].Changes };
        List<DataCopy> copies = [];
        for (int number = random.Next(5); number > 0; number--)
        {
            (DataHistory history, changes[$"{number}"]) = all[random.Next(1, all.Count)];
            copies.Add(new(
                (CopyKind)random.Next(3), $"{number}", history,
                DateTimeOffset.UnixEpoch.AddDays(random.Next(9)), Key: $"{random.Next(8) == 0}"));
        }

        // A lost database takes its changes out of the history, but not the other files' changes.
        bool isDamaged = at > 0 && random.Next(3) == 0;
        DirectoryFacts own = new(all[at].History.Advance("", isDamaged ? -random.Next(4) : 0))
        {
            IsEmpty = at == 0,
            IsRunning = random.Next(4) == 0,
            IsStandby = at > 0 && random.Next(5) == 0,
            IsStale = at > 0 && random.Next(6) == 0,
            Lost = isDamaged ? [random.Next(2) == 0 ? "node.db" : "bank.db"] : [],
        };
        RecoverRequest request = new(Directory)
        {
            Use = random.Next(4) == 0 ? changes.Keys.ElementAt(random.Next(changes.Count)) : null,
            TakesOver = random.Next(4) == 0,
        };
        return (new(request, own, copies, (Original)random.Next(3)), changes);
    }

    private static DataFacts Parse(string directory, string copies, string options)
    {
        string[] words = $"{directory} {options}".Split(' ');
        string[] Values(string name) =>
            [.. words.Select(x => x.Split('=')).Where(x => x[0] == name).Select(x => x[1])];
        DirectoryFacts own = new(DataHistory.Parse(words[0].Contains(':') ? words[0] : ""))
        {
            IsEmpty = words.Contains("empty"),
            HasKeys = !words.Contains("nokeys"),
            IsRunning = words.Contains("running"),
            IsStandby = words.Contains("standby"),
            IsStale = words.Contains("stale"),
            IsNamesake = words.Contains("namesake"),
            IsHeld = words.Contains("held"),
            Lost = Values("lost"),
            Abandoned = Values("abandoned"),
        };
        RecoverRequest request = new(Directory)
        {
            Backups = Values("backup"),
            Use = Values("use").SingleOrDefault(),
            TakesOver = words.Contains("takeover"),
            Review = words.Contains("review"),
        };
        Original otherwise = words.Contains("unknown") ? Original.Unknown : Original.Gone;
        return new(
            request,
            own,
            [.. copies.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(ParseCopy)],
            words.Contains("original") ? Original.Running : otherwise);
    }

    private static DataCopy ParseCopy(string text)
    {
        string[] parts = text.Split('=');
        CopyKind kind = (CopyKind)"seb".IndexOf(text[0], StringComparison.Ordinal);
        return parts[1] == "?"
            ? new(kind, parts[0], null, Problem: "It is unreadable.")
            : new(kind, parts[0], DataHistory.Parse(parts[1]));
    }
}
