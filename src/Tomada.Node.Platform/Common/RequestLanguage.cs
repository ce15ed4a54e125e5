namespace Tomada.Node.Common;

/// <summary>Chooses the language of a rejection from the Accept-Language header.</summary>
internal static class RequestLanguage
{
    /// <summary>Returns whether the client prefers Portuguese to English.</summary>
    public static bool IsPortuguese(HttpContext context) =>
        context.Request.GetTypedHeaders().AcceptLanguage
            .Where(each => each.Quality is not 0)
            .OrderByDescending(each => each.Quality ?? 1)
            .Select(each => each.Value.ToString().Split('-')[0].ToUpperInvariant())
            .FirstOrDefault(language => language is "EN" or "PT") == "PT";
}
