using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Settlement.Statements;

namespace Tomada.Settlement.Invoices;

/// <summary>
/// Keeps the issued invoices in the data directory, as one zip file for each period. Issuing
/// replaces the zip file atomically and copies the files that it has, so they never change.
/// </summary>
/// <param name="dataDirectory">The node's directory.</param>
/// <param name="records">A folder for the numbers that each period has used, by which a
/// deleted or older zip file is noticed.</param>
public sealed class InvoiceArchive(string dataDirectory, string? records = null)
{
    private const string IndexName = "index.json";

    private readonly string _folder = Path.Combine(dataDirectory, "invoices");

    /// <summary>Returns whether the document of a period's rebate was issued to a company.
    /// </summary>
    /// <exception cref="UserException">The zip file is damaged.</exception>
    public bool HasRebate(int period, string buyer) => ReadIndex(period)?.Items.Any(x =>
        x is { Rebate: true, Adjustment: null, IssuedOn: not null } && x.Buyer == buyer) == true;

    /// <summary>Finds the issued documents whose number starts with a text. That must reach the
    /// period, which is the number's third part.</summary>
    /// <exception cref="UserException">The zip file is damaged.</exception>
    public IEnumerable<(int Period, InvoiceAnswer Invoice)> Search(string text) =>
        int.TryParse(
            text.Split('-').ElementAtOrDefault(2), CultureInfo.InvariantCulture, out int period)
            ? from each in ReadIndex(period)?.Items ?? []
              where each.IssuedOn is not null
                  && each.Number.StartsWith(text, StringComparison.OrdinalIgnoreCase)
              select (period, each)
            : [];

    /// <summary>Creates the temporary storage for the annexes of drafts.</summary>
    internal Spool CreateSpool() => new(dataDirectory);

    /// <summary>Reads a period's list as of its last issue; null if nothing is issued.</summary>
    /// <exception cref="UserException">The zip file is damaged.</exception>
    internal InvoiceListAnswer? ReadIndex(int period)
    {
        InvoiceListAnswer? index = null;
        Read(period, zip =>
        {
            using Stream json = zip.GetEntry(IndexName)?.Open()
                ?? throw new InvalidDataException($"{IndexName} is missing.");
            index = JsonSerializer.Deserialize(json, ControlJson.Default.InvoiceListAnswer);
        });
        return index;
    }

    /// <summary>Passes each issued file of a period to a function that writes it.</summary>
    internal void CopyFiles(int period, WriteInvoiceFile write) => Read(period, zip =>
    {
        foreach (ZipArchiveEntry entry in zip.Entries.Where(each => each.FullName != IndexName))
        {
            write(entry.FullName, to =>
            {
                using Stream from = entry.Open();
                from.CopyTo(to);
            });
        }
    });

    /// <summary>Adds files and replaces the index. They are on disk when this returns.</summary>
    internal void Add(InvoiceListAnswer index, Action<WriteInvoiceFile> writeNew)
    {
        PrivateFiles.CreateDirectory(_folder);
        DiskSync.Folder(dataDirectory);
        AtomicFile.Replace(PathOf(index.Period), file => WriteZip(file, write =>
        {
            CopyFiles(index.Period, write);
            writeNew(write);
            write(IndexName, to =>
                JsonSerializer.Serialize(to, index, ControlJson.Default.InvoiceListAnswer));
        }));
        if (records is not null)
        {
            string numbers = string.Join('\n', Recorded(index.Period).Union(Issued(index)));
            AtomicFile.Replace(RecordOf(index.Period), Encoding.UTF8.GetBytes(numbers));
        }
    }

    /// <summary>Returns whether a period lacks documents that this directory has issued.</summary>
    internal bool HasLost(int period) => Recorded(period).Except(Issued(ReadIndex(period))).Any();

    internal static void WriteZip(Stream to, Action<WriteInvoiceFile> writeFiles)
    {
        using ZipArchive zip = new(to, ZipArchiveMode.Create, leaveOpen: true);
        writeFiles((name, write) =>
        {
            using Stream entry = zip.CreateEntry(name).Open();
            write(entry);
        });
    }

    private static IEnumerable<string> Issued(InvoiceListAnswer? index) =>
        index?.Items.Where(each => each.IssuedOn is not null).Select(each => each.Number) ?? [];

    private string[] Recorded(int period) => records is not null && File.Exists(RecordOf(period))
        ? File.ReadAllLines(RecordOf(period))
        : [];

    private string RecordOf(int period) => Path.Combine(records!, $"invoices-{period}");

    private string PathOf(int period) => Path.Combine(_folder, $"{period}.zip");

    private void Read(int period, Action<ZipArchive> read)
    {
        string path = PathOf(period);
        if (!File.Exists(path))
        {
            return;
        }

        try
        {
            using FileStream file = new(
                path, FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete);
            using ZipArchive zip = new(file, ZipArchiveMode.Read);
            read(zip);
        }
        catch (Exception damage) when (damage is InvalidDataException or JsonException)
        {
            throw UserException.Failed(
                $"The issued invoices in {path} are damaged. Restore the node with 'tomada restore "
                + $"--replace', because an older file alone may lack invoices. {damage.Message}");
        }
    }
}

/// <summary>Receives a file of an invoice: its name, and a function that writes it.</summary>
internal delegate void WriteInvoiceFile(string name, Action<Stream> write);
