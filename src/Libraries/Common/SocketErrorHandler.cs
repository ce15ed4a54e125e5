using System.Net.Sockets;

namespace Tomada.Common;

/// <summary>
/// Reports every failed connection as an <see cref="HttpRequestException"/>. If a server dies just
/// after it has accepted a connection, .NET throws a bare <see cref="SocketException"/> instead.
/// It also adds a User-Agent, because web application firewalls reject requests without one.
/// </summary>
public sealed class SocketErrorHandler : DelegatingHandler
{
    public SocketErrorHandler()
        : base(new SocketsHttpHandler())
    {
    }

    public SocketErrorHandler(HttpMessageHandler inner)
        : base(inner)
    {
    }

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (!request.Headers.Contains("User-Agent"))
        {
            request.Headers.Add("User-Agent", "Tomada");
        }

        try
        {
            return await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
        }
        catch (SocketException failure)
        {
            throw new HttpRequestException(
                HttpRequestError.ConnectionError, failure.Message, failure);
        }
    }
}
