using System.CommandLine;
using System.CommandLine.Help;
using System.Globalization;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Demo.Cars;

/// <summary>Defines the commands of the car shell, for people and for scripts.</summary>
public sealed class CarGrammar
{
    private const string About =
        "Car shell commands. Type 'COMMAND --help' for details. # starts a comment.";

    private readonly Command _root = new("car", About)
    {
        new HelpOption { Action = new HelpAction { MaxWidth = TextLayout.Width } },
    };

    private readonly Func<CarShell> _shell;
    private readonly Func<string, string?, Task<string?>> _ask;

    /// <param name="shell">What carries them out.</param>
    /// <param name="ask">Prompts for a missing value, given a question and a default. It returns
    /// the default if there is no one to ask.</param>
    public CarGrammar(Func<CarShell> shell, Func<string, string?, Task<string?>> ask)
    {
        _shell = shell;
        _ask = ask;
        _root.Add(Plan());
        _root.Add(Plans());
        _root.Add(Reserve());
        _root.Add(Cancel());
        _root.Add(Extend());
        _root.Add(Simple("costs", "Show what it costs to cancel or extend each stop.",
            (_, stop) => Shell.Changes.ShowCostsAsync(stop)));
        _root.Add(Snooze());
        _root.Add(Simple("take", "Reserve the alternative to a rejected or failed stop.",
            (_, stop) => Shell.TakeAsync(stop)));
        _root.Add(Drive());
        _root.Add(Charge());
        new SessionCommands(shell).Make(With).ToList().ForEach(_root.Add);
        _root.Add(Simple("history", "List this car's trips, newest first.",
            (_, stop) => Shell.HistoryAsync(true, stop)));
        _root.Add(Receipt());
        _root.Add(ReceiptGrammar.Make(With, () => new(Shell.Car, Shell.Output)));
        _root.Add(Simple("status", "Show the connection, clock, battery and trip.",
            (_, _) => Task.FromResult(Shell.Status())));
        _root.Add(Soc());
        _root.Add(Expect());
        _root.Add(Wait());
        _root.Add(Simple("help", "List the commands.", (_, _) => Task.FromResult(Help())));
        _root.Add(Simple("quit", "Exit. A reserved trip stays reserved.",
            (_, _) => Task.FromResult(Quit())));
    }

    /// <summary>The result of the last command.</summary>
    public CarResult Result { get; private set; } = CarResult.Done;

    public bool IsQuit { get; private set; }

    /// <summary>Lists the commands for <c>tomada car --help</c>.</summary>
    public static string Summary
    {
        get
        {
            CarGrammar grammar = new(
                () => throw new InvalidOperationException(),
                (_, _) => Task.FromResult<string?>(null));
            return string.Join('\n', grammar._root.Subcommands.Select(each =>
                $"  {each.Name,-9} {each.Description}"));
        }
    }

    private CarShell Shell => _shell();

    /// <summary>Parses and carries out a command.</summary>
    /// <param name="words">Its words; none is nothing to do.</param>
    /// <param name="stop">Stops it.</param>
    public async Task<CarResult> RunAsync(IReadOnlyList<string> words, CancellationToken stop)
    {
        ParseResult parsed = _root.Parse(words);
        if (parsed.Errors.Count > 0 && parsed.Action is not HelpAction)
        {
            string known = string.Join(", ", _root.Subcommands.Select(each => each.Name));
            return CarResult.Misused(parsed.CommandResult.Command == _root
                ? $"Unknown command '{words[0]}'. Use one of: {known}."
                : $"{parsed.Errors[0].Message} See '{parsed.CommandResult.Command.Name} --help'.");
        }

        Result = CarResult.Done;
        using StringWriter help = new(CultureInfo.InvariantCulture);
        try
        {
            await parsed.InvokeAsync(
                new InvocationConfiguration
                {
                    EnableDefaultExceptionHandler = false,
                    Output = help,
                    ProcessTerminationTimeout = null,
                },
                stop);
        }
        catch (CarRefusedException refused)
        {
            Result = refused.Result;
        }
        catch (Exception failed) when (failed is IOException or FormatException
            or UnauthorizedAccessException)
        {
            Result = CarResult.Fail(failed.Message);
        }

        if (help.ToString() is { Length: > 0 } text)
        {
            Shell.Output.Help(text);
        }

        return Result;
    }

    private Command Simple(
        string name, string what, Func<ParseResult, CancellationToken, Task<CarResult>> act) =>
        With(new Command(name, what), act);

    private Command With(
        Command command, Func<ParseResult, CancellationToken, Task<CarResult>> act)
    {
        command.SetAction(async (parsed, stop) =>
        {
            Result = await act(parsed, stop);
            return ExitCodes.Passed;
        });
        return command;
    }

