using Microsoft.AspNetCore.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Tests.Control;

public class StaffSiteTests
{
    [Fact]
    public void A_cookie_is_named_by_the_port_of_a_tunnel()
    {
        DefaultHttpContext context = new();
        context.Connection.LocalPort = 8_081;
        context.Request.Host = new HostString("localhost", 9_001);
        Assert.Equal("tomada-staff-9001", new StaffSite(null).CookieName(context));
    }

    [Fact]
    public async Task A_sign_in_works_and_ends_at_the_port_of_the_other_node()
    {
        await using StaffNode node = await StaffNode.StartAsync();
        await node.SignInAsync("look");
        string cookies = $"tomada-staff-1=of-another-company; {node.Cookie}";
        node.Cookie = cookies;
        node.Proxy = new Uri("http://localhost:9001");
        await node.CallAsync("GET /sign-in", token: null);

        await node.CallAsync("DELETE /sign-in", status: 204, token: null);
        (node.Cookie, node.Proxy) = (cookies, null);
        await node.CallAsync("GET /sign-in", status: 401, token: null);
    }
}
