using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;

namespace Tomada.Lab.Bench.Operations;

/// <summary>The options of <c>tomada bench sessions</c> that time every operation.</summary>
internal sealed class OperationOptions
{
    public const string Help =
        "With --operations, there is no load. The command creates a month of records and a tenth "
        + "of it, and times every route, MQTT request and command on both. It exits with code 1 "
        + "if an operation fails, but not if one is slow.";

    private readonly Option<bool> _isChosen =
        new("--operations") { Description = "Time every operation on a month of records." };

    private readonly Option<int> _month = BenchCommand.Number(
        "--month", 150_000, 3_000, 3_000_000, "Sessions in that month");

    private readonly Option<DirectoryInfo> _data = new("--month-data")
    {
        Description = "Create the records in this folder, or use those that it has. Each run "
            + "works on a copy.",
        HelpName = "dir",
    };

    private readonly Option<int?> _seed =
        new("--seed") { Description = "The seed of new records. Default: a random one." };

    private readonly Option<Regex> _only = new("--only")
    {
        Description = "Time only the calls that match this regular expression.",
        HelpName = "pattern",
        CustomParser = ParsePattern,
    };

    private readonly Option<int> _rounds = BenchCommand.Number(
        "--rounds", 3, 0, 9, "How often each call is made, or 0 to only create the records");

    private readonly Option<int> _limit = BenchCommand.Number(
        "--limit", 10, 1, 3_600, "Seconds after which a call is reported as over the limit");

    /// <param name="command">The command.</param>
    /// <param name="shared">Those of its options that also apply to operations.</param>
    public void AddTo(Command command, Option[] shared)
    {
        Option[] ofLoad = [.. command.Options.Except(shared)];
        Option[] own = [_isChosen, _month, _data, _seed, _only, _rounds, _limit];
        Array.ForEach(own, command.Options.Add);
        command.Validators.Add(result =>
        {
            bool isChosen = Has(_isChosen);
            if (Array.Find(isChosen ? ofLoad : own, Has) is { } wrong)
            {
                result.AddError(isChosen
                    ? $"--operations runs no load. Omit {wrong.Name}."
                    : $"{wrong.Name} needs --operations.");
            }

            bool Has(Option option) => result.GetResult(option) is { Implicit: false };
        });
    }

    public OperationsBench? Read(ParseResult parsed) => parsed.GetValue(_isChosen)
        ? new(
            new MonthSize(parsed.GetValue(_month)), parsed.GetValue(_data)?.FullName,
            parsed.GetValue(_seed) ?? Random.Shared.Next(),
            new TimingRules(
                parsed.GetValue(_only), parsed.GetValue(_rounds),
                TimeSpan.FromSeconds(parsed.GetValue(_limit))))
        : null;

    private static Regex? ParsePattern(ArgumentResult result)
    {
        try
        {
            return new Regex(result.Tokens[0].Value);
        }
        catch (RegexParseException invalid)
        {
            result.AddError($"--only needs a regular expression. {invalid.Message}");
            return null;
        }
    }
}
