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
}
