using Tomada.Common;

namespace Tomada.Node.Control.Http;

/// <summary>Begins a CSV file in a response.</summary>
internal static class CsvDownload
{
    /// <summary>It is optional, because a program may take the mark for part of a heading.
    /// </summary>
    public static ControlParameter Bom { get; } = new(
        "bom", typeof(bool), "If true, begin with a byte order mark, so that Excel reads accents.");

    public static Task BeginAsync(HttpContext context, string name, string header)
    {
        string mark = Bom.Flag(context) ? Csv.ByteOrderMark : "";
        context.Response.ContentType = "text/csv; charset=utf-8";
        context.Response.Headers.ContentDisposition = $"attachment; filename={name}";
        return context.Response.WriteAsync(mark + header, context.RequestAborted);
    }
}
