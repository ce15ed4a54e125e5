using Tomada.Primitives;

namespace Tomada.Node.Common;

/// <summary>Chooses the language of a rejection from the Accept-Language header.</summary>
internal static class RequestLanguage
{
    public static bool IsPortuguese(HttpContext context) => Of(context) == Language.Portuguese;

    /// <summary>Returns the language that the client prefers, or else English.</summary>
    public static Language Of(HttpContext context) =>
        context.Request.GetTypedHeaders().AcceptLanguage
            .Where(each => each.Quality is not 0)
            .OrderByDescending(each => each.Quality ?? 1)
            .Select(each => Language.Find(each.Value.ToString().Split('-')[0].ToLowerInvariant()))
            .FirstOrDefault(language => language is not null) ?? Language.English;
}
