using System.Net.Mime;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Settlement.Books;
using Tomada.Settlement.Spreadsheets;

namespace Tomada.Node.Control.Http;

/// <summary>Sends a table in the form that the request asks for.</summary>
internal static class SheetDownload
{
    public const string XlsxType =
        "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    /// <summary>It is optional, because a program may take the mark for part of a heading.
    /// </summary>
    private static readonly ControlParameter s_bom = new(
        "bom", typeof(bool), "If true, begin with a byte order mark, so that Excel reads accents.");

    public static ControlParameter Format { get; } =
        new("format", typeof(string), "The format of tables: `csv` or `xlsx`. Default: `csv`.");

    public static ControlParameter Decimal { get; } = new(
        "decimal", typeof(string),
        "The decimal separator of a CSV file: `point` or `comma`. Default: `point`.");

    public static ControlParameter[] Parameters { get; } = [s_bom, Format, Decimal];

    public static ControlBodies Bodies { get; } =
        new(null, typeof(string), MediaTypeNames.Text.Csv, XlsxType);

    public static bool HasDecimalComma(HttpContext context) =>
        Decimal.Choice<DecimalMark>(context) == DecimalMark.Comma;

    public static SheetForm FormOf(HttpContext context) =>
        new(Format.Choice<SheetFormat>(context) ?? default, HasDecimalComma(context));

    /// <param name="context">The request.</param>
    /// <param name="folder">The folder for a temporary file.</param>
    /// <param name="name">The file's name without its extension.</param>
    /// <param name="columns">The headings.</param>
    /// <param name="rows">The cells of each row.</param>
    public static async Task SendAsync(
        HttpContext context, string folder, string name, string[] columns,
        IAsyncEnumerable<object?[]> rows)
    {
        SheetForm form = FormOf(context) with { HasByteOrderMark = s_bom.Flag(context) };
        if (form.Format == SheetFormat.Csv)
        {
            context.Response.ContentType = "text/csv; charset=utf-8";
            context.Response.Headers.ContentDisposition = $"attachment; filename={name}.csv";
            await SheetWriter.WriteAsync(
                form, context.Response.Body, columns, rows, context.RequestAborted);
            return;
        }

        // A workbook can have too many rows, so nothing is sent before the last one.
        await using FileStream file = PrivateFiles.CreateTemporary(folder);
        try
        {
            await SheetWriter.WriteAsync(form, file, columns, rows, context.RequestAborted);
        }
        catch (Exception failure) when (failure is UserException || Files.IsFailure(failure))
        {
            throw ControlProblem.Unprocessable(
                failure.Message, $"Não foi possível preparar a planilha. {failure.Message}");
        }

        file.Position = 0;
        await TypedResults.Stream(file, XlsxType, name + form.Extension).ExecuteAsync(context);
    }
}
