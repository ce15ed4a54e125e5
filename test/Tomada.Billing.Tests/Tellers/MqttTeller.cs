using System.Globalization;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>A charging station that follows the MQTT contract. Each report is complete.</summary>
internal sealed class MqttTeller(SimulatedNetwork network) : Teller(network)
{
    private readonly Dictionary<int, Digest?> _authorizations = [];

    public override int? FindOrigin(CpoSession session) =>
        int.Parse($"{session.Report.Session}"[^3..], CultureInfo.InvariantCulture);

    public override async Task ReportAsync(TrueSession session, int phases)
    {
        if (phases == 0 && Asks())
        {
            Assert.NotNull(
                await Network.Time.RunAsync(AuthorizeAsync(session, session.Number, null)));
        }

        bool isLast = phases == session.Visit.Phases.Length;
        await SendAsync(
            () => DeliverAsync(session, session.Number, phases), mayBeLost: !isLast);
        if (isLast && Episode.Has(Distortion.ChangesIds))
        {
            await SendAsync(() => DeliverAsync(session, session.Number + 1_000, phases));
        }
    }

    private async Task<Digest?> AuthorizeAsync(TrueSession session, int id, Timestamp? start)
    {
        EvseId evse = SimulatedNetwork.EvseOf(session.Visit.Evse);
        AuthorizeRequest request = new(SimulatedNetwork.CardOf(session.Visit.Driver), evse, start);
        CardVerdict verdict =
            await Network.Cpo.Cards.AuthorizeAsync("one", [evse], request, CancellationToken.None);
        return _authorizations[id] = verdict.Reply?.Authorization;
    }

    private async Task DeliverAsync(TrueSession session, int id, int phases)
    {
        Visit visit = session.Visit;
        Timestamp start = SimulatedNetwork.ToLedger(session.Start);
        Digest? authorization = _authorizations.TryGetValue(id, out Digest? known)
            ? known
            : await AuthorizeAsync(session, id, start);
        IEnumerable<EnergyReading> readings =
            from done in Enumerable.Range(1, phases)
            select new EnergyReading(
                start.Plus(TimeSpan.FromSeconds(visit.SecondsAfter(done))),
                visit.WhAfter(done),
                visit.Phases[done - 1].Use switch
                {
                    Use.Withheld => TimeUse.Unbilled,
                    Use.Declining => TimeUse.Parking,
                    _ => null,
                });
        SessionEndReason reason = session.Episode.Has(Distortion.PowerCut)
            ? SessionEndReason.Fault
            : SessionEndReason.Driver;
        Assert.NotNull(await Network.Cpo.Reports.ReportAsync(new ReportRequest(
            MessageId.Parse($"00000000-0000-7000-8000-{id:D12}"),
            SimulatedNetwork.EvseOf(visit.Evse),
            start,
            [.. readings],
            authorization,
            Reason: phases == visit.Phases.Length ? reason : null)));
    }
}
