using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.PublicApi;

namespace Tomada.Demo.Scenario;

/// <summary>Prints the links to the web apps of company A.</summary>
internal sealed class DemoPages(DemoWorld world)
{
    private const string Driver = "ana";

    private Uri? _driver;

    public async Task PrintLinksAsync(CancellationToken stop)
    {
        DemoCompany home = world.A;
        world.Display.Copyable($"explorer  {home.Public.Address}");
        if (!PublicApiHost.HasPages || world.Options.Once)
        {
            return;
        }

        // A second driver link would sign out the browser that opened the first.
        if (_driver is null)
        {
            _driver = await home.LinkAsync(Driver, stop);
            await home.Control.SaveDriverAsync(new("Ana", Driver), stop);
        }

        world.Display.Copyable($"driver    {_driver}");
        // A staff link works once and expires after minutes, so always create a new one.
        LinkAnswer staff = await home.Control.LinkAsync([], stop);
        world.Display.Copyable($"staff     {new Uri(staff.Address)}");
    }

    /// <summary>Prints the commands that create new sign-in links.</summary>
    public void PrintLinkCommands()
    {
        if (PublicApiHost.HasPages)
        {
            string data = ShellWord.Of(world.A.DataDirectory);
            world.Display.Step("To sign in another driver, or to get a new staff link:");
            world.Display.Copyable($"tomada car link car/bia --data {data}");
            world.Display.Copyable($"tomada company open --data {data}");
        }
    }
}
