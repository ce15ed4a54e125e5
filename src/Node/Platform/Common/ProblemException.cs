namespace Tomada.Node.Common;

/// <summary>Ends a request with problem details (RFC 9457), in the format of its API.</summary>
internal abstract class ProblemException(int status, string detail) : Exception(detail)
{
    public int Status => status;

    /// <summary>Wraps a route's handler, so that a failure with a problem becomes its response.
    /// </summary>
    public static RequestDelegate Guard(
        RequestDelegate handle, NodeMetrics metrics,
        Func<HttpContext, Exception, ProblemException?> problemOf) => async context =>
        {
            try
            {
                await handle(context);
            }
            catch (Exception failure) when (problemOf(context, failure) is { } problem)
            {
                if (context.Response.HasStarted)
                {
                    // Half a response must not look like a whole one.
                    context.Abort();
                    return;
                }

                await problem.WriteAsync(context, metrics);
            }
        };

    /// <summary>Parses a value from a request, and rejects the request if it is malformed.
    /// </summary>
    public static T Parse<T>(string text, Func<string, T> parse, Func<ProblemException> reject)
    {
        try
        {
            return parse(text);
        }
        catch (FormatException)
        {
            throw reject();
        }
    }

    /// <summary>Sends the problem and counts it.</summary>
    public abstract Task WriteAsync(HttpContext context, NodeMetrics metrics);
}
