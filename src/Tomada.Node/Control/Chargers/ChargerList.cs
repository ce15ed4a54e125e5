using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ocpp;

namespace Tomada.Node.Control.Chargers;

/// <summary>Lists OCPP charging stations from the data directory, even if no node runs.</summary>
public static class ChargerList
{
    /// <exception cref="UserException">The gateway's file is invalid.</exception>
    public static ChargerAnswer[] Read(string dataDirectory)
    {
        string file = GatewayFile.PathOf(dataDirectory);
        return File.Exists(file)
            ? [.. GatewayFile.Load(file).Chargers.Select(each => Describe(each, file))]
            : [];
    }

    private static ChargerAnswer Describe(ChargerConfig charger, string file)
    {
        ChargerSeen? seen = ChargerSeen.Read(
            Gateway.FolderOf(Path.GetDirectoryName(file)!, charger.Station));
        return new ChargerAnswer(
            charger.Id, [.. charger.Evses.Select(each => $"{each.Id}")], seen?.Model ?? "",
            seen?.Firmware ?? "", seen?.Version ?? "", seen?.HeardAt, [.. seen?.Cannot ?? []]);
    }
}
