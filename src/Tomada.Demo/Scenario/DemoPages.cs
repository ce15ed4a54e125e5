using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.PublicApi;

namespace Tomada.Demo.Scenario;

/// <summary>Shows people the way to the pages of one company, and who each is for.</summary>
public sealed class DemoPages(DemoWorld world)
{
    private const string Driver = "ana";

    private Uri? _driver;

    public async Task SayAsync(CancellationToken stop)
    {
        DemoCompany home = world.A;
        world.Display.Page("everyone", home.Public.Address);
        if (!PublicApiHost.HasPages || world.Options.Once)
        {
            return;
        }

        // Good for a day, and in the browser that opened it for as long as this runs. A second one
        // would sign that browser out.
        _driver ??= await home.LinkAsync(Driver, stop);
        world.Display.Page("driver", _driver);
        // Good for minutes and one sign-in: each time another one.
        LinkAnswer staff = await home.Control.LinkAsync([], stop);
        world.Display.Page("staff", new Uri(staff.Address));
    }

    /// <summary>For another browser, and for who comes late.</summary>
    public void SayMore()
    {
        if (PublicApiHost.HasPages)
        {
            string data = ShellWord.Of(world.A.DataDirectory);
            world.Display.Step($"another driver: tomada car link car/bia --data {data}");
            world.Display.Step($"staff again: tomada company open --data {data}");
        }
    }
}
