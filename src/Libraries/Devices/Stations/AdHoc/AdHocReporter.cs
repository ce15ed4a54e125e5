using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Primitives;

namespace Tomada.Devices;

/// <summary>
/// Sends the journal's sessions to the node until it has stored them. A changed session goes at
/// once. Failed ones are retried in rotation, so that none of them blocks another.
/// </summary>
internal sealed class AdHocReporter(AdHocJournal journal, NodeRequests node, Action<string> warn)
{
    private string? _warned;

    public async Task RunAsync(CancellationToken ct)
    {
        TimeSpan pause = ClientLimits.ReconnectMin;
        Task? retry = null;
        MessageId retried = default;
        while (true)
        {
            await node.WaitForConnectionAsync(ct).ConfigureAwait(false);
            Task changed = journal.Changed;
            if (journal.TakeChanged() is { } record)
            {
                await DeliverAsync(record, ct).ConfigureAwait(false);
                continue;
            }

            if (journal.NextUnreported(retried) is not { } failed)
            {
                (pause, retry) = (ClientLimits.ReconnectMin, null);
                await changed.WaitAsync(ct).ConfigureAwait(false);
                continue;
            }

            retry ??= Task.Delay(pause, node.Clock.Wall, ct);
            if (await Task.WhenAny(retry, changed).ConfigureAwait(false) == changed)
            {
                continue;
            }

            ct.ThrowIfCancellationRequested();
            retried = failed.Id;
            bool isDone = await DeliverAsync(failed, ct).ConfigureAwait(false);
            retry = isDone ? Task.CompletedTask : null;
            pause = isDone ? ClientLimits.ReconnectMin : Longer(pause);
        }
    }

    private static TimeSpan Longer(TimeSpan pause) =>
        new Backoff(ClientLimits.ReconnectMin, ClientLimits.ReconnectMax).Next(pause);

    private async Task<bool> DeliverAsync(AdHocRecord record, CancellationToken ct)
    {
        if (record.State.Card is { } card)
        {
            // The result changes the record, which is then reported with its payer.
            return await AuthorizeAsync(record, card, ct).ConfigureAwait(false);
        }

        ReportRequest report = journal.StaysConnected && !record.IsEnded
            ? record.Report with { WillRepeat = true }
            : record.Report;
        Reply? reply = await node.ReportAsync(report, ct).ConfigureAwait(false);
        if (reply is not { Ok: true })
        {
            Warn(record, reply?.Why ?? "the node did not respond");
            return false;
        }

        _warned = null;
        if (reply.TryRead(out ReportReply? stored, out _) && stored.Stop is { } why)
        {
            journal.Stop(record.Id, why);
        }

        journal.MarkReported(record);
        return true;
    }

    /// <summary>Asks about a card that the charging station accepted by itself.</summary>
    private async Task<bool> AuthorizeAsync(AdHocRecord record, string card, CancellationToken ct)
    {
        Timestamp start = record.Report.StartedAt;
        CardDecision decision = await node.AuthorizeAsync(
            new(card, record.Report.Evse, start, AdHoc: true), ct).ConfigureAwait(false);
        if (!decision.IsFinal && node.Clock.Now.Since(start) < ClientLimits.CardKeptMax)
        {
            return false;
        }

        Digest? authorization = decision.Accepted?.Authorization;
        string? stop = authorization is null && record.Report.Free != true
            ? decision.Why ?? "the card has a reservation; present it again"
            : null;
        journal.Update(record.Id, now => new AdHocRecord(
            now.State with { Card = null, Stop = now.State.Stop ?? stop },
            now.Report with
            {
                Authorization = authorization,
                Free = authorization is null ? now.Report.Free : null,
            }));
        return true;
    }

    private void Warn(AdHocRecord record, string why)
    {
        if (why != _warned)
        {
            _warned = why;
            warn($"Cannot report ad hoc session {record.Id}: {why}. The station keeps retrying.");
        }
    }
}
