using System.Text.Json;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Primitives;
using Tomada.Testing.Driver;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>
/// Reports what happens through one protocol. It queues its messages while the link is down, and
/// repeats, loses and reorders them. It ignores orders to stop, because the story is fixed.
/// </summary>
internal abstract class Teller(SimulatedNetwork network) : IAsyncDisposable
{
    private readonly List<Func<Task>> _queue = [];
    private readonly List<Func<Task>> _overtaken = [];
    private Dice _dice = new(0);

    public bool IsOnline { get; private set; } = true;

    /// <summary>How far its clock is ahead.</summary>
    public TimeSpan ClockError { get; set; }

    /// <summary>Returns the key of an EVSE's station.</summary>
    public Func<int, PublicKey> KeyOf { get; init; } = _ => new PublicKey(Digest.Of([9]));

    protected SimulatedNetwork Network => network;

    protected Episode Episode { get; private set; } = new(0, [], []);

    /// <summary>The time on its own clock.</summary>
    protected DateTimeOffset Now => network.Time.Now + ClockError;

    public static Teller Create(Protocol protocol, SimulatedNetwork network) => protocol switch
    {
        Protocol.Mqtt => new MqttTeller(network),
        Protocol.Ocpp16 => new Ocpp16Teller(network),
        Protocol.Ocpp201 => new Ocpp201Teller(network),
        Protocol.Ocpi211 => new OcpiTeller(network, OcpiVersion.V211),
        Protocol.Ocpi221 => new OcpiTeller(network, OcpiVersion.V221),
        _ => new OcpiTeller(network, OcpiVersion.V230),
    };

    /// <summary>Publishes the location with its tariff, and connects.</summary>
    public virtual async Task OpenAsync(Prices prices)
    {
        await PublishAsync(prices);
        Submit(new PutLocation(
            new(SimulatedNetwork.CpoId, "site"), "Posto", "BR-101", "Salvador", -12_970_000,
            -38_500_000, "America/Bahia"));
        for (int evse = 1; evse <= Story.Evses; evse++)
        {
            await OfferAsync(evse, true);
        }
    }

    public virtual Task PublishAsync(Prices prices)
    {
        JsonElement json = JsonSerializer.SerializeToElement(OcpiObjects.Tariff(prices, Now));
        Assert.True(OcpiTariffJson.TryRead(json, out OcpiTariff? tariff, out string? why), why);
        Submit(new PutOcpiTariff(new(SimulatedNetwork.CpoId, "day"), tariff));
        return Task.CompletedTask;
    }

    /// <summary>Publishes or withdraws an EVSE.</summary>
    public virtual Task OfferAsync(int evse, bool isOffered)
    {
        EvseId id = SimulatedNetwork.EvseOf(evse);
        if (!isOffered)
        {
            Submit(new WithdrawEvse(id));
            return Task.CompletedTask;
        }

        Submit(new PutEvse(
            id,
            new(id.Company, "site"),
            KeyOf(evse),
            [new Connector(1, ConnectorStandard.Iec62196T2Combo, PowerType.Dc, 50_000)],
            new(id.Company, "day")));
        Submit(new SetEvseAvailability(
            id, Availability.Available, network.Ledger.Now().Plus(TimeSpan.FromDays(28))));
        return Task.CompletedTask;
    }

    public virtual Task BeginAsync(Episode episode)
    {
        (Episode, _dice) = (episode, episode.DiceFor("messages"));
        ClockError =
            TimeSpan.FromSeconds(episode.Has(Distortion.ClockWrong) ? episode.ClockError : 0);
        return Task.CompletedTask;
    }

    /// <summary>Reports a session after some of its phases. Zero is the start.</summary>
    public abstract Task ReportAsync(TrueSession session, int phases);

    /// <summary>Returns the number of the true session whose messages made a stored one.</summary>
    public abstract int? FindOrigin(CpoSession session);

    public virtual Task LeaveAsync(TrueSession session) => Task.CompletedTask;

    /// <summary>Lets time pass in which nothing happens.</summary>
    public virtual Task WaitUntilAsync(DateTimeOffset time) => network.Time.PassUntilAsync(time);

    public virtual Task RestartCpoAsync() => network.CrashAsync(SimulatedNetwork.CpoId);

    public virtual Task RestartGatewayAsync() => Task.CompletedTask;

    /// <summary>Lists what waits for staff outside the list of sessions.</summary>
    public virtual IEnumerable<string> ListProblems() => [];

    /// <summary>Lets staff turn such problems into sessions that wait for review.</summary>
    public virtual Task SortProblemsAsync() => Task.CompletedTask;

    public virtual void Disconnect() => IsOnline = false;

    /// <summary>Restores the link, and sends the queue.</summary>
    public virtual async Task ReconnectAsync()
    {
        IsOnline = true;
        Func<Task>[] queued = Episode.Has(Distortion.Reorders)
            ? [.. _queue.OrderBy(_ => _dice.Seed())]
            : [.. _queue];
        _queue.Clear();
        foreach (Func<Task> deliver in queued)
        {
            // The next message races with the consequences of this one.
            await network.Time.AwaitAsync(deliver());
        }

        await network.Time.SettleAsync();
    }

    /// <summary>Queues what the previous episode kept, and may keep this one's instead.</summary>
    public void ExchangeOvertaken(bool keeps)
    {
        Func<Task>[] earlier = [.. _overtaken];
        _overtaken.Clear();
        _overtaken.AddRange(keeps ? _queue : []);
        _queue.RemoveAll(_ => keeps);
        _queue.AddRange(earlier);
    }

    public virtual ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>Whether the node is asked about a card before the start.</summary>
    protected bool Asks() => IsOnline && !Episode.Has(Distortion.CachedCard);

    protected async Task SendAsync(Func<Task> deliver, bool mayBeLost = false)
    {
        if (mayBeLost && Episode.Has(Distortion.LosesReadings) && _dice.OneIn(2))
        {
            return;
        }

        for (int n = Episode.Has(Distortion.Repeats) && _dice.OneIn(2) ? 2 : 1; n > 0; n--)
        {
            _queue.AddRange(IsOnline ? [] : [deliver]);
            await network.Time.RunAsync(IsOnline ? deliver() : Task.CompletedTask);
        }
    }

    private void Submit(Body body) => Assert.Equal(
        Outcome.Applied, network.Ledger.Submit(SimulatedNetwork.CpoId, body).Outcome);
}
