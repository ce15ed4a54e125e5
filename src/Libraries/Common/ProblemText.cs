using System.Text.Json;

namespace Tomada.Common;

/// <summary>Reads a server's explanation of an error (RFC 9457).</summary>
public static class ProblemText
{
    private const int LengthMax = 300;

    /// <summary>Returns the field <c>detail</c>, or null if the body has none.</summary>
    public static string? DetailOf(byte[] body)
    {
        try
        {
            return JsonElement.Parse(body).GetProperty("detail").GetString();
        }
        catch (Exception other) when (other
            is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Shortens a server's text, and removes anything that could forge a log line.
    /// </summary>
    public static string Sanitize(string text) => string.Concat(
        text.Where(each => !char.IsControl(each)).Take(LengthMax)).TrimEnd('.');
}
