using Tomada.Api.Control;
using Tomada.Audit;
using Tomada.Demo.Scenario;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Demo.Live;

/// <summary>Runs the live page's buttons, one at a time, and keeps the last result.</summary>
internal sealed class LiveActions(
    DemoWorld world, LiveTasks tasks, ChargerScenes scenes, Visitor visitor, int usualFactor)
{
    public const string Skip = "skip";

    private const string Add = "add";

    private static readonly TimeSpan s_actionMax = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan s_skipped = TimeSpan.FromHours(2);

    /// <summary>A new node replays every block that the demo has decided so far.</summary>
    private static readonly TimeSpan s_addMax = TimeSpan.FromMinutes(10);

    private readonly Lock _gate = new();

    /// <summary>The name of the action that is running.</summary>
    public string? Busy { get; private set; }

    public ActionResult? Result { get; private set; }

    /// <summary>Finds an action by its name, such as "race" or "stop/br-aaa".</summary>
    public Func<CancellationToken, Task<ActionResult>>? Find(string name) => name.Split('/') switch
    {
        ["stop", var id] when FindCompany(id) is { } company => stop => StopAsync(company, stop),
        ["start", var id] when FindCompany(id) is { } company => stop => StartAsync(company, stop),
        ["race"] => stop => DecideAsync(scenes.RaceAsync, stop),
        ["break"] => stop => DecideAsync(scenes.BreakAsync, stop),
        ["close"] => stop => DecideAsync(ClosePeriodAsync, stop),
        ["tamper"] => TamperAsync,
        [Add] => stop => DecideAsync(AddCompanyAsync, stop),
        [Skip] => SkipAsync,
        _ => null,
    };

    /// <summary>Starts an action, unless another one or the demo's story is running.</summary>
    public bool TryStart(string name, Func<CancellationToken, Task<ActionResult>> action)
    {
        lock (_gate)
        {
            if (Busy is not null || !world.IsLasting)
            {
                return false;
            }

            Busy = name;
        }

        tasks.Start(stop => RunAsync(name, action, stop));
        return true;
    }

    private async Task RunAsync(
        string name, Func<CancellationToken, Task<ActionResult>> action, CancellationToken stop)
    {
        ActionResult result = ActionResult.Of("failed");
        try
        {
            string? failure = await LiveTasks.TryAsync(
                async limited => result = await action(limited),
                name == Add ? s_addMax : s_actionMax,
                stop);
            if (failure is not null)
            {
                world.Display.Notice($"The action '{name}' failed. {failure}");
            }
        }
        finally
        {
            lock (_gate)
            {
                (Result, Busy) = (result with { Action = name }, null);
            }
        }
    }

    private DemoCompany? FindCompany(string id) =>
        world.Companies.FirstOrDefault(each => each.Id.Value == id);

    /// <summary>Runs an action that needs decisions, once the clock is slow enough for it.
    /// </summary>
    private async Task<ActionResult> DecideAsync(
        Func<CancellationToken, Task<ActionResult>> action, CancellationToken stop)
    {
        await SlowDownAsync(stop);
        return world.Up.Count < world.Quorum ? ActionResult.Of("noQuorum") : await action(stop);
    }

    private Task<bool> SlowDownAsync(CancellationToken stop) => WaitAsync(
        () => world.Clock.Ledger.Factor <= usualFactor || world.Up.Count < world.Quorum, stop);

    private Task<bool> WaitAsync(Func<bool> condition, CancellationToken stop) => world.UntilAsync(
        "the ledger clock", () => Task.FromResult(condition()), isMet => isMet, stop);

    private async Task<ActionResult> StopAsync(DemoCompany company, CancellationToken stop)
    {
        // The page's security policy lets it read only from the founders.
        if (!world.Founders.Any(each => each.IsUp && each != company))
        {
            return ActionResult.Of("lastNode");
        }

        // Without a quorum, nobody could slow a fast clock down.
        await SlowDownAsync(stop);
        await company.KillNodeAsync();
        return await DecideAsync(limited => scenes.ReserveWithoutAsync(company, limited), stop);
    }

    private async Task<ActionResult> StartAsync(DemoCompany company, CancellationToken stop)
    {
        StatusAnswer[] statuses = await new DemoNetwork(world).RestartAsync(company, stop);
        if (statuses.DistinctBy(each => each.StateRoot).Count() > 1)
        {
            throw DemoWorld.Failure($"The states differ at block {statuses[0].Height}.");
        }

        return ActionResult.Of(
            "started", ("company", company.Name), ("height", statuses[0].Height));
    }

    private async Task<ActionResult> AddCompanyAsync(CancellationToken stop)
    {
        if (world.Companies.Count >= DemoOptions.CompaniesMax)
        {
            return ActionResult.Of("full");
        }

        // The ledger postpones a change of members that one more failure would turn into an outage.
        if (world.Up.Count < world.Companies.Count)
        {
            return ActionResult.Of("needsAll");
        }

        (DemoCompany company, long height) = await new DemoJoin(world).AddAsync(stop);
        return ActionResult.Of("added", ("company", company.Name), ("height", height)) with
        {
            Page = ["blocks", $"{height}"],
        };
    }

    private async Task<ActionResult> TamperAsync(CancellationToken stop)
    {
        (MirrorFolder mirror, AuditReport copied) =
            await DemoAudit.CopyLogAsync(world, world.Up[0], stop);
        if (copied.Findings is [var finding, ..])
        {
            throw DemoWorld.Failure($"The log could not be copied: {finding}.");
        }

        if (Tampering.Run(mirror) is not { } changed)
        {
            return ActionResult.Of("noCdr");
        }

        return changed.RejectedHeight == changed.Height
            ? ActionResult.Of("tampered") with { Forgery = ForgeryView.Of(changed) }
            : throw DemoWorld.Failure($"The audit did not reject block {changed.Height}.");
    }

    private async Task<ActionResult> SkipAsync(CancellationToken stop)
    {
        if (world.Up.Count < world.Quorum)
        {
            return ActionResult.Of("noQuorum");
        }

        Timestamp target = world.Clock.Ledger.Now.Plus(s_skipped);
        await WaitAsync(() => world.Clock.Ledger.Now >= target || IsStopDue(), stop);
        return ActionResult.Of(IsStopDue() ? "atStop" : "skipped");

        bool IsStopDue() => visitor.UntilStop <= TimeSpan.Zero;
    }

    private async Task<ActionResult> ClosePeriodAsync(CancellationToken stop)
    {
        DemoCompany closer = world.Up[0];
        MoneyOverviewAnswer money = await closer.Control.MoneyAsync(stop);

        // The earlier payments have arrived by now. The new ones stay open for the staff app.
        foreach (OpenPaymentAnswer open in money.Open)
        {
            if (world.Company(open.Payment.To) is { IsUp: true } payee)
            {
                await payee.SubmitAsync(
                    new ConfirmPayment(open.Period, open.Payment.Number, open.ReferenceHash), stop);
            }
        }

        await closer.SubmitAsync(new ClosePeriod(money.Period), stop);
        int payments =
            (await world.PeriodAsync(money.Period, PeriodState.Closed, stop)).Payments.Count();
        ActionResult result = ActionResult.Of(
            payments == 0 ? "closedEven" : "closed", ("period", money.Period), ("n", payments));
        return result with { Page = ["settlements", $"{money.Period}"] };
    }
}
