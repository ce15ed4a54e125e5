using System.Text.RegularExpressions;

namespace Tomada.Lab.Bench.Operations;

/// <summary>Decides how each operation is called, from calls.txt, filters.txt and untimed.txt.
/// Each of these files describes its format.</summary>
internal sealed partial class CallPlan
{
    private readonly List<(string Prefix, string Name, string[] Values)> _filters;

    public CallPlan(List<Operation> operations, string calls, string filters, string untimed)
    {
        _filters = [.. Entries(filters).Select(ParseFilter)];
        Untimed =
        [
            .. from entry in Entries(untimed)
               let parts = entry.Split(": ", 2)
               from name in parts[1].Split(", ")
               select (name, parts[0]),
        ];
        Call[] listed = [.. Entries(calls).Select(each => Call.Parse(each, operations))];
        HashSet<string> skipped = [.. Untimed.Select(each => each.Operation)];
        HashSet<string> called = [.. listed.Select(x => x.Operation.Name)];
        ILookup<bool, Operation> isPlain = operations
            .Where(each => !called.Contains(each.Name) && !skipped.Contains(each.Name))
            .ToLookup(each => each.Verb == "GET" && !each.Parameters.Any(x => x.IsRequired));
        Gaps =
        [
            .. isPlain[false].Select(each => $"{each.Name} is neither called nor in untimed.txt"),
            .. skipped.Except(operations.Select(each => each.Name).Except(called))
                .Select(each => $"{each} is in untimed.txt, but is called or does not exist"),
        ];

        // The listed calls come first, because they find the facts that the filters name.
        HashSet<Operation> filtered = [];
        foreach (Call call in listed.Concat(isPlain[true].Select(x => new Call(x, [], null, []))))
        {
            Calls.Add(call);
            if (call.Operation.Verb == "GET" && filtered.Add(call.Operation))
            {
                AddFilters(call);
            }
        }
    }

    public List<Call> Calls { get; } = [];

    public List<(string Operation, string Reason)> Untimed { get; }

    /// <summary>The operations and filters that are neither timed nor listed with a reason.
    /// </summary>
    public List<string> Gaps { get; }

    public static CallPlan Load(List<Operation> operations) => new(
        operations, Operation.ReadResource("calls.txt"), Operation.ReadResource("filters.txt"),
        Operation.ReadResource("untimed.txt"));

    private static IEnumerable<string> Entries(string file) => Continuation().Replace(file, " ")
        .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        .Where(each => !each.StartsWith('#'));

    private static (string, string, string[]) ParseFilter(string entry)
    {
        string[] sides = entry.Split(" = ");
        string[] key = sides[0].Split(' ');
        return (key.Length > 1 ? key[0] : "", key[^1], sides[1].Split(" | "));
    }

    [GeneratedRegex(@"\r?\n +")]
    private static partial Regex Continuation();

    private void AddFilters(Call call)
    {
        foreach (Parameter parameter in call.Operation.Parameters.Where(x => !call.Sets(x)))
        {
            string[]? values = parameter.IsFlag ? ["true"] : _filters
                .Where(each => each.Name == parameter.Name
                    && call.Operation.Path.StartsWith(each.Prefix, StringComparison.Ordinal))
                .OrderByDescending(each => each.Prefix.Length).FirstOrDefault().Values;
            if (values is null || parameter.IsRequired)
            {
                Gaps.Add($"{call.Operation.Name} has no value for '{parameter.Name}'");
                continue;
            }

            Calls.AddRange(values.Select(value => call with
            {
                Arguments = [.. call.Arguments, $"{parameter.Name}={value}"],
                Captures = [],
                IsFiltered = true,
            }));
        }
    }
}
