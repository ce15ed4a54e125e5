using System.Net;
using Tomada.Ledger;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Tests.Control;

/// <summary>Who may use the control API from a browser, and for what.</summary>
public sealed class StaffTests : IAsyncLifetime
{
    private const string Status = "/control/v1/status";
    private const string Devices = "/control/v1/devices";

    private StaffNode _node = null!;

    private static JsonObject Car => new() { ["kind"] = "car", ["id"] = "car-1" };

    public async ValueTask InitializeAsync() => _node = await StaffNode.StartAsync();

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task A_link_is_good_for_one_sign_in()
    {
        string code = await _node.LinkAsync();
        using HttpResponseMessage first = await _node.RedeemAsync(code);
        using HttpResponseMessage second = await _node.RedeemAsync(code);
        using HttpResponseMessage guess = await _node.RedeemAsync(new string('0', 64));
        Assert.Equal(HttpStatusCode.NoContent, first.StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, second.StatusCode);
        Assert.False(second.Headers.Contains("Set-Cookie"));
        Assert.Equal(HttpStatusCode.Unauthorized, guess.StatusCode);
    }

    [Fact]
    public async Task A_link_and_a_sign_in_end_by_themselves()
    {
        string old = await _node.LinkAsync();
        _node.Wall.Advance(StaffLimits.LinkLife);
        using HttpResponseMessage late = await _node.RedeemAsync(old);
        Assert.Equal(HttpStatusCode.Unauthorized, late.StatusCode);

        await _node.SignInAsync();
        _node.Wall.Advance(StaffLimits.SignInLife - TimeSpan.FromSeconds(1));
        Assert.Equal(HttpStatusCode.OK, await _node.StatusAsync(HttpMethod.Get, Status));
        _node.Wall.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(HttpStatusCode.Unauthorized, await _node.StatusAsync(HttpMethod.Get, Status));
    }

    [Fact]
    public async Task Who_signs_out_has_to_sign_in_again()
    {
        await _node.SignInAsync();
        Assert.Equal(
            HttpStatusCode.NoContent,
            await _node.StatusAsync(HttpMethod.Delete, "/control/v1/sign-in"));
        Assert.Equal(HttpStatusCode.Unauthorized, await _node.StatusAsync(HttpMethod.Get, Status));
    }

    [Fact]
    public async Task A_sign_in_does_what_its_roles_let_in_and_the_log_says_so()
    {
        await _node.SignInAsync("look");
        Assert.Equal(HttpStatusCode.OK, await _node.StatusAsync(HttpMethod.Get, Status));
        Assert.Equal(
            HttpStatusCode.Forbidden, await _node.StatusAsync(HttpMethod.Post, Devices, Car));
        await _node.SignInAsync("money");
        Assert.Equal(HttpStatusCode.OK, await _node.StatusAsync(HttpMethod.Get, Status));
        Assert.Equal(
            HttpStatusCode.Forbidden, await _node.StatusAsync(HttpMethod.Post, Devices, Car));

        // There is no network yet, so what is let in cannot be done.
        await _node.SignInAsync("operate");
        Assert.Equal(
            HttpStatusCode.ServiceUnavailable,
            await _node.StatusAsync(HttpMethod.Post, Devices, Car));
        Assert.Equal(
            HttpStatusCode.Forbidden,
            await _node.StatusAsync(
                HttpMethod.Post, "/control/v1/links",
                new JsonObject { ["roles"] = new JsonArray() }));
        Assert.Contains(
            _node.Log.All,
            line => line.EndsWith(
                "(look, operate) sent POST /control/v1/devices: HTTP 503",
                StringComparison.Ordinal));
    }

