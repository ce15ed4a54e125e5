using System.Collections.Immutable;

namespace Tomada.Ocpp;

/// <summary>Passes a transaction's readings to its meter, and logs what that sets aside.</summary>
internal sealed class TransactionEnergy(ChargerParts parts)
{
    public OcppTransaction Start(OcppTransaction started, StartReport start) => started with
    {
        Meter = TransactionMeter.Start(
            SettingsOf(started), started.StartedAt, start.At, start.Register),
    };

    public OcppTransaction Rebooted(OcppTransaction open) =>
        open with { Meter = MeterOf(open).Rebooted(parts.Wall.GetUtcNow()) };

    /// <summary>Counts a reading.</summary>
    /// <returns>The transaction, and the reading with its power if the station needs it.</returns>
    public (OcppTransaction After, MeterSample? Accepted) Read(
        OcppTransaction before, MeterSample sample, DateTimeOffset at)
    {
        before = sample.Register is null ? before : before with { HasOutletReading = true };
        sample = WithBody(before, sample, at);
        MeterStep step = MeterOf(before).Add(sample, at - ShiftOf(before));
        Log(before, step.Notes);

        // Unchanged energy means parking, so it is not passed on while power flows.
        bool isNeeded = step.Meter.CertainWh > (before.Latest?.FlowedWh ?? 0) || step.PowerW == 0;
        return (
            before with { Meter = step.Meter, Energy = null },
            isNeeded ? sample with { PowerW = step.PowerW } : null);
    }

    /// <inheritdoc cref="ClockInput.EnergyTime"/>
    public TimeSpan LeastTime(OcppTransaction transaction, RegisterValue? register) =>
        register is { } value ? MeterOf(transaction).LeastTime(value) : TimeSpan.Zero;

    /// <summary>Returns the end of a transaction whose readings have all been counted.</summary>
    /// <param name="transaction">The transaction.</param>
    /// <param name="stop">Null if the charging station reported none.</param>
    /// <param name="at">The end by the gateway's clock.</param>
    public TransactionEnd Finish(OcppTransaction transaction, StopReport? stop, DateTimeOffset at)
    {
        // No energy flows after a halt, so the time since then needs no reading.
        TimeSpan shift = ShiftOf(transaction);
        DateTimeOffset? said = transaction.Clock is { HasJumped: true } ? null : stop?.At;
        MeterResult result = transaction is { IsHalted: true, Latest: { } last }
            && stop?.Register is null
            ? MeterOf(transaction).Finish(last.At - shift, null, null)
            : MeterOf(transaction).Finish(
                at - shift, said, stop?.Register, stop?.IsPowerCut == true);
        Log(transaction, result.Notes);
        return new TransactionEnd(at, result.EnergyWh, stop?.IsFault ?? !transaction.IsHalted)
        {
            Doubt = result.Doubt,
            SignedValues = result.SignedValues.IsEmpty ? null : result.SignedValues,
        };
    }

    /// <summary>Returns the register at a transaction's newest reading, if it had any.</summary>
    public static RegisterValue? LastRegister(OcppTransaction transaction) =>
        (transaction.Meter is { Recent: [.., var last] }
            ? last.Wh
            : transaction.Meter?.Origin?.Last.Wh) is { } wh
            ? new RegisterValue(wh, IsKwh: true)
            : null;

    /// <summary>Returns how far a transaction has been moved since its meter started.</summary>
    private static TimeSpan ShiftOf(OcppTransaction transaction) =>
        transaction.StartedAt - (transaction.Meter?.StartedAt ?? transaction.StartedAt);

    /// <summary>The body's register counts if it can only be the one that meterStart came from.
    /// </summary>
    private MeterSample WithBody(OcppTransaction open, MeterSample sample, DateTimeOffset at)
    {
        if (sample.Body is not { } body || open.HasOutletReading || parts.Config.Evses.Length > 1)
        {
            return sample;
        }

        TimeSpan least = LeastTime(open, body);
        bool isContinued = open.Meter?.Origin is not null
            && least >= TimeSpan.Zero && least <= at - open.StartedAt + OcppLimits.ClockSlack;
        return isContinued ? sample with { Register = body, Unusable = null } : sample;
    }

    private TransactionMeter MeterOf(OcppTransaction transaction)
    {
        TransactionMeter meter = transaction.Meter ?? TransactionMeter.Resume(
            SettingsOf(transaction), transaction.StartedAt, parts.Wall.GetUtcNow(),
            transaction.Energy ?? new EnergyCount());

        // A station learns the speed of the ledger clock only when it first reaches its node.
        return parts.Clock.Factor > meter.Settings.ClockFactor
            ? meter with { Settings = meter.Settings with { ClockFactor = parts.Clock.Factor } }
            : meter;
    }

    private MeterSettings SettingsOf(OcppTransaction transaction) => new(
        transaction.Connector,
        parts.EvseAt(transaction.Connector)?.PowerMaxW
            ?? parts.Config.Evses.Max(each => each.PowerMaxW),
        parts.Clock.Factor,
        transaction.MeterFactor ?? parts.Config.MeterFactor);

    private void Log(OcppTransaction transaction, ImmutableArray<string> notes)
    {
        foreach (string note in notes)
        {
            parts.Odd($"transaction {transaction.Number}: {note}");
        }
    }
}
