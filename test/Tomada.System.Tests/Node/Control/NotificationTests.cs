using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using MimeKit;
using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control.Notifications;
using Tomada.Node.Control.Staff;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Control;

/// <summary>Webhooks and email, against a web server and aiosmtpd on loopback.</summary>
public sealed class NotificationTests : IAsyncLifetime
{
    // The test vector of the Standard Webhooks reference libraries.
    private const string Secret = "whsec_" + "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

    private static readonly HealthProblemAnswer s_dispute = Problem("dispute-waiting", "notice");
    private static readonly HealthProblemAnswer s_quorum = Problem("no-quorum", "critical");

    private readonly TestClock _clock = new();
    private readonly string _data = Directory.CreateTempSubdirectory("tomada-test-").FullName;
    private readonly ConcurrentQueue<(string Id, bool IsSigned, JsonNode Body)> _received = [];
    private WebApplication _receiver = null!;
    private StaffDatabase _database = null!;
    private Notifier _notifier = null!;
    private Supervisor _tasks = null!;
    private HealthSources _health = null!;
    private CancellationTokenSource _stop = null!;
    private Task _running = null!;
    private volatile HealthProblemAnswer[] _problems = [];
    private volatile int _status = 204;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private WebhookRequest Webhook => new($"{_receiver.Urls.Single()}/hooks/private-path", Secret);

