using System.CommandLine;
using System.Text;
using Tomada.Cli.Publish;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Clearing;

/// <summary>The options of <c>tomada company set-rules</c> that admit and remove auditors.
/// </summary>
internal static class AuditorOptions
{
    public const string Add = "--add-auditor";
    public const string Remove = "--remove-auditor";

    public static Option[] Create() =>
    [
        new Option<string[]>(Add)
        {
            Description = "Admit an auditor to the whole ledger. You can repeat this option.",
            HelpName = "name=key",
        },
        new Option<string[]>(Remove)
        {
            Description = "Remove an auditor. You can repeat this option.",
            HelpName = "name",
        },
    ];

    /// <summary>Returns the rules with the auditors removed first, and then added.</summary>
    public static Rules Apply(Rules rules, string[] added, string[] removed)
    {
        List<Auditor> all = [.. Of(rules)];
        foreach (string name in removed)
        {
            if (all.RemoveAll(each => each.Name == name) == 0)
            {
                throw Typed.Error(
                    $"{Remove}: '{name}' is not an auditor; run the command without options to "
                    + "list them");
            }
        }

        foreach (Auditor auditor in added.Select(Parse).Where(each => !all.Contains(each)))
        {
            if (all.Find(each => each.Name == auditor.Name || each.Key == auditor.Key) is { } old)
            {
                throw Typed.Error(
                    $"{Add}: the auditor '{old.Name}' has the same name or key; to replace it, "
                    + $"add {Remove} {ShellWord.Of(old.Name)}");
            }

            all.Add(auditor);
        }

        return all.Count <= LedgerLimits.AuditorsMax
            ? rules with { Auditors = Auditors.Of(all) }
            : throw Typed.Error(
                $"{Add}: a network can have {LedgerLimits.AuditorsMax} auditors; remove one first");
    }

    /// <summary>Returns the options that change the current auditors into others.</summary>
    public static IEnumerable<string> Between(Rules current, Rules asked) =>
    [
        .. Of(current).Except(Of(asked)).Select(each => $"{Remove} {ShellWord.Of(each.Name)}"),
        .. Of(asked).Except(Of(current))
            .Select(each => $"{Add} {ShellWord.Of($"{each.Name}={each.Key}")}"),
    ];

    /// <summary>Warns if other votes admit one of the new keys under another name.</summary>
    public static string WarnOfOtherNames(Rules current, Rules own, IEnumerable<Rules> votes) =>
        string.Concat((
            from mine in Of(own).Except(Of(current))
            from other in votes.SelectMany(Of).Except(Of(current))
            where other.Key == mine.Key && other.Name != mine.Name
            select $"Warning: another vote names this auditor '{other.Name}', not '{mine.Name}'. "
                + "Votes count together only if the names match.\n").Distinct());

    public static IEnumerable<Auditor> Of(Rules rules) => rules.Auditors?.All ?? [];

    private static Auditor Parse(string text)
    {
        int at = text.LastIndexOf('=');
        string name = text[..Math.Max(at, 0)];
        if (name == "NAME")
        {
            throw Typed.Error($"{Add}: replace NAME with a name that all members agree on");
        }

        return Encoding.UTF8.GetByteCount(name) is > 0 and <= LedgerLimits.AuditorNameBytesMax
            && !name.Any(char.IsControl) && Digest.TryParse(text[(at + 1)..], out Digest key)
            ? new Auditor(name, new PublicKey(key))
            : throw Typed.Error(
                $"{Add}: '{text}' is not allowed; use a name of 1 to "
                + $"{LedgerLimits.AuditorNameBytesMax} bytes, '=' and the public key that 'tomada "
                + "audit create-key' printed");
    }
}
