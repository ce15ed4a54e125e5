using Tomada.Ledger;

namespace Tomada.Contract.Tests;

/// <summary>
/// A foreign broker acknowledges what it has in memory only. What a station signed is money: the
/// node must have all of it in the end, once, whatever that broker forgot.
/// </summary>
public class BrokerKillTests
{
    private const int Kills = 2;

    private static readonly Rules s_rules = Rules.Default with
    {
        GridMs = 60_000,
        DecisionMaxMs = Rules.DecisionMostMs,
    };

    [Fact]
    public async Task A_broker_that_is_killed_loses_and_doubles_nothing_that_a_station_signed()
    {
        await using Company company = await Company.StartAsync(Company.External, s_rules);
        await using ChargingStation station = await ChargingStation.StartAsync(company);
        await SessionAsync(company, SessionState.Active);
        for (int kill = 0; kill < Kills; kill++)
        {
            await Task.WhenAll(company.KillBrokerAsync(), station.ChargeAsync(readings: 2));
        }

        // The broker acknowledges the session's last word for a node that is away, and forgets it:
        // nothing comes behind it that could show what is missing.
        await company.RestartNodeAsync(async () =>
        {
            await station.UnplugAsync();
            await Eventually.UntilAsync(() => station.Journal.IsDelivered);
            await company.KillBrokerAsync();
        });
        await SessionAsync(company, SessionState.Completed);
        Assert.Equal(
            station.Journal.Messages.Select(each => Convert.ToHexString(each.Signature)),
            company.Ledger.Applied.Select(SignatureOf).OfType<string>());
    }

    private static Task<Session> SessionAsync(Company company, SessionState state) =>
        company.Ledger.WaitForAsync(ledger =>
            ledger.Sessions.Values.SingleOrDefault(each => each.State == state));

    /// <summary>Null for what no station signs.</summary>
    private static string? SignatureOf(Body body) => body switch
    {
        StartSession start => Convert.ToHexString(start.StationSignature),
        ReportMeter reading => Convert.ToHexString(reading.StationSignature),
        EndSession end => Convert.ToHexString(end.StationSignature),
        _ => null,
    };
}
