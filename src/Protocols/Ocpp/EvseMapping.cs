using System.Collections.Immutable;
using System.Globalization;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>Assigns connectors of a charging station to an EVSE on the ledger.</summary>
/// <param name="Id">The EVSE.</param>
/// <param name="Connectors">The charging station's connector numbers.</param>
public sealed record EvseMapping(EvseId Id, ImmutableArray<int> Connectors)
{
    /// <summary>
    /// Parses COMPANY/EVSE, which takes the connector of its position in the list, and
    /// COMPANY/EVSE=1,2, which names its connectors.
    /// </summary>
    /// <exception cref="UserException">A value is malformed or repeated.</exception>
    public static ImmutableArray<EvseMapping> Parse(string[] values)
    {
        if (values.Length is 0 or > OcppLimits.EvsesMax)
        {
            throw Invalid(
                $"{values.Length} EVSEs are listed. List 1 to {OcppLimits.EvsesMax} for one "
                + "charging station.");
        }

        ImmutableArray<EvseMapping> all = [.. values.Select(Parse)];
        if (all.GroupBy(each => each.Id).FirstOrDefault(each => each.Count() > 1) is { } twice)
        {
            throw Invalid(
                $"{twice.Key} is listed twice. To give it two connectors, write {twice.Key}=1,2.");
        }

        if (all.SelectMany(each => each.Connectors).GroupBy(each => each)
            .FirstOrDefault(each => each.Count() > 1) is { } connector)
        {
            throw Invalid(
                $"connector {connector.Key} is assigned twice. Assign each connector to one EVSE.");
        }

        return all;
    }

    private static EvseMapping Parse(string? text, int position)
    {
        string[] parts = (text ?? "").Split('=');
        ImmutableArray<int> connectors = parts.Length == 1
            ? [position + 1]
            : [.. parts[1].Split(',').Select(number => int.TryParse(
                number, NumberStyles.None, CultureInfo.InvariantCulture, out int connector)
                && connector is > 0 and <= OcppLimits.ConnectorMax ? connector : 0)];
        if (parts.Length > 2 || connectors.Contains(0))
        {
            throw Invalid(
                $"cannot read '{text}'. Write COMPANY/EVSE or COMPANY/EVSE=1,2, with connector "
                + $"numbers from 1 to {OcppLimits.ConnectorMax}.");
        }

        try
        {
            return new EvseMapping(EvseId.Parse(parts[0]), connectors);
        }
        catch (FormatException malformed)
        {
            throw Invalid($"{malformed.Message.TrimEnd('.')}.");
        }
    }

    private static UserException Invalid(string why) => new(ExitCodes.Usage, $"--evse: {why}");
}
