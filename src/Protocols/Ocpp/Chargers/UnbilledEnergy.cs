using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>
/// Reports energy that belongs to no session. Each case becomes a session without authorization,
/// which the node lists for staff. The caller holds the gate of <see cref="TransactionFlow"/>.
/// </summary>
internal sealed class UnbilledEnergy(
    ChargerParts parts, TransactionStore store, TransactionFlow flow)
{
    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    /// <summary>Reports energy that flowed after a session was closed.</summary>
    public void ReportRest(OcppTransaction closed, TransactionEnd end)
    {
        LateReading billed = closed.End is { } assumed
            ? new LateReading(assumed.At, assumed.FlowedWh)
            : closed.Latest ?? new LateReading(closed.StartedAt, 0);
        long restWh = end.FlowedWh - billed.FlowedWh;
        if (restWh > 0)
        {
            Report(
                $"rest of {closed.Number}", closed.Connector, closed.Evse, billed.At,
                new TransactionEnd(end.At, restWh, end.IsFault),
                $"transaction {closed.Number} delivered {restWh} Wh after its session was closed");
        }

        TransactionEnd known = closed.End ?? new(billed.At, billed.FlowedWh, end.IsFault);
        store.Save(closed with { End = known with { IsAssumed = false, Key = end.Key } });
    }

    /// <summary>Ends a transaction at a connector that has no EVSE.</summary>
    public void ReportUnassigned(OcppTransaction transaction, TransactionEnd end)
    {
        if ((end.Doubt?.ClaimedWh ?? end.FlowedWh) is > 0 and var claimedWh)
        {
            ReportDoubt($"rest of {transaction.Number}", null, new EnergyDoubt(
                $"{claimedWh} Wh flowed at connector {transaction.Connector}, which has no EVSE",
                claimedWh));
        }

        flow.End(transaction, new TransactionEnd(end.At, 0, end.IsFault) { Key = end.Key });
    }

    /// <summary>Reports an OCPP 2.0.1 transaction whose EVSE cannot be determined.</summary>
    public void ReportWithoutEvse(PendingTransaction pending) => ReportDoubt(
        $"events of {pending.Session}", null, new EnergyDoubt(
            "a transaction delivered energy but never named its EVSE",
            (long)Math.Min(
                pending.Readings.Max(each => each.Register is { } value ? InWh(value) : 0)
                    - InWh(pending.FirstRegister()!.Value),
                DeviceLimits.MeterWhMax)));

    /// <summary>Reports a stop whose start never arrived, unless its meter shows nothing.</summary>
    public void ReportStop(StopReport stop, int? connector)
    {
        if (stop.Register is not { Wh: > 0 } register)
        {
            parts.Warn("ignored the stop of an unknown transaction, which shows no energy");
            return;
        }

        bool isEvseKnown = parts.Config.Evses is [_] || parts.EvseAt(connector ?? 0) is not null;
        string why = (isEvseKnown ? "" : "at an unknown connector, ")
            + $"{EnergyDoubt.StopWithoutStart} {RegisterTrail.Show(InWh(register))}";
        ReportDoubt(
            $"stop of {stop.Transaction} {stop.Key ?? why}", connector, new EnergyDoubt(why));
    }

    private decimal InWh(RegisterValue value) =>
        value.Wh * (value.IsKwh ? 1 : parts.Config.MeterFactor);

    /// <summary>A session needs an EVSE, so the first one stands in for an unknown one.</summary>
    private void ReportDoubt(string key, int? connector, EnergyDoubt doubt)
    {
        ChargerEvse evse = parts.EvseAt(connector ?? 0) ?? parts.Config.Evses[0];
        Report(
            key, evse.Connectors[0], $"{evse.Id}", Now,
            new TransactionEnd(Now, 0, IsFault: false) { Doubt = doubt }, doubt.Why);
    }

    private void Report(
        string key, int connector, string evse, DateTimeOffset from, TransactionEnd end, string why)
    {
        if (store.WithStartKey(key).Any())
        {
            return;
        }

        parts.Odd($"{why}. See 'tomada session list'.");
        OcppTransaction unbilled = new(
            store.NextNumber, string.Empty, connector, evse, string.Empty, null, key, from, Now)
        {
            Session = Guid.CreateVersion7(),
            IsLate = true,
            IsRefused = true,
        };
        flow.End(unbilled, end);
    }
}