    public async ValueTask InitializeAsync()
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        _receiver = builder.Build();
        _receiver.Run(ReceiveAsync);
        await _receiver.StartAsync(Stop);
        Start();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await _receiver.DisposeAsync();
        Directory.Delete(_data, recursive: true);
    }

    [Theory]
    [InlineData("ana@", 1)]
    [InlineData("bia@", 1)]
    [InlineData("@", 0)]
    public async Task A_rejected_recipient_does_not_stop_the_others(string unknown, int emails)
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        await _notifier.Email.SetAsync(Email(((IPEndPoint)server.LocalEndpoint).Port));
        Task<string?> test = _notifier.Email.TestAsync(Stop);

        Assert.Equal(emails, await ServeMailAsync(server, unknown));
        Assert.Matches($"{unknown}aratu.example with status 550.*Unknown mailbox", await test);
        Assert.DoesNotMatch("Unknown", Assert.Single(_health.Read()).Message);
    }

    [Fact]
    public async Task Only_a_test_shows_the_reply_and_never_the_secret_URL()
    {
        _status = 400;
        await _notifier.Webhook.SetAsync(Webhook);

        Assert.Matches("Tomada cannot post to /hooks/…$", await _notifier.Webhook.TestAsync(Stop));
        Assert.Equal("The server responded with status 400.", _notifier.Webhook.Failure);
    }

    [Fact]
    public async Task A_chat_gets_the_facts_of_a_task_and_no_markup_from_its_message()
    {
        await _notifier.Webhook.SetAsync(Webhook);
        await PassAsync(80, s_dispute with
        {
            Message = "`<!channel>\n@all *a* [b](https://x.example)",
            Amount = new(11_900, Currency.Eur),
            Deadline = Timestamp.Parse("2027-04-15T00:00:00Z"),
            Link = "https://aratu.example/company#/finance",
        });

        Assert.Contains(
            "\n  `'‹!channel› @\u200Ball *a* [b](https:\u200B//x.example)`\n  Amount: 119.00 EUR\n"
            + "  Deadline: Thu 2027-04-15 00:00 UTC\n"
            + "  Open: https://aratu.example/company#/finance\n",
            (string?)Assert.Single(_received).Body["text"], StringComparison.Ordinal);
    }

    [Fact]
    public void The_signature_matches_the_published_vector() => Assert.Equal(
        "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
        WebhookSender.Sign(
            Secret, "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", """{"test": 2432232314}"""));

    [Fact]
    public async Task Lasting_problems_are_sent_together_and_once_across_a_restart()
    {
        await _notifier.Webhook.SetAsync(Webhook);
        Assert.Empty(await PassAsync(30, s_quorum));
        Assert.Empty(await PassAsync(30));
        Assert.Equal(["no-quorum dispute-waiting /"], await PassAsync(80, s_quorum, s_dispute));

        // After a start, checks need time to find their problems again.
        await StopAsync();
        Start();
        Assert.Empty(await PassAsync(120));
        Assert.Empty(await PassAsync(400, s_quorum, s_dispute));

        Assert.Equal(["/ no-quorum"], await PassAsync(330));
        Assert.Equal(["dispute-waiting /"], await PassAsync(330, s_dispute));
    }

    [Fact]
    public async Task A_flood_is_limited_and_a_critical_problem_goes_first()
    {
        HealthProblemAnswer[] many =
            [.. Enumerable.Range(0, 60).Select(i => s_dispute with { Subject = $"{i}" })];
        await _notifier.Webhook.SetAsync(Webhook);

        Assert.Equal(51, Assert.Single(await PassAsync(200, many)).Split(' ').Length);
        string next = Assert.Single(await PassAsync(80, [s_quorum, .. many]));
        Assert.StartsWith("no-quorum ", next, StringComparison.Ordinal);
        Assert.Equal(12, next.Split(' ').Length);
    }

    [Theory]
    [InlineData(500)]
    [InlineData(307)]
    public async Task A_failing_webhook_is_reported_and_retried_with_the_same_ID(int status)
    {
        _status = status;
        await _notifier.Webhook.SetAsync(Webhook);
        _problems = [s_dispute];
        await AdvanceAsync(200);

        // After 60, 90 and 150 s. A redirect is not followed.
        Assert.Equal(3, _received.Count);
        HealthFinding found = Assert.Single(_health.Read());
        Assert.Equal((HealthCodes.NotificationFailing, "webhook"), (found.Code, found.Subject));
        Assert.Contains($"status {status}", found.Message, StringComparison.Ordinal);

        _status = 204;
        await AdvanceAsync(600);
        Assert.Equal(4, _received.Count);
        Assert.Single(_received.DistinctBy(each => each.Id));
        Assert.Empty(_health.Read());
    }

    [Fact]
    public async Task A_mail_server_that_hangs_does_not_delay_the_webhook()
    {
        using TcpListener silent = new(IPAddress.Loopback, 0);
        silent.Start();
        await _notifier.Email.SetAsync(Email(((IPEndPoint)silent.LocalEndpoint).Port));
        await _notifier.Webhook.SetAsync(Webhook);
        _problems = [s_dispute];

        await Eventually.UntilAsync(() =>
        {
            _clock.Advance(NotificationLimits.Period);
            return silent.Pending();
        });
        _problems = [s_quorum];
        await Eventually.UntilAsync(() =>
        {
            _clock.Advance(NotificationLimits.Period);
            return _received.Any(each => Describe(each.Body) == "no-quorum /");
        });
        Assert.Null(_notifier.Email.Failure);
    }

    [Fact]
    public async Task An_email_arrives_as_plain_text_and_never_without_the_required_TLS()
    {
        Assert.SkipUnless(
            Directory.Exists("/usr/lib/python3/dist-packages/aiosmtpd"),
            "aiosmtpd is not installed. Run eng/setup.");
        (int port, string box) = (Ports.Reserve(), Path.Combine(_data, "mail"));
        await _notifier.Email.SetAsync(Email(port));
        Assert.Contains("ConnectionRefused", await _notifier.Email.TestAsync(Stop));
        await using OutsideProcess server = OutsideProcess.Start(
            "/usr/bin/python3",
            ["-m", "aiosmtpd", "-nl", $"127.0.0.1:{port}", "-c", "aiosmtpd.handlers.Mailbox", box]);
        await _notifier.Email.SetAsync(Email(port) with { Security = "STARTTLS" });
        await Eventually.UntilAsync(
            () => _notifier.Email.TestAsync(Stop),
            why => why == "The server does not offer STARTTLS or a login.");
        await _notifier.Email.SetAsync(Email(port) with { Security = "TLS" });
        Assert.Contains("TLS handshake", await _notifier.Email.TestAsync(Stop));

        await _notifier.Email.SetAsync(Email(port));
        await PassAsync(80, s_dispute with { Message = "Baobá\r\n.\r\nBcc: x@x.example <b>" });

        using MimeMessage mail = await MimeMessage.LoadAsync(
            Assert.Single(Directory.GetFiles(Path.Combine(box, "new"))), Stop);
        Assert.Equal("[Tomada br-aaa] dispute-waiting", mail.Subject);
        Assert.Equal("ana@aratu.example, bia@aratu.example", mail.Headers["X-RcptTo"]);
        Assert.Contains("  Baobá . Bcc: x@x.example <b>", mail.TextBody, StringComparison.Ordinal);
        Assert.Null(mail.HtmlBody);
    }

    [Theory]
    [InlineData("webhook", "url", "\"http://hooks.example/private-path\"")]
    [InlineData("webhook", "url", "\"https://ana:private-path@hooks.example/\"")]
    [InlineData("webhook", "secret", "\"whsec_private-path\"")]
    [InlineData("email", "host", "\"smtp.example\"", "security")]
    [InlineData("email", "port", "0")]
    [InlineData("email", "from", "\"ana@aratu.example\\r\\nBcc: x@x.example\"")]
    [InlineData("email", "to", "[\"ana@aratu.example,x@x.example\"]")]
    [InlineData("email", "to", "[null]")]
    [InlineData("email", "to", "[\"ana\"]")]
    [InlineData("email", "username", "\"ana\"")]
    public async Task Bad_settings_are_rejected_with_their_field(
        string channel, string field, string value, string? named = null)
    {
        await using StaffNode node = await StaffNode.StartAsync();
        JsonNode body = JsonNode.Parse(channel == "email" ? Json(Email(25)) : Json(Webhook))!;
        body[field] = JsonNode.Parse(value);

        string detail = (string)(await node.CallAsync(
            $"POST /notifications/{channel}", body.ToJsonString(), 400))["detail"]!;

        Assert.Contains(named ?? field, detail, StringComparison.Ordinal);
        Assert.DoesNotContain("private-path", detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_webhook_url_keeps_the_secret()
    {
        const string Set = "POST /notifications/webhook";
        await using StaffNode node = await StaffNode.StartAsync();
        string onlyUrl = $$"""{"url":"{{Webhook.Url}}"}""";
        await node.CallAsync(Set, onlyUrl, 400);
        await node.CallAsync(Set, Json(Webhook with { Url = $"{Webhook.Url}/old" }));
        await node.CallAsync(Set, onlyUrl);
        await node.CallAsync($"{Set}/test", "{}");
        Assert.True(Assert.Single(_received).IsSigned);
    }

    [Fact]
    public async Task Only_admins_see_the_settings_and_nobody_sees_the_secrets()
    {
        await using StaffNode node = await StaffNode.StartAsync();
        EmailRequest login = Email(Ports.Reserve()) with { Username = "ana" };
        await node.CallAsync("POST /notifications/webhook", Json(Webhook));
        await node.CallAsync("POST /notifications/email", Json(login with { Password = "senha1" }));
        await node.RestartAsync();
        await node.CallAsync("POST /notifications/email", Json(login));
        await node.CallAsync("POST /notifications/email", Json(login with { Port = 26 }), 400);
        await node.CallAsync("POST /notifications/webhook/test", "{}");
        JsonNode failed = await node.CallAsync("POST /notifications/email/test", "{}", 422);

        JsonNode shown = await node.CallAsync("GET /notifications");
        Assert.Equal(_receiver.Urls.Single(), (string?)shown["webhook"]!["origin"]);
        Assert.Equal("health.test", (string?)Assert.Single(_received).Body["type"]);

        // Without an attachment, Mattermost rejects that type.
        Assert.NotEmpty((string?)Assert.Single(_received).Body["attachments"]?[0]?["text"] ?? "");
        Assert.DoesNotMatch(
            "senha1|whsec_|private-path",
            string.Join(' ', [$"{shown}{failed}", .. node.Log.All, .. await node.AuditLogAsync()]));
        await node.SignInAsync("operate");
        await node.CallAsync("GET /notifications", null, 403, token: null);
    }

    private static HealthProblemAnswer Problem(string code, string severity) =>
        new(code, "", severity, "Do something.", "2026-12-26T20:27:25Z");

    private static EmailRequest Email(int port) => new(
        "127.0.0.1", port, "NONE", "node@aratu.example",
        ["ana@aratu.example", "bia@aratu.example"]);

    private static string Json<T>(T value) =>
        JsonSerializer.Serialize(value, ControlJson.Default.Options);

    /// <summary>The codes of the new problems, a slash, and those of the resolved ones.</summary>
    private static string Describe(JsonNode body)
    {
        return string.Join(' ', [.. Codes("problems"), "/", .. Codes("resolved")]);

        IEnumerable<string> Codes(string list) =>
            body["data"]![list]!.AsArray().Select(each => (string)each!["code"]!);
    }

    private async Task ReceiveAsync(HttpContext context)
    {
        using StreamReader reader = new(context.Request.Body);
        string body = await reader.ReadToEndAsync(context.RequestAborted);
        IHeaderDictionary headers = context.Request.Headers;
        string id = $"{headers["webhook-id"]}";
        string signature = WebhookSender.Sign(Secret, id, $"{headers["webhook-timestamp"]}", body);
        _received.Enqueue((id, signature == headers["webhook-signature"], JsonNode.Parse(body)!));
        (context.Response.StatusCode, context.Response.Headers.Location) = (_status, "/other");
        if (_status == StatusCodes.Status400BadRequest)
        {
            await context.Response.WriteAsync(
                $"{headers.UserAgent} cannot\npost to {context.Request.Path}",
                context.RequestAborted);
        }
    }

    /// <summary>Serves one SMTP connection, and returns the number of emails.</summary>
    private static async Task<int> ServeMailAsync(TcpListener server, string unknown)
    {
        using TcpClient client = await server.AcceptTcpClientAsync(Stop);
        using StreamReader reader = new(client.GetStream());
        await using StreamWriter writer = new(client.GetStream()) { AutoFlush = true };
        await writer.WriteAsync("220 mail.example\r\n");
        (int emails, bool isData) = (0, false);
        while (await reader.ReadLineAsync(Stop) is { } line)
        {
            emails += line == "." ? 1 : 0;
            isData = line == "DATA" || (isData && line != ".");
            await writer.WriteAsync(line switch
            {
                "DATA" => "354 Go on\r\n",
                _ when isData => "",
                ['R', 'C', ..] when line.Contains(unknown, StringComparison.Ordinal) =>
                    "550 Unknown mailbox\r\n",
                _ => "250 OK\r\n",
            });
        }

        return emails;
    }

    private void Start()
    {
        (_stop, _health, _database) = (new(), new(), new(_data));
        _tasks = new(_clock, NullLogger.Instance, _stop.Token);
        _notifier = new(new("br-aaa", () => _problems, _database, _clock));
        _notifier.Start(_tasks, _health);
        _running = _tasks.RunAsync(CancellationToken.None);
    }

    private async Task StopAsync()
    {
        await _stop.CancelAsync();
        await _running;
        await _database.DisposeAsync();
        _notifier.Dispose();
        _tasks.Dispose();
        _stop.Dispose();
    }

    /// <summary>Lets problems last for some time, and returns the webhooks of that time.</summary>
    private async Task<string[]> PassAsync(int seconds, params HealthProblemAnswer[] problems)
    {
        await AdvanceAsync(0);
        _received.Clear();
        _problems = problems;
        await AdvanceAsync(seconds);
        Assert.All(_received, each => Assert.True(each.IsSigned));
        return [.. _received.Select(each => Describe(each.Body))];
    }

    private async Task AdvanceAsync(int seconds)
    {
        for (int passed = 0; passed <= seconds; passed += NotificationLimits.Period.Seconds)
        {
            _clock.Advance(passed == 0 ? TimeSpan.Zero : NotificationLimits.Period);
            await Eventually.UntilAsync(() =>
                _tasks.Steps is var steps && !_tasks.ListBusy().Any() && steps == _tasks.Steps);
        }
    }
}