    private Command Plan()
    {
        Argument<string?> from = Word("from", "The start: a place on the company's road map.");
        Argument<string?> to = Word("to", "The destination.");
        PlanOptions options = new();
        Command command = new("plan", "Plan a trip with its charging stops.")
        {
            from, to,
        };
        options.AddTo(command);
        return With(command, async (parsed, stop) => await Shell.PlanAsync(
            options.Read(
                parsed,
                await NeedAsync("From where?", parsed.GetValue(from), Shell.Car.Place),
                await NeedAsync("To where?", parsed.GetValue(to), null),
                Shell.Car.SocPermille,
                Shell.Config.Vehicle,
                Shell.Currency,
                via => via),
            stop));
    }

    private Command Plans()
    {
        Argument<int?> number = new("number")
        {
            Description = "Show the stops of this plan. Default: compare all plans.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        return With(new Command("plans", "Compare the plans, or show the stops of one.") { number },
            (parsed, _) => Task.FromResult(Shell.ShowPlans(parsed.GetValue(number))));
    }

    private Command Reserve()
    {
        Argument<string?> which = Word(
            "plan", "The number of a plan (default: 1, the best), or 'again' to repeat a request "
            + "that was not answered.");
        ReserveOptions options = new();
        Command command = new("reserve", "Reserve all stops of a plan, or none.")
        {
            which, options.Legs,
        };
        options.AddTo(command);
        return With(command, async (parsed, stop) =>
        {
            ReservePreferences prefs = options.Read(parsed, each => Shell.PlanOf(each));
            if (prefs.IsInstead
                && !await Shell.Changes.AgreesToReplaceAsync(prefs.Stop, _ask, stop))
            {
                return CarResult.Fail("Nothing was replaced.");
            }

            if (parsed.GetValue(options.Legs) is { Length: > 0 } wanted)
            {
                return await Shell.ReserveAsync([.. wanted], prefs, stop);
            }

            string? given = parsed.GetValue(which);
            if (given == "again")
            {
                return await Shell.ReserveAgainAsync(stop);
            }

            given ??= Shell.Plans.Length > 1 ? await _ask("Which plan?", "1") : null;
            return int.TryParse(given ?? "1", CultureInfo.InvariantCulture, out int number)
                ? await Shell.ReserveAsync(number, prefs, stop)
                : CarResult.Misused($"'{given}' is not a plan. Use a plan number or 'again'.");
        });
    }

    private Command Cancel()
    {
        Option<int?> leg = new("--leg")
        {
            Description = "Cancel only the stop with this number. Default: all remaining stops.",
        };
        return With(
            new Command("cancel", "Cancel the trip. A late cancellation shows its fee first.")
            {
                leg,
            },
            (parsed, stop) => Shell.Changes.CancelAsync(parsed.GetValue(leg), _ask, stop));
    }

    /// <summary>Creates the option <c>--kwh</c>, whose value is in Wh.</summary>
    private static Option<long?> Energy(string description) => new("--kwh")
    {
        Description = description,
        CustomParser = result => (long)(OptionValue.Parse(result, CarText.Kwh) * 1_000),
    };

    private Command Extend()
    {
        Argument<int> minutes = new("minutes") { Description = "Extra time in minutes." };
        Option<int?> leg = new("--leg") { Description = "The stop. Default: the next one." };
        Option<long?> energy =
            Energy("Total energy in kWh. Default: in proportion to the longer time.");
        return With(
            new Command("extend", "Stay longer at a stop, if the extra time is free.")
            {
                minutes, leg, energy,
            },
            (parsed, stop) => Shell.Changes.ExtendAsync(
                TimeSpan.FromMinutes(parsed.GetRequiredValue(minutes)),
                parsed.GetValue(leg),
                parsed.GetValue(energy),
                _ask,
                stop));
    }

    private Command Snooze()
    {
        Argument<int> minutes = new("minutes") { Description = "Ledger minutes; 0 resumes." };
        return With(
            new Command("snooze", "Pause a trip on the waiting list. It keeps its place.")
            {
                minutes,
            },
            (parsed, stop) => Shell.Changes.SnoozeAsync(parsed.GetRequiredValue(minutes), stop));
    }

    private Command Drive()
    {
        Argument<string?> how = Word("next", "Add 'next' to drive only to the next stop.");
        how.AcceptOnlyFromAmong("next");
        Option<bool> skip = new("--skip-charge")
        {
            Description = "Do not charge at the current stop.",
        };
        Command command = new(
            "drive", "Drive the reserved trip in ledger time, and charge at each stop.")
        {
            how, skip,
        };
        return With(command, (parsed, stop) => Shell.Moves.DriveAsync(
            parsed.GetValue(how) is not null, parsed.GetValue(skip), stop));
    }

