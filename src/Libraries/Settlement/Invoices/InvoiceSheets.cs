using System.Globalization;
using System.IO.Compression;
using CsvHelper;
using Tomada.Primitives;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Settlement.Invoices;

/// <summary>
/// Converts the CSV files of invoices for a spreadsheet. It reads those files instead of the
/// charges, because an issued invoice must keep its values.
/// </summary>
public static class InvoiceSheets
{
    /// <summary>Returns the name that a file has in another form.</summary>
    public static string NameOf(string name, SheetForm form) =>
        Path.GetExtension(name) == ".csv" ? Path.ChangeExtension(name, form.Extension) : name;

    /// <summary>Converts a CSV file, or those in a zip file. It copies any other file.</summary>
    public static async Task ConvertAsync(
        string name, Stream from, SheetForm form, Stream to, CancellationToken stop)
    {
        switch (Path.GetExtension(name))
        {
            case ".csv":
                using (CsvReader rows =
                    CsvReader.Create(from, new() { Separator = ',' }, leaveOpen: true))
                {
                    await rows.ReadHeaderAsync(stop);
                    string[] columns = [.. rows.Headers];
                    await SheetWriter.WriteAsync(form, to, columns, ReadAsync(rows, columns), stop);
                }

                break;
            case ".zip":
                await ConvertZipAsync(from, form, to, stop);
                break;
            default:
                await from.CopyToAsync(to, stop);
                break;
        }
    }

    private static async Task ConvertZipAsync(
        Stream from, SheetForm form, Stream to, CancellationToken stop)
    {
        await using ZipArchive stored = new(from, ZipArchiveMode.Read, leaveOpen: true);
        await using ZipArchive converted = new(to, ZipArchiveMode.Create, leaveOpen: true);
        foreach (ZipArchiveEntry entry in stored.Entries)
        {
            await using Stream source = await entry.OpenAsync(stop);
            await using Stream target =
                await converted.CreateEntry(NameOf(entry.FullName, form)).OpenAsync(stop);
            await ConvertAsync(entry.FullName, source, form, target, stop);
        }
    }

    private static async IAsyncEnumerable<object?[]> ReadAsync(CsvReader rows, string[] columns)
    {
        while (await rows.ReadAsync())
        {
            string[] fields = rows.Current.ToArray();
            Currency currency = Currency.Parse(fields[Array.IndexOf(columns, "currency")]);
            yield return [.. columns.Zip(fields, (name, text) => CellOf(name, text, currency))];
        }
    }

    private static object? CellOf(string column, string text, Currency currency) => column switch
    {
        _ when text.Length == 0 => null,
        "net" or "energyNet" or "timeAndFeesNet" or "tax" or "total" or "taxBase" => new Money(
            (long)(Number(text) / Common.Display.Units(new Money(1, currency))), currency),
        "period" or "correctsPeriod" or "entry" or "charges" or "energyWh" or "kWh" or "taxRate"
            or "latitude" or "longitude" => Number(text),
        "from" or "until" => DateOnly.ParseExact(text, "O", CultureInfo.InvariantCulture),
        "time" => Timestamp.Parse(text),
        _ => text,
    };

    private static decimal Number(string text) => decimal.Parse(text, CultureInfo.InvariantCulture);
}
