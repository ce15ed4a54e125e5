using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text;
using Tomada.Common;
using Tomada.Import.Ocpi;

namespace Tomada.Import.Tests.Ocpi;

/// <summary>Feeds of a server on loopback, and of one that is not there.</summary>
public class OcpiFetchTests
{
    [Fact]
    public async Task A_feed_is_fetched_and_read()
    {
        OcpiFeed feed = await FetchAsync("200 OK", "[{\"id\":\"one\"},{\"id\":\"two\"}]");
        Assert.Equal(2, feed.Records.Count);
    }

    [Theory]
    [InlineData("404 Not Found", "{}", "HTTP 404")]
    [InlineData("200 OK", "<html>", "is not JSON")]
    [InlineData(
        "200 OK",
        "{\"data\":[],\"status_code\":2001,\"status_message\":\"Invalid token\"}",
        "OCPI status 2001: Invalid token")]
    public async Task What_is_not_a_feed_is_said(string status, string body, string words)
    {
        UserException refused = await Assert.ThrowsAsync<UserException>(
            () => FetchAsync(status, body));
        Assert.Contains(words, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_page_of_a_feed_is_read()
    {
        const string Others = "</first>; rel=\"first\", ";
        OcpiFeed feed = await FetchAsync(
            ("200 OK\r\nLink: " + Others + "</ocpi?offset=1>; rel=\"next\"", "[{\"id\":\"one\"}]"),
            ("200 OK\r\nLink: </ocpi?offset=2>; title=\"more\"; rel=next", "[{\"id\":\"two\"}]"),
            ("200 OK\r\nLink: " + Others + "</ocpi>; rel=\"prev\"", "[{\"id\":\"three\"}]"));
        Assert.Equal(["one", "two", "three"], feed.Records.Select(each => each!["id"]!.ToString()));
    }

    [Theory]
    [InlineData("abc123\n", "Token YWJjMTIz")]
    [InlineData("Token abc123", "Token abc123")]
    public async Task A_token_opens_a_feed_and_stays_with_its_server(string text, string header)
    {
        string file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, text, TestContext.Current.CancellationToken);
        AuthenticationHeaderValue? token = OcpiToken.Read(new FileInfo(file));
        File.Delete(file);
        using TcpListener other = new(IPAddress.Loopback, 0);
        other.Start();
        using TcpListener first = new(IPAddress.Loopback, 0);
        first.Start();
        CancellationToken stop = TestContext.Current.CancellationToken;
        Task<string> asked = AnswerAsync(
            first, $"200 OK\r\nLink: <http://{other.LocalEndpoint}/2>; rel=\"next\"", "[]", stop);
        Task<string> askedOther = AnswerAsync(other, "200 OK", "[]", stop);
        await OcpiFeed.ReadAsync($"http://{first.LocalEndpoint}/ocpi", stop, token);
        Assert.Contains($"Authorization: {header}\r\n", await asked, StringComparison.Ordinal);
        Assert.DoesNotContain("Authorization", await askedOther, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pages_in_a_circle_are_refused() => Assert.Contains(
        "do not end",
        (await Assert.ThrowsAsync<UserException>(
            () => FetchAsync("200 OK\r\nLink: </ocpi>; rel=\"next\"", "[]"))).Message,
        StringComparison.Ordinal);

    [Fact]
    public async Task A_server_that_is_not_there_is_named()
    {
        using TcpListener held = new(IPAddress.Loopback, 0);
        held.Start();
        string address = $"http://{held.LocalEndpoint}/locations";
        held.Stop();
        UserException refused = await Assert.ThrowsAsync<UserException>(
            () => OcpiFeed.ReadAsync(address, TestContext.Current.CancellationToken));
        Assert.Contains(address, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_is_not_there_is_named() => Assert.Contains(
        "nowhere.json",
        (await Assert.ThrowsAsync<UserException>(() => OcpiFeed.ReadAsync(
            "nowhere.json", TestContext.Current.CancellationToken))).Message,
        StringComparison.Ordinal);

    private static Task<OcpiFeed> FetchAsync(string status, string body) =>
        FetchAsync((status, body));

    private static async Task<OcpiFeed> FetchAsync(params (string Status, string Body)[] answers)
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        using TcpListener listener = new(IPAddress.Loopback, 0);
        listener.Start();
        Task answering = AnswerAsync(listener, answers, stop);
        OcpiFeed feed = await OcpiFeed.ReadAsync($"http://{listener.LocalEndpoint}/ocpi", stop);
        await answering;
        return feed;
    }

    /// <summary>One connection for each answer.</summary>
    private static async Task AnswerAsync(
        TcpListener listener, (string Status, string Body)[] answers, CancellationToken stop)
    {
        foreach ((string status, string body) in answers)
        {
            await AnswerAsync(listener, status, body, stop);
        }
    }

    /// <summary>Answers once; returns what was asked.</summary>
    private static async Task<string> AnswerAsync(
        TcpListener listener, string status, string body, CancellationToken stop)
    {
        using TcpClient client = await listener.AcceptTcpClientAsync(stop);
        await using NetworkStream stream = client.GetStream();
        using StreamReader reader = new(stream, Encoding.ASCII);
        StringBuilder asked = new();
        while (await reader.ReadLineAsync(stop) is { Length: > 0 } line)
        {
            asked.Append(line).Append("\r\n");
        }

        await stream.WriteAsync(
            Encoding.ASCII.GetBytes(
                $"HTTP/1.1 {status}\r\nContent-Length: {body.Length}\r\n"
                + $"Connection: close\r\n\r\n{body}"),
            stop);
        return asked.ToString();
    }
}