    private Command Soc()
    {
        Argument<int> charge = new("charge")
        {
            Description = "In percent, such as 80 or 80%.",
            CustomParser = result => OptionValue.Parse(result, CarText.Permille),
        };
        return With(
            new Command("soc", "Set the battery level, for example after charging at home.")
            {
                charge,
            },
            (parsed, _) => Task.FromResult(Shell.ShowCharge(parsed.GetRequiredValue(charge))));
    }

    private Command Charge()
    {
        Argument<EvseId?> evse = new("evse")
        {
            Description = "Charge at this EVSE of any company without a reservation, such as "
                + "br-bbb/porto-1. Default: the next reserved stop.",
            Arity = ArgumentArity.ZeroOrOne,
            CustomParser = result => OptionValue.Parse<EvseId?>(result, text => EvseId.Parse(text)),
        };
        Option<long?> energy =
            Energy("Energy in kWh, without a reservation. Default: a full battery.");
        Option<int?> plug = new("--plug")
        {
            Description = "Connector number, without a reservation. Default: any.",
        };
        Option<bool> untilFull = ReserveOptions.UntilFull();
        Command command = new(
            "charge", "Charge at the reserved stop, or at any EVSE right now.")
        {
            evse, energy, plug, untilFull,
        };
        return With(command, (parsed, stop) => parsed.GetValue(evse) is { } at
            ? Shell.Moves.ChargeNowAsync(
                at, parsed.GetValue(energy), parsed.GetValue(plug),
                parsed.GetValue(untilFull), stop)
            : Shell.Moves.ChargeAsync(stop, parsed.GetValue(untilFull)));
    }

    private Command Receipt()
    {
        Argument<TripId?> trip = new("trip")
        {
            Description = "The trip id. Default: the last reserved trip.",
            Arity = ArgumentArity.ZeroOrOne,
            CustomParser = result => OptionValue.Parse<TripId?>(
                result, text => new TripId(Digest.Parse(text))),
        };
        return With(new Command("receipt", "Fetch and save the receipt of a trip.") { trip },
            (parsed, stop) => Shell.ReceiptAsync(parsed.GetValue(trip), stop));
    }

    /// <summary><see cref="CarRun"/> handles the form <c>expect CODE COMMAND</c>.</summary>
    private Command Expect()
    {
        (Argument<string> fact, Argument<string> comparison, Argument<string> value) = Fact();
        return With(
            new Command(
                "expect", "Check a fact (expect FACT = VALUE) or a result (expect CODE COMMAND).")
            {
                fact, comparison, value,
            },
            (parsed, _) => Task.FromResult(
                new CarFacts(Shell).WhyNot(
                    parsed.GetRequiredValue(fact),
                    parsed.GetRequiredValue(comparison),
                    parsed.GetRequiredValue(value)) is { } why
                    ? CarResult.Fail(why)
                    : CarResult.Done));
    }

    private Command Wait()
    {
        (Argument<string> fact, Argument<string> comparison, Argument<string> value) = Fact();
        Option<int> within = new("--within")
        {
            Description = "Timeout in seconds of real time.",
            DefaultValueFactory = _ => 60,
        };
        return With(
            new Command("wait", "Wait until a fact has a value (wait FACT = VALUE).")
            {
                fact, comparison, value, within,
            },
            (parsed, stop) => CarWaiting.UntilAsync(
                Shell,
                (parsed.GetRequiredValue(fact), parsed.GetRequiredValue(comparison),
                    parsed.GetRequiredValue(value)),
                TimeSpan.FromSeconds(parsed.GetRequiredValue(within)),
                stop));
    }

    private CarResult Help()
    {
        using StringWriter text = new(CultureInfo.InvariantCulture);
        _root.Parse(["--help"]).Invoke(new InvocationConfiguration { Output = text });
        Shell.Output.Help(text.ToString());
        return CarResult.Done;
    }

    private CarResult Quit()
    {
        IsQuit = true;
        return CarResult.Done;
    }

    private async Task<string> NeedAsync(string question, string? given, string? known) =>
        given ?? await _ask(question, known) ?? throw new CarRefusedException(
            CarResult.Misused($"{question} Give both places: plan FROM TO."));

    private static Argument<string?> Word(string name, string what) => new(name)
    {
        Description = what,
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static (Argument<string>, Argument<string>, Argument<string>) Fact() => (
        new("fact") { Description = CarFacts.Summary },
        new("comparison") { Description = CarFacts.Operators },
        new("value") { Description = "The value to compare with." });
}
