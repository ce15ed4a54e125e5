using Tomada.Common;
using Tomada.Ocpp;

namespace Tomada.Cli.Ocpp;

/// <summary>A charger that may connect, and what it last said of itself.</summary>
/// <param name="Charger">What it calls itself.</param>
/// <param name="Evses">What it has on the ledger.</param>
/// <param name="Model">Empty until it has said it, as the next two.</param>
/// <param name="Firmware">What runs on it.</param>
/// <param name="Version">What it speaks.</param>
/// <param name="HeardAt">To the minute; null when it never came.</param>
/// <param name="Cannot">What it refused or did not answer.</param>
internal sealed record KnownCharger(
    string Charger, string[] Evses, string Model, string Firmware, string Version,
    DateTimeOffset? HeardAt, string[] Cannot)
{
    /// <summary>Every charger of a company; none before the first was let in.</summary>
    /// <exception cref="UserException">The gateway's file cannot be used.</exception>
    public static KnownCharger[] All(string data)
    {
        string file = GatewayFile.PathOf(data);
        return File.Exists(file)
            ? [.. GatewayFile.Load(file).Chargers.Select(each => Of(each, file))]
            : [];
    }

    private static KnownCharger Of(ChargerConfig charger, string file)
    {
        ChargerSeen? seen = ChargerSeen.Read(
            Gateway.FolderOf(Path.GetDirectoryName(file)!, charger.Station));
        return new KnownCharger(
            charger.Id, [.. charger.Evses.Select(each => $"{each.Id}")], seen?.Model ?? "",
            seen?.Firmware ?? "", seen?.Version ?? "", seen?.HeardAt, [.. seen?.Cannot ?? []]);
    }
}
