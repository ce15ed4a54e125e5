using QRCoder;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>
/// The link that signs a driver in on the page of his company: a browser that opens it makes the
/// car's credential with the token, and keeps it.
/// </summary>
public static class DriverLink
{
    private const string Page = "drive";

    /// <param name="node">The company's public address, as drivers reach it.</param>
    /// <param name="company">Whose car it is.</param>
    /// <param name="car">Its id there.</param>
    /// <param name="token">Behind '#', which browsers send to nobody.</param>
    public static Uri Of(Uri node, CompanyId company, string car, string token) =>
        new(node, $"{Page}#/link/{company}/{car}/{token}");

    /// <summary>The link as a QR code of half blocks, for a terminal.</summary>
    public static string Draw(Uri link)
    {
        using QRCodeData code =
            QRCodeGenerator.GenerateQrCode(link.AbsoluteUri, QRCodeGenerator.ECCLevel.L);
        using AsciiQRCode drawn = new(code);
        return drawn.GetGraphicSmall();
    }
}