    [Fact]
    public async Task No_page_of_another_site_can_use_a_sign_in()
    {
        await _node.SignInAsync();
        string other = $"http://127.0.0.1:{_node.Address.Port + 1}";
        foreach (Action<HttpRequestMessage> change in new Action<HttpRequestMessage>[]
        {
            request => Set(request, "Origin", other),
            request => Set(request, "Origin", "null"),
            request => request.Headers.Remove("Origin"),
            request => Set(request, "Sec-Fetch-Site", "same-site"),
            request => Set(request, "Sec-Fetch-Site", "cross-site"),
            // A name that a stranger leads to this address; then the page is of the same origin.
            request =>
            {
                request.Headers.Host = $"tomada.example:{_node.Address.Port}";
                Set(request, "Origin", $"http://tomada.example:{_node.Address.Port}");
            },
        })
        {
            Assert.Equal(
                HttpStatusCode.Forbidden,
                await _node.StatusAsync(HttpMethod.Post, Devices, Car, change));
        }

        Assert.Equal(
            HttpStatusCode.Forbidden,
            await _node.StatusAsync(
                HttpMethod.Get, Status, null,
                request => request.Headers.Host = $"tomada.example:{_node.Address.Port}"));
        Assert.Equal(
            HttpStatusCode.Forbidden,
            await _node.StatusAsync(
                HttpMethod.Get, Status, null,
                request => Set(request, "Sec-Fetch-Site", "same-site")));
    }

    [Fact]
    public async Task The_token_opens_everything_from_anywhere()
    {
        void Bear(HttpRequestMessage request)
        {
            request.Headers.Authorization = new("Bearer", StaffNode.Token);
            request.Headers.Host = "tomada.example";
            request.Headers.Remove("Origin");
        }

        Assert.Equal(
            HttpStatusCode.OK, await _node.StatusAsync(HttpMethod.Get, Status, null, Bear));
        Assert.Equal(
            HttpStatusCode.OK,
            await _node.StatusAsync(
                HttpMethod.Get, $"/control/v1{StaffNode.Unnamed}", null, Bear));
        Assert.Equal(HttpStatusCode.Unauthorized, await _node.StatusAsync(HttpMethod.Get, Status));
    }

    [Fact]
    public async Task Every_route_says_who_may_call_it_and_one_that_does_not_is_for_the_token()
    {
        Assert.Equal(
            [$"/control/v1{StaffNode.Unnamed}", $"/control/v1{StaffNode.Failing}/{{card}}"],
            _node.Routes.Where(each => each.Metadata.GetMetadata<ControlRoute>() is null)
                .Select(each => each.RoutePattern.RawText!));
        await _node.SignInAsync();
        Assert.Equal(
            HttpStatusCode.Forbidden,
            await _node.StatusAsync(HttpMethod.Get, $"/control/v1{StaffNode.Unnamed}"));
    }

    [Fact]
    public async Task Browsers_may_run_nothing_but_the_node_s_own_page()
    {
        using HttpResponseMessage answer = await _node.SendAsync(HttpMethod.Get, "/company");
        string policy = Assert.Single(answer.Headers.GetValues("Content-Security-Policy"));
        Assert.Contains("default-src 'none'; script-src 'self'", policy, StringComparison.Ordinal);
        Assert.Contains("frame-ancestors 'none'", policy, StringComparison.Ordinal);
    }

    /// <summary>A new kind of transaction is somebody's, or the node's alone.</summary>
    [Fact]
    public void Every_kind_of_transaction_has_its_role()
    {
        string[] nodes =
        [
            "RotateKey", "Leave", "Ready", "ReportEquivocation", "ReportTwoHeads",
            "ProposeTrip", "AnswerLeg", "CancelTrip", "SnoozeTrip", "BreakLeg", "ExtendLeg",
            "AcceptLegs", "StartSession", "ReportMeter", "EndSession",
            "ReportCharge", "RevokeCharge", "UseLeg", "ReportLeg", "MoveLeg", "RestoreRecord",
        ];
        Assert.Equal(
            nodes.Order(),
            Body.Kinds.Where(each => TransactionRoles.Of(each) == StaffRole.Token)
                .Select(each => each.Name).Order());
    }

    private static void Set(HttpRequestMessage request, string name, string value)
    {
        request.Headers.Remove(name);
        request.Headers.Add(name, value);
    }
}
