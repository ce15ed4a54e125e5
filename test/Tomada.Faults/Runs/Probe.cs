using System.Text;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;

namespace Tomada.Faults.Runs;

/// <summary>Checks that a company can get a transaction decided.</summary>
internal static class Probe
{
    public static Task DecideAsync(IEnumerable<Site> sites, string when, CancellationToken stop) =>
        Task.WhenAll(sites.Select(site => Wait.UntilAsync(
            $"a decision at {site} {when}", limit => TryDecideAsync(site, limit), stop)));

    private static async Task<bool> TryDecideAsync(Site site, CancellationToken stop)
    {
        string json = $$$"""
            {"kind": "PutTariff", "body": {"id": "{{{site}}}/probe-1", "tariff": {"currency": "BRL",
              "elements": [{"components": [{"type": "FLAT", "priceMicros": 1, "stepSize": 1}]}]} }}
            """;
        try
        {
            using ControlClient control = ControlClient.Open(site.DataDirectory);
            SubmitAnswer answer = await control.SubmitJsonAsync(Encoding.UTF8.GetBytes(json), stop);
            return answer.Outcome == nameof(OutcomeCode.Applied);
        }
        catch (Exception failed) when (!stop.IsCancellationRequested
            && failed is UserException or IOException or OperationCanceledException)
        {
            return false;
        }
    }
}
