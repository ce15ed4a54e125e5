using System.Collections.Immutable;
using Tomada.DeviceApi;

namespace Tomada.Ocpp;

/// <summary>Counts the meter readings of a charging station's transactions.</summary>
internal sealed class ReadingHandler(
    ChargerParts parts, ChargerClock clock, TransactionStore store, TransactionTime time,
    TransactionFlow flow, TransactionFinder finder)
{
    private DateTimeOffset Now => parts.Wall.GetUtcNow();

    /// <summary>Handles a MeterValues of OCPP 1.6.</summary>
    public void Handle(ReadingsReport report)
    {
        // Connector 0 is the main meter of the whole charging station.
        if (report.Connector == 0 || report.Readings.IsEmpty)
        {
            return;
        }

        using Lock.Scope locked = flow.Gate.EnterScope();
        DateTimeOffset? said = report.Readings[^1].At;
        if (finder.Find(report, said) is not { } open)
        {
            finder.NoteForeign(report);
            if (report.Transaction is not (null or "0"))
            {
                parts.Warn($"cannot bill readings of connector {report.Connector}: their "
                    + "transaction is unknown. They are in the message log.");
            }

            return;
        }

        if (open.Connector != (report.Connector ?? open.Connector))
        {
            parts.Warn($"ignored readings of connector {report.Connector} for transaction "
                + $"{open.Number}, which is at connector {open.Connector}");
            return;
        }

        Read(open, report.Readings, said);
    }

    /// <summary>Counts readings, which the next sync stores. The caller holds the gate.</summary>
    /// <param name="open">The transaction.</param>
    /// <param name="readings">The readings of one message.</param>
    /// <param name="said">The timestamp of that message.</param>
    /// <param name="isLive">False if it is known to have waited in a queue.</param>
    /// <param name="change">Applies the rest of the message, at its time.</param>
    public void Read(
        OcppTransaction open, ImmutableArray<MeterSample> readings, DateTimeOffset? said,
        bool isLive = true, Func<OcppTransaction, DateTimeOffset, OcppTransaction>? change = null)
    {
        bool isNow = isLive && !readings.IsEmpty;
        if (!open.IsOpen)
        {
            // It still runs although its session is closed, so nobody pays for it.
            if (isNow && open.End is not { IsAssumed: false } && !clock.IsLate(clock.When(said)))
            {
                flow.Orders.SendStop(open);
            }

            AddSignedValues(open, readings);
            return;
        }

        // While a queue may be arriving, only a reading of this moment shows that it still runs.
        isNow &= !parts.Contact.MayBeReplaying(parts.Patience.QuietMax)
            || TransactionClock.IsSame(Now - (said + open.Clock?.Behind) ?? TimeSpan.Zero);
        (open, DateTimeOffset at) = Step(open, said, readings.LastOrDefault()?.Register, !isLive);
        open = store.SaveLater(Count(change?.Invoke(open, at) ?? open, readings, said, at));
        if (open is { IsLate: true, Clock.IsGuess: false } && isNow && !clock.IsLate(at))
        {
            flow.TakeUp(open);
        }
    }

    /// <summary>Advances a transaction to the time of a message.</summary>
    public (OcppTransaction After, DateTimeOffset At) Step(
        OcppTransaction before, DateTimeOffset? said, RegisterValue? register, bool isQueued) =>
        time.Step(before, said, flow.Energy.LeastTime(before, register), isQueued);

    /// <summary>Adds the readings of one message to a transaction.</summary>
    public OcppTransaction Count(
        OcppTransaction open, ImmutableArray<MeterSample> readings, DateTimeOffset? said,
        DateTimeOffset at, bool isFault = false)
    {
        foreach ((MeterSample sample, DateTimeOffset taken) in
            readings.Select(each => TransactionTime.Place(open, each, said, at)).ToArray())
        {
            // After a power cut, the final reading can be taken long after charging ended.
            open = flow.Read(open, sample, taken, isFault && at - taken <= MeterLimits.SameMoment);
        }

        return open with { HeardAt = Now };
    }

    /// <summary>Some stations send the signed final reading after the stop.</summary>
    private void AddSignedValues(OcppTransaction ended, ImmutableArray<MeterSample> readings)
    {
        ImmutableArray<SignedValue> values = [.. readings.SelectMany(each => each.SignedValues)];
        if (values.IsEmpty)
        {
            return;
        }

        if (ended is not ({ AwaitsSignedEnd: true } or { MayBeParked: true }))
        {
            parts.Warn($"signed values of transaction {ended.Number} arrived after its session "
                + "had ended. They are in the message log.");
            return;
        }

        values = SignedValueList.Add(ended.End!.SignedValues ?? [], values);
        flow.Follow(ended with
        {
            End = ended.End with { SignedValues = values },
            AwaitsSignedEnd = ended.AwaitsSignedEnd && SignedValueList.LacksEnd(values),
        });
    }
}
