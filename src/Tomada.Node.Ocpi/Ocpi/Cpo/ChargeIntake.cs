using System.Collections.Concurrent;
using System.Text;
using Microsoft.Data.Sqlite;
using Tomada.Charging;
using Tomada.DeviceApi;
using Tomada.Ledger;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Sites;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Cpo;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>
/// Hands a backend's stored sessions and CDRs to the node's billing. Every step can be repeated,
/// and an object counts as applied only after the last one.
/// </summary>
internal sealed class ChargeIntake(
    OcpiContext context, BackendEvses evses, Charges charges, PayerFinder payers, CpoService cpo,
    CardService cards)
{
    /// <summary>The problem of a session or CDR that cannot be billed yet.</summary>
    public const string WaitingProblem = "not-billed";

    /// <summary>The problem of a further CDR for a session whose CDR was not credited.</summary>
    public const string SecondCdrProblem = "second-cdr";

    /// <summary>The problem of a CDR whose total is not the ledger's price.</summary>
    public const string DifferenceProblem = "cdr-difference";

    // An authorization is valid for a whole location, so its sessions are matched one at a time.
    private readonly ConcurrentDictionary<LocationId, SemaphoreSlim> _gates = [];

    /// <summary>Applies an object, or lists it as a problem and leaves it for a retry.</summary>
    public async Task ApplyAsync(ReceivedObject stored, CancellationToken ct)
    {
        string? why;
        try
        {
            why = await (stored.Credits is { } credited
                ? ApplyCreditAsync(stored, credited, ct)
                : ApplyChargeAsync(stored, stored.ParseFields(), ct));
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            // One object must not hold up the others of a pull.
            context.Logger.WorkFailed($"Billing {stored.Name}", failure);
            why = "of an error in the node's log";
        }

        await context.Database.WriteAsync(db =>
        {
            if (why is null)
            {
                ReceivedObjects.MarkApplied(db, stored);
                OcpiProblems.Clear(db, stored.Connection, WaitingProblem, stored.Name);
                return;
            }

            context.Problems.Raise(db, new OcpiProblem(
                stored.Connection, WaitingProblem, stored.Name,
                $"The node cannot bill it, because {why}. It keeps retrying.")
            {
                Actions = ["write-off"],
                IsAboutMoney = true,
            });
        });
    }

    private async Task<string?> ApplyCreditAsync(
        ReceivedObject credit, string credited, CancellationToken ct)
    {
        // A CDR that arrives after its credit finds the credit by itself.
        Charge? charge = context.Database.Read(db =>
            ReceivedObjects.Find(db, credit.Party, true, credited)?.Charge is { } key
                ? Charges.Find(db, key)
                : null);
        return charge is null
            ? null
            : await RunAloneAsync(charge.Location, () => ApplyCdrsAsync(charge, null), ct);
    }

    private async Task<string?> ApplyChargeAsync(
        ReceivedObject stored, ChargeFields given, CancellationToken ct)
    {
        if (!given.HasStarted)
        {
            return null;
        }

        if (evses.Find(stored.Connection, stored.Party, given.Location, given.Evse) is not { } evse)
        {
            return $"the backend has not sent EVSE {given.Evse} of location {given.Location}, or "
                + "that EVSE cannot be published";
        }

        return await RunAloneAsync(evse.Location, () => MatchAsync(stored, given, evse, ct), ct);
    }

    private async Task<string?> MatchAsync(
        ReceivedObject stored, ChargeFields given, BackendEvse evse, CancellationToken ct)
    {
        string token = payers.IdOf(given.Token);
        Charge? known = (stored.Charge is { } key ? charges.Find(key) : null)
            ?? charges.Match(stored.Party, given, evse.Id, token);
        bool isVoid = given.IsCdr
            ? context.Database.Read(db => ReceivedObjects.IsCredited(db, stored))
            : given.Status == "INVALID";
        if (known is null && isVoid)
        {
            return null;
        }

        if (given.IsCdr && !isVoid && known is not null && known.Token != token
            && cards.Accepted.Find(token) is not null)
        {
            return "it names another card than its session";
        }

        Charge charge =
            Update(known ?? Charge.Create(stored.Party, given, evse, token), given, evse);
        string? whyNobody = null;
        if (charge.Payer is null && !IsSettled(charge))
        {
            (charge, whyNobody) = await payers.FindAsync(charge, ct);
        }

        if (known is null && whyNobody is not null
            && !context.Ledger.State().Evses.ContainsKey(evse.Id))
        {
            return $"EVSE {given.Evse} of location {given.Location} is not on the ledger";
        }

        bool hasCdr = await context.Database.WriteAsync(db =>
        {
            charges.Save(db, charge);
            ReceivedObjects.Link(db, stored, charge.Key);
            if (charge is { IsEnded: true, Session: { } session })
            {
                OcpiProblems.Clear(
                    db, stored.Connection, BackendStations.NotStoppedProblem, session);
            }

            return ReceivedObjects.CdrsOf(db, charge.Key).Count > 0;
        });
        if (hasCdr)
        {
            return given.IsCdr ? await ApplyCdrsAsync(charge, whyNobody) : null;
        }

        BackendStage stage = given switch
        {
            { Status: "INVALID" } => BackendStage.Void,
            { IsEnded: true } => BackendStage.Ended,
            _ => BackendStage.Running,
        };
        return WhyNot(await ReportAsync(charge, given, stage, whyNobody), stage);
    }

    private static Charge Update(Charge charge, ChargeFields given, BackendEvse evse) =>
        charge with
        {
            Session = charge.Session ?? given.Session,
            Connector = (given.Connector is { } id && evse.Id == charge.Evse
                ? evse.ConnectorNumber(id)
                : null) ?? charge.Connector,
            LastAt = given.IsCdr || !charge.IsEnded ? given.End : charge.LastAt,
            IsEnded = charge.IsEnded || given.IsEnded,
        };

    private static string? WhyNot(CpoSession? session, BackendStage stage) =>
        session is null && stage != BackendStage.Void ? "too many sessions are open" : null;

    /// <summary>Returns whether asking for a payer again is pointless.</summary>
    private bool IsSettled(Charge charge) =>
        cpo.Store.Find(CpoSession.IdOf(charge.Evse, charge.Key.ToString()))
            is { HasPayer: true } or { Decided: not null };

    /// <summary>Bills the first CDR of a session that was not credited, or else nothing.</summary>
    private async Task<string?> ApplyCdrsAsync(Charge charge, string? whyNobody)
    {
        List<(ReceivedObject Cdr, bool IsCredited)> all = context.Database.Read(db =>
            ReceivedObjects.CdrsOf(db, charge.Key)
                .ConvertAll(each => (each, ReceivedObjects.IsCredited(db, each))));
        ReceivedObject? billed = all.Find(each => !each.IsCredited).Cdr;
        ChargeFields given = (billed ?? all[0].Cdr).ParseFields();
        BackendStage stage = billed is null ? BackendStage.Void : BackendStage.Final;
        CpoSession? session = await ReportAsync(charge, given, stage, whyNobody);
        CdrComparison? comparison = billed is null ? null : Compare(given, session);
        if (all.Count > 1 || billed is null || comparison is { Differs: true })
        {
            await context.Database.WriteAsync(db =>
            {
                all.ForEach(each => ListProblems(db, each.Cdr, each.IsCredited, billed));
                if (comparison is { Differs: true })
                {
                    context.Problems.Raise(db, new OcpiProblem(
                        billed!.Connection, DifferenceProblem, billed.Name,
                        $"{comparison.Describe()} The ledger's price is billed. Check the tariff "
                        + "in the backend.")
                    {
                        Group = given.Tariff is { } tariff ? $"tariff {tariff}" : "no tariff ID",
                    });
                }
            });
        }

        return WhyNot(session, stage);
    }

    private void ListProblems(
        SqliteConnection db, ReceivedObject cdr, bool isCredited, ReceivedObject? billed)
    {
        if (isCredited)
        {
            OcpiProblems.Clear(db, cdr.Connection, DifferenceProblem, cdr.Name);
        }

        if (isCredited || cdr.Number == billed!.Number)
        {
            OcpiProblems.Clear(db, cdr.Connection, SecondCdrProblem, cdr.Name);
            return;
        }

        context.Problems.Raise(db, new OcpiProblem(
            cdr.Connection, SecondCdrProblem, cdr.Name,
            $"Its session already has {billed.Name}, so it is not billed. To replace that CDR, "
            + "credit it in the backend or correct it with 'tomada session bill'.")
        {
            IsAboutMoney = true,
        });
    }

    private CdrComparison? Compare(ChargeFields cdr, CpoSession? session)
    {
        LedgerState state = context.Ledger.State();
        return session is { HasPayer: true, Offer: { } offer }
            && cpo.Store.FindTariff(offer.Tariff) is { } tariff
                ? CdrComparison.Of(
                    cdr.Total!, tariff, session.TimeZone,
                    ChargePeriods.Of(cdr, time => ChargePeriods.ToLedger(state, time)))
                : null;
    }

    private Task<CpoSession?> ReportAsync(
        Charge charge, ChargeFields given, BackendStage stage, string? whyNobody)
    {
        LedgerState state = context.Ledger.State();
        ReportedPeriods periods =
            ChargePeriods.Of(given, time => ChargePeriods.ToLedger(state, time));
        long totalWh = 0;
        EnergyReading[] readings =
        [
            .. periods.Periods.Zip(
                periods.Periods.Skip(1).Select(each => each.From).Append(periods.End),
                (each, until) => new EnergyReading(until, totalWh += each.EnergyWh)),
        ];
        long claimedWh = ChargePeriods.EnergyWhOf(given);
        ReportRequest report = new(
            charge.Key, charge.Evse, periods.Window.From, [.. readings],
            charge.LegKey is null && Digest.TryParse(charge.Payer, out Digest id) ? id : null,
            Connector: charge.Connector,
            Reason: stage == BackendStage.Running ? null : SessionEndReason.Driver,
            Doubt: claimedWh > periods.EnergyWh
                ? new EnergyDoubt($"the backend reports {claimedWh} Wh", claimedWh)
                : null,
            SignedValues: given.Signed);
        Grant? fallback = charge.LegKey is null
            ? null
            : cpo.Cards.CreateOffline(charge.Token, charge.Evse, report.StartedAt);
        Digest? cdr = stage == BackendStage.Final
            ? Digest.Of(Encoding.UTF8.GetBytes(given.Id.ToUpperInvariant()))
            : null;
        return cpo.BackendReports.ReportAsync(
            new BackendReport(report, stage, cdr),
            new BackendPayer(charge.LegKey, fallback, whyNobody));
    }

    private async Task<string?> RunAloneAsync(
        LocationId location, Func<Task<string?>> work, CancellationToken ct)
    {
        SemaphoreSlim gate = _gates.GetOrAdd(location, _ => new SemaphoreSlim(1));
        await gate.WaitAsync(ct);
        try
        {
            return await work();
        }
        finally
        {
            gate.Release();
        }
    }
}
