using System.Collections.Immutable;
using System.Globalization;
using Tomada.Common;
using Tomada.Ocpp;
using Tomada.Primitives;

namespace Tomada.Cli.Ocpp;

/// <summary>An EVSE of a charger, as an operator names it.</summary>
/// <param name="Id">On the ledger.</param>
/// <param name="Connectors">The charger's numbers of its plugs.</param>
internal sealed record WantedEvse(EvseId Id, ImmutableArray<int> Connectors)
{
    /// <summary>
    /// COMPANY/EVSE for each plug in turn, or COMPANY/EVSE=1,2 for plugs of which one can charge.
    /// </summary>
    /// <exception cref="UserException">One is written wrong, or named twice.</exception>
    public static ImmutableArray<WantedEvse> Read(string[] given)
    {
        if (given.Length is 0 or > OcppLimits.EvsesMax)
        {
            throw Wrong($"a charger has 1 to {OcppLimits.EvsesMax} of them");
        }

        ImmutableArray<WantedEvse> read = [.. given.Select(Read)];
        if (read.GroupBy(each => each.Id).FirstOrDefault(each => each.Count() > 1) is { } twice)
        {
            throw Wrong($"{twice.Key} is named twice");
        }

        return read.SelectMany(each => each.Connectors).GroupBy(each => each)
            .FirstOrDefault(each => each.Count() > 1) is { } plug
                ? throw Wrong($"plug {plug.Key} is named twice")
                : read;
    }

    private static WantedEvse Read(string text, int at)
    {
        string[] parts = text.Split('=');
        ImmutableArray<int> connectors = parts.Length == 1
            ? [at + 1]
            : [.. parts[1].Split(',').Select(number => int.TryParse(
                number, NumberStyles.None, CultureInfo.InvariantCulture, out int plug)
                && plug is > 0 and <= OcppLimits.ConnectorMax ? plug : 0)];
        if (parts.Length > 2 || connectors.Contains(0))
        {
            throw Wrong($"'{text}' is not COMPANY/EVSE or COMPANY/EVSE=1,2");
        }

        try
        {
            return new WantedEvse(EvseId.Parse(parts[0]), connectors);
        }
        catch (FormatException wrong)
        {
            throw Wrong(wrong.Message);
        }
    }

    private static UserException Wrong(string why) => new(ExitCodes.Usage, $"--evse: {why}.");
}
