using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Faults.Workloads;

/// <summary>The staff of all companies. They review sessions and settle periods.</summary>
internal sealed class Staff(IReadOnlyList<WorkloadSite> sites, Journal journal)
{
    /// <summary>The oldest period that may be open or unpaid.</summary>
    private volatile int _period = 1;
    private volatile bool _isPaused;

    /// <summary>The number of periods that are closed and paid.</summary>
    public int Settled => _period - 1;

    /// <summary>Whether <see cref="SettleAsync"/> leaves the payments open.</summary>
    public bool IsPaused
    {
        get => _isPaused;
        set => _isPaused = value;
    }

    /// <summary>Submits a transaction again and again until one is in a block.</summary>
    public Task<SubmitAnswer> SubmitUntilDecidedAsync(
        WorkloadSite site, Body body, CancellationToken stop) =>
        site.RetryAsync((control, late) => SubmitAsync(site.Id, control, body, late), stop);

    /// <summary>
    /// Pays the closed periods, and closes the next. Its payments stay open until the next call, so
    /// that the offices can order them.
    /// </summary>
    public async Task SettleAsync(WorkloadSite site, CancellationToken stop)
    {
        if (!IsPaused && await TryPayAsync(site, stop))
        {
            await TryCloseAsync(site, stop);
        }
    }

    /// <summary>Closes the open period. Returns false if it must be repeated.</summary>
    public async Task<bool> TryCloseAsync(WorkloadSite closer, CancellationToken stop)
    {
        try
        {
            int open = _period;
            while ((await ReadAsync(closer, open, stop)).State != PeriodState.Open)
            {
                open++;
            }

            await SubmitAsync(closer.Id, new ClosePeriod(open), stop);
            return (await ReadAsync(closer, open, stop)).State != PeriodState.Open;
        }
        catch (Exception failure) when (WorkloadSite.IsOutage(failure, stop))
        {
            return false;
        }
    }

    /// <summary>Pays all closed periods. Returns false if it must go on later.</summary>
    public async Task<bool> TryPayAsync(WorkloadSite reader, CancellationToken stop)
    {
        try
        {
            while (await ReadAsync(reader, _period, stop) is { State: not PeriodState.Open } period)
            {
                await Task.WhenAll(
                    period.Payments.Where(each => each.IsOpen).Select(x => PayAsync(x, stop)));
                if ((await ReadAsync(reader, _period, stop)).State != PeriodState.Final)
                {
                    return false;
                }

                _period++;
            }

            return true;
        }
        catch (Exception failure) when (WorkloadSite.IsOutage(failure, stop))
        {
            return false;
        }
    }

    /// <summary>Bills the sessions that a node held because its own clock was behind.</summary>
    public static Task<int> BillFutureSessionsAsync(WorkloadSite site, CancellationToken stop) =>
        site.RetryAsync(
            async (control, late) =>
            {
                CpoSessionPageAnswer held =
                    await control.CpoSessionsAsync([("state", "held")], late);
                CpoSessionAnswer[] future = [.. held.Items.Where(each =>
                    each.Hold?.Causes is [{ Code: "end-in-future" }])];
                foreach (CpoSessionAnswer session in future)
                {
                    await control.BillSessionAsync(session.Id, new BillSessionRequest(), late);
                }

                return future.Length;
            },
            stop);

    private static Task<Period> ReadAsync(WorkloadSite site, int period, CancellationToken stop) =>
        site.CallAsync((control, late) => control.PeriodAsync(period, late), stop);

    private async Task PayAsync(Payment payment, CancellationToken stop)
    {
        Digest reference = Digest.Of(BitConverter.GetBytes((_period * 1_000) + payment.Number));
        if (payment.ReferenceHash is null)
        {
            await SubmitAsync(
                payment.From, new ReportPayment(_period, payment.Number, reference), stop);
        }

        await SubmitAsync(payment.To, new ConfirmPayment(_period, payment.Number, reference), stop);
    }

    private Task<SubmitAnswer> SubmitAsync(CompanyId company, Body body, CancellationToken stop) =>
        sites.Single(each => each.Id == company)
            .CallAsync((control, late) => SubmitAsync(company, control, body, late), stop);

    /// <exception cref="UserException">The transaction is in no block.</exception>
    private async Task<SubmitAnswer> SubmitAsync(
        CompanyId company, ControlClient control, Body body, CancellationToken stop)
    {
        DateTimeOffset from = Journal.Now;
        SubmitAnswer answer;
        try
        {
            answer = await control.SubmitAsync(body, stop);
        }
        catch (Exception failure) when (WorkloadSite.IsOutage(failure, CancellationToken.None))
        {
            journal.Add(
                new Submission(company, body.Kind, null, null), from, Response.None,
                failure.Message);
            throw;
        }

        LogPlace? place = answer.Outcome is null
            ? null
            : new LogPlace(answer.Height, answer.Index, answer.IsApplied());
        Response response = place switch
        {
            null => Response.None,
            { IsApplied: true } => Response.Accepted,
            _ => Response.Declined,
        };
        journal.Add(
            new Submission(company, body.Kind, answer.Id, place), from, response,
            answer.IsApplied() ? null : answer.Explanation);
        return place is null ? throw UserException.Failed(answer.Explanation) : answer;
    }
}
