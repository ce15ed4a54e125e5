namespace Tomada.Lab.Bench.Operations;

/// <summary>One way to call an operation. Its texts can name facts, such as <c>$trip</c>.</summary>
/// <param name="Operation">What is called.</param>
/// <param name="Arguments">A command's words, or a route's parameters as NAME=VALUE.</param>
/// <param name="Body">The request's body, or null.</param>
/// <param name="Captures">The facts that its response supplies, as NAME=PATH.</param>
internal sealed record Call(
    Operation Operation, string[] Arguments, string? Body, string[] Captures)
{
    private const int BodyShownMax = 40;

    /// <summary>Whether it is an earlier call with one more filter, and so may find nothing.
    /// </summary>
    public bool IsFiltered { get; init; }

    public string Label => string.Join(
        ' ',
        [
            Operation.Name, .. Arguments,
            .. Body is null ? [] : (string[])[Body[..Math.Min(Body.Length, BodyShownMax)]],
        ]);

    /// <summary>Reads a line of calls.txt, which describes the format.</summary>
    public static Call Parse(string line, IEnumerable<Operation> operations)
    {
        string[] outer = line.Split(" -> ");
        string[] inner = outer[0].Split(" < ");
        string head = inner[0] + " ";
        Operation operation = operations
            .Where(each => head.StartsWith($"{each.Name} ", StringComparison.Ordinal))
            .MaxBy(each => each.Name.Length)
            ?? throw new FormatException($"calls.txt names no operation in '{line}'.");
        return new(
            operation, Words(head[operation.Name.Length..]), inner.ElementAtOrDefault(1),
            Words(outer.ElementAtOrDefault(1) ?? ""));

        static string[] Words(string text) =>
            text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
    }

    public bool Sets(Parameter parameter) =>
        Arguments.Any(each => each.StartsWith($"{parameter.Name}=", StringComparison.Ordinal));
}
