using Microsoft.Extensions.FileProviders;

namespace Tomada.Node.Pages;

/// <summary>The pages of <c>web/</c>, out of the assembly (Pages.targets).</summary>
internal static class PageFiles
{
    /// <summary>What stays as it is for ever: its name changes with its content.</summary>
    public const string Immutable = "public, max-age=31536000, immutable";

    /// <summary>What is asked for each time.</summary>
    public const string NoCache = "no-cache";

    private const string AssetsPath = "/assets";
    private const string Suffix = ".html";

    // Developers name Vite's output folder, so that a change needs no rebuild of the node.
    private static readonly IFileProvider s_files =
        Environment.GetEnvironmentVariable("TOMADA_WEB_ROOT") is { } folder
            && Directory.Exists(folder)
            ? new PhysicalFileProvider(Path.GetFullPath(folder))
            : new EmbeddedFileProvider(typeof(PageFiles).Assembly, "wwwroot");

    /// <summary>Whether the program was built with its pages.</summary>
    public static bool Exist => s_files.GetFileInfo("index" + Suffix).Exists;

    /// <summary>Opens one of the built files.</summary>
    public static Stream Open(string path) => s_files.GetFileInfo(path).CreateReadStream();

    /// <summary>Serves these pages, and the files that pages are made of.</summary>
    /// <param name="application">The listener.</param>
    /// <param name="pages">By address: "/" is index.html, "/drive" is drive.html.</param>
    public static void UsePages(this WebApplication application, params string[] pages)
    {
        if (!Exist)
        {
            return;
        }

        Dictionary<string, string> files = pages.ToDictionary(
            page => page, page => (page == "/" ? "/index" : page) + Suffix);
        application.Use((context, next) =>
        {
            string path = context.Request.Path.Value ?? "/";
            if (files.TryGetValue(path, out string? file))
            {
                context.Request.Path = file;
            }
            else if (path is [_, .., '/'] && files.ContainsKey(path[..^1]))
            {
                // A page's relative URLs and its service worker depend on its exact path.
                context.Response.Redirect($"{path[..^1]}{context.Request.QueryString}");
                return Task.CompletedTask;
            }
            else if (path.EndsWith(Suffix, StringComparison.Ordinal) && !files.ContainsValue(path))
            {
                context.Response.StatusCode = StatusCodes.Status404NotFound;
                return Task.CompletedTask;
            }

            return next(context);
        });
        StaticFileOptions options = new()
        {
            FileProvider = s_files,
            OnPrepareResponse = prepared => prepared.Context.Response.Headers.CacheControl =
                prepared.Context.Request.Path.StartsWithSegments(AssetsPath) ? Immutable : NoCache,
        };
        // To look for a file is slow beside a small answer, and no route is one.
        application.UseWhen(
            context => context.GetEndpoint() is null
                && !HttpMethods.IsPost(context.Request.Method)
                && s_files.GetFileInfo(context.Request.Path).Exists,
            found => found.UseResponseCompression().UseStaticFiles(options));
    }
}
