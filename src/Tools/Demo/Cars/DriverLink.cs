using System.Net;
using QRCoder;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Configuration;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>
/// A sign-in link for the driver app. The browser that opens it exchanges its token for the car's
/// credential.
/// </summary>
public static class DriverLink
{
    private const string Page = "drive";

    /// <param name="node">The company's public address, as drivers reach it.</param>
    /// <param name="company">The car's company.</param>
    /// <param name="car">The car's id.</param>
    /// <param name="token">Goes after '#', so that browsers do not send it.</param>
    public static Uri Of(Uri node, CompanyId company, string car, string token) =>
        new(node, $"{Page}#/link/{company}/{car}/{token}");

    /// <summary>Asks a running node for a new link.</summary>
    /// <param name="directory">The node's data directory.</param>
    /// <param name="name">The name of a driver to add; null for an existing car ID.</param>
    /// <param name="car">That car ID, and whether it is the same driver as before.</param>
    /// <param name="page">The node's public address; null to look it up.</param>
    /// <param name="stop">Stops waiting.</param>
    /// <returns>The link, and the car's ID.</returns>
    public static async Task<(Uri Link, string Car)> CreateAsync(
        string directory, string? name, (string? Id, bool IsSameDriver) car, Uri? page,
        CancellationToken stop)
    {
        Uri node = page ?? AddressOf(directory);
        using ControlClient control = ControlClient.Open(directory);
        StatusAnswer status = await control.StatusAsync(stop);
        string id = car.Id ?? (await control.SaveDriverAsync(new(name!), stop)).Id;
        EnrolAnswer token = await control.TokenAsync(new("car", id, car.IsSameDriver), stop);
        return (Of(node, CompanyId.Parse(status.Company), id, token.Secret), id);
    }

    /// <summary>The link as a QR code of half blocks, for a terminal.</summary>
    public static string Draw(Uri link)
    {
        using QRCodeData code =
            QRCodeGenerator.GenerateQrCode(link.AbsoluteUri, QRCodeGenerator.ECCLevel.L);
        using AsciiQRCode drawn = new(code);
        return drawn.GetGraphicSmall();
    }

    private static Uri AddressOf(string directory)
    {
        if (NodeConfig.TryLoad(directory, out NodeConfig? config, out _) && config.Page is { } page)
        {
            return new Uri(page.ToString());
        }

        return NodeEndpoints.TryLoad(directory) is { Http: { } http }
            ? PageAddress.Of(IPEndPoint.Parse(http))
            : throw UserException.Unreachable(
                $"The node in {directory} is not running, or has not joined a network yet. Check "
                + $"it with: tomada network status --data {ShellWord.Of(directory)}");
    }
}
