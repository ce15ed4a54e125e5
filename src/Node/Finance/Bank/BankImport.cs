using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Primitives;
using Tomada.Settlement.Banks;
using Tomada.Settlement.Banks.Matching;
using Tomada.Settlement.Banks.Reading;

namespace Tomada.Node.Bank;

/// <summary>Adds uploaded bank files to the journal.</summary>
public static class BankImport
{
    // The client has the files' names. The reader only puts a member's name after this one.
    private const string Upload = "upload";
    private const int BufferBytes = 64 * 1024;

    /// <summary>Adds one file or zip archive. An unreadable one adds nothing.</summary>
    /// <param name="journal">The journal.</param>
    /// <param name="content">The file. The stream must be seekable.</param>
    /// <param name="index">Its position in the import.</param>
    /// <param name="network">The network's ID.</param>
    /// <param name="today">The day of the import.</param>
    public static BankImportFileAnswer[] Add(
        BankJournal journal, Stream content, int index, string network, DateOnly today)
    {
        var files = BankFile.Read(Upload, content);
        content.Position = 0;
        byte[] hash = files.Any(each => each.Rejection is null) ? SHA256.HashData(content) : [];
        return [.. files.Select((file, position) => new BankImportFileAnswer(
            index,
            BankViews.Line(file.Name[Upload.Length..].TrimStart('/')),
            file.Entries.Length,
            file.Rejection is null ? journal.Add(file, HashOf(position), network, today) : 0,
            BankViews.Line(file.Rejection)))];

        Digest HashOf(int position) =>
            Digest.Of(hash, Encoding.ASCII.GetBytes(FormattableString.Invariant($"{position}")));
    }

    /// <summary>Adds the files of a request's body, which follow each other.</summary>
    /// <param name="session">The journal and the ledger.</param>
    /// <param name="body">The body.</param>
    /// <param name="sizes">The size of each file; null if the body is one file.</param>
    /// <param name="folder">The folder for a temporary copy of each file.</param>
    /// <param name="stop">Cancels the import.</param>
    /// <exception cref="ControlProblemException">The body is invalid or too large.</exception>
    internal static async Task<BankImportFileAnswer[]> AddAllAsync(
        BankSession session, Stream body, long[]? sizes, string folder, CancellationToken stop)
    {
        (BankJournal journal, BankLedger ledger) = (session.Journal, session.Ledger);
        journal.Prune(ledger.Today);
        await using FileStream spool = PrivateFiles.CreateTemporary(folder);
        List<BankImportFileAnswer> files = [];
        for (int index = 0; index < (sizes?.Length ?? 1); index++)
        {
            spool.SetLength(0);
            long size = await CopyAsync(body, spool, sizes?[index] ?? long.MaxValue, stop);
            if (size < sizes?[index])
            {
                throw WrongSizes(string.Join(',', sizes));
            }

            files.AddRange(Add(journal, spool, index, ledger.Network, ledger.Today));
        }

        if (await body.ReadAsync(new byte[1], stop) > 0)
        {
            throw WrongSizes(string.Join(',', sizes ?? []));
        }

        return journal.EntryCount <= BankJournalLimits.JournalEntriesMax
            ? [.. files]
            : throw ControlProblem.Unprocessable(
                $"The bank journal would have more than {BankJournalLimits.JournalEntriesMax} "
                + "entries. Import only the statements of the account that settles payments.",
                "O limite de lançamentos bancários seria ultrapassado. Importe somente os "
                + "extratos da conta usada nesses pagamentos.");
    }

    /// <exception cref="ControlProblemException">The list is invalid or too long.</exception>
    internal static long[]? ParseSizes(string? text)
    {
        long[]? sizes = text?.Split(',')
            .Select(each => int.TryParse(
                each, NumberStyles.None, CultureInfo.InvariantCulture, out int size) ? size : -1L)
            .ToArray();
        return sizes is null
            || (sizes.Length <= BankJournalLimits.ImportFilesMax && !sizes.Contains(-1))
                ? sizes
                : throw WrongSizes(text!);
    }

    /// <summary>Copies a file, but only as much of it as the reader needs to reject it.</summary>
    private static async Task<long> CopyAsync(
        Stream body, Stream spool, long size, CancellationToken stop)
    {
        byte[] buffer = new byte[BufferBytes];
        long done = 0;
        while (Math.Min(buffer.Length, size - done) is > 0 and var wanted
            && await body.ReadAsync(buffer.AsMemory(0, (int)wanted), stop) is > 0 and var read)
        {
            if (done <= BankFileLimits.FileBytesMax)
            {
                await spool.WriteAsync(buffer.AsMemory(0, read), stop);
            }

            done += read;
        }

        return done;
    }

    private static ControlProblemException WrongSizes(string sizes) => ControlProblem.Invalid(
        "sizes", sizes,
        $"at most {BankJournalLimits.ImportFilesMax} sizes that add up to the size of the body",
        $"no máximo {BankJournalLimits.ImportFilesMax} arquivos por importação");
}
