using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives.Encoding;

namespace Tomada.Cli.Publish;

/// <summary>The first argument of an action. A JSON file can take its place.</summary>
/// <param name="Name">Its name in the help.</param>
/// <param name="Help">Its description.</param>
/// <param name="Expected">A noun phrase for errors, such as "a period number".</param>
/// <param name="Matches">Whether a word has the form of the value.</param>
internal sealed record Subject(
    string Name, string Help, string Expected, Func<string, bool> Matches)
{
    public bool IsOptional { get; init; }
}

/// <summary>
/// A command that submits one transaction, given as values or as a JSON file. The first argument
/// is a value only if it has the form of one, so a missing "payment.json" is always an error. If a
/// word is both a value and an existing file, and the two differ, nothing is submitted.
/// </summary>
internal sealed class ActionCommand<T>(string name, string help, Codec<T> codec)
    where T : Body
{
    public required Subject Subject { get; init; }

    /// <summary>The other arguments and options of the value form.</summary>
    public Symbol[] Values { get; init; } = [];

    /// <summary>
    /// Creates the transaction from the first argument, which is empty if it was omitted. It
    /// submits nothing.
    /// </summary>
    public required Func<string, ParseResult, CompanyNode, Task<T>> Build { get; init; }

    /// <summary>Describes what the applied transaction did.</summary>
    public required Func<T, CompanyNode, Task<string>> Describe { get; init; }

    /// <summary>Does the work without a transaction, and describes it. It returns null if the
    /// transaction is needed.</summary>
    public Func<T, CompanyNode, Task<string?>>? RunOutsideLedger { get; init; }

    public Command Create()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string?> first = new(Subject.Name)
        {
            Description = $"{Subject.Help} Or a JSON file with the transaction; - reads standard "
                + "input.",
            Arity = Subject.IsOptional ? ArgumentArity.ZeroOrOne : ArgumentArity.ExactlyOne,
        };
        Command command = new(name, help) { first };
        Values.OfType<Argument>().ToList().ForEach(command.Add);
        Values.OfType<Option>().ToList().ForEach(command.Add);
        command.Add(data);
        command.SetAction(async (parsed, stop) =>
        {
            string? word = parsed.GetValue(first);
            T? file = word is not null && IsFile(word, parsed) ? ReadFile(word) : null;
            using ControlClient control = parsed.OpenControl(data);
            CompanyNode node = await CompanyNode.ReadAsync(control, stop);
            if (file is not null && Subject.Matches(word!))
            {
                await RequireOneMeaningAsync(word!, file, parsed, node);
            }

            T body = file ?? await Build(word ?? "", parsed, node);
            if (RunOutsideLedger is not null && await RunOutsideLedger(body, node) is { } done)
            {
                Screen.Write(done);
                return ExitCodes.Passed;
            }

            return await Content.SubmitAsync(control, body, () => Describe(body, node), stop);
        });
        return command;
    }

    private bool IsFile(string word, ParseResult parsed)
    {
        bool hasValues = Values.Any(each => parsed.GetResult(each) is { } result
            && result is System.CommandLine.Parsing.OptionResult { Implicit: false }
                or { Tokens.Count: > 0 });
        // Path.Exists, unlike a check for regular files, also finds pipes.
        bool exists = word == "-" || (Path.Exists(word) && !Directory.Exists(word));
        if (Subject.Matches(word))
        {
            return exists && !hasValues;
        }

        if (!exists)
        {
            throw Typed.Error($"'{word}' is neither {Subject.Expected} nor an existing file");
        }

        if (hasValues)
        {
            throw Typed.Error(
                $"'{word}' is a file, which cannot be combined with other values; omit them, or "
                + $"replace the file with {Subject.Expected}");
        }

        return true;
    }

    private T ReadFile(string file) =>
        Content.Read(file, content => Content.Read(content, file, codec));

    private async Task RequireOneMeaningAsync(
        string word, T file, ParseResult parsed, CompanyNode node)
    {
        T value;
        try
        {
            value = await Build(word, parsed, node);
        }
        catch (UserException none) when (none.ExitCode == ExitCodes.Usage)
        {
            // The word names nothing on the ledger, so it can only mean the file.
            return;
        }

        if (value != file)
        {
            throw Typed.Error(
                $"'{word}' is both {Subject.Expected} and a file with different content; write "
                + $"./{word} to use the file, or run the command in another directory");
        }
    }
}
