using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common.Work;
using Tomada.Primitives;

namespace Tomada.Node.Roaming.Cpo;

/// <summary>
/// After a restore, asks each eMSP for its vouchers that have a session but no CDR. A session that
/// this node lacks is held for review, because its last reading need not be its end.
/// </summary>
internal sealed class LostSessions(
    HandlerLedger ledger, TimeProvider wall, CpoStore store, SessionBook book, EmspCalls emsp,
    ReportIntake reports)
{
    private readonly HashSet<CompanyId> _answered = [];
    private readonly HashSet<Digest> _awaitingStop = [];

    /// <summary>It also asks the members that appear while the node catches up.</summary>
    public Worker CreateWorker(DataLoss loss) => new("lost sessions", async stop =>
    {
        if (!loss.IsWithin(CpoLimits.LostSessionsAskedFor, wall.GetUtcNow()))
        {
            return Due.Done;
        }

        LedgerState state = ledger.State();
        UnbilledCall call = new(loss.EndIn(state));
        foreach (CompanyId home in state.Members.Keys.Except([ledger.Self, .. _answered]))
        {
            if (await emsp.CallAsync(home, RoamingCalls.Unbilled, call, stop) is { } result)
            {
                CpoSession?[] held =
                    await Task.WhenAll(result.Sessions.Select(each => HoldAsync(home, each)));
                _awaitingStop.UnionWith(held.Where((_, at) => !result.Sessions[at].IsEnded)
                    .OfType<CpoSession>().Select(each => each.Id));
                _answered.Add(home);
            }
        }

        // Until then, a stop may belong to a later session that another eMSP has yet to list.
        bool hasAll = !state.Members.Keys.Except([ledger.Self, .. _answered]).Any();
        foreach (Digest id in hasAll ? _awaitingStop.ToArray() : [])
        {
            await MergeStopAsync(id);
        }

        return Due.In(CpoLimits.RetryMax);
    });

    /// <summary>Derives a UUID of version 7, so that a repeated response adds nothing.</summary>
    public static MessageId NameOf(Digest authorization)
    {
        byte[] bytes = Digest.Tagged("tomada/v1/lost-session", authorization.ToArray()).ToArray();
        bytes[6] = (byte)(0x70 | (bytes[6] & 0x0F));
        bytes[8] = (byte)(0x80 | (bytes[8] & 0x3F));
        return new MessageId(new Guid(bytes.AsSpan(0, 16), bigEndian: true));
    }

    private async Task MergeStopAsync(Digest id)
    {
        if (store.Find(id) is not { } lost || !LostStop.IsAwaitedBy(lost))
        {
            _awaitingStop.Remove(id);
            return;
        }

        TimeWindow since = new(lost.Start, new(lost.Start.UnixMs + VoucherLimits.SessionMsMax));
        if (LostStop.Find(lost, store.ListStarted(lost.Report.Evse, since)) is { } stop)
        {
            await book.ApplyAsync(id, x => LostStop.IsAwaitedBy(x) ? LostStop.Note(x, stop) : null);
            await book.ApplyAsync(stop.Id, _ => new CpoEvent.Superseded());
            _awaitingStop.Remove(id);
        }
    }

    private async Task<CpoSession?> HoldAsync(CompanyId home, ProgressCall last)
    {
        if (last.Authorization is not { } authorization || last.Evse.Company != ledger.Self)
        {
            return null;
        }

        if (last is { IsEnded: true, EnergyWh: 0 } || book.FindByGrant(authorization) is not null)
        {
            return null;
        }

        ReportRequest report = reports.Bounded(new(
            NameOf(authorization), last.Evse, last.StartedAt, [new(last.At, last.EnergyWh)],
            Reason: SessionEndReason.Unknown));
        Digest id = CpoSession.IdOf(report.Evse, report.Session.ToString());
        return await book.UpdateAsync(id, known =>
            known is null && reports.Create(id, report) is { } lost
                ? lost.Apply(new CpoEvent.ListedByEmsp(home))
                : null);
    }
}
