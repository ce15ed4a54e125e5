using System.CommandLine;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Primitives;

namespace Tomada.Cli.Publish;

/// <summary>The commands that offer, withdraw and free an EVSE.</summary>
internal static class EvseCommands
{
    private const string OfferDefault = "20d";

    /// <summary>The block's time can be a little behind this node's clock.</summary>
    private const long ClockMarginMs = 60_000;

    private static readonly Subject s_evse = new(
        "evse",
        "One of your EVSEs, such as posto-1-1 or br-aaa/posto-1-1.",
        "an EVSE ID",
        word => word != "-" && word.Count(each => each == '/') <= 1 && word is [not '/', ..]
            && word.All(each => each is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-' or '/'));

    private const string Paused = "no-reservations";

    private static readonly Dictionary<string, Availability> s_statuses = new()
    {
        ["available"] = Availability.Available,
        [Paused] = Availability.Available,
        ["inoperative"] = Availability.Inoperative,
        ["out-of-order"] = Availability.OutOfOrder,
    };

    public static Command SetAvailability()
    {
        Argument<string?> status = new("status")
        {
            Description = "available, no-reservations, inoperative or out-of-order. Required "
                + "unless you use a file.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        status.AcceptOnlyFromAmong([.. s_statuses.Keys]);
        Option<string?> duration = new("--for")
        {
            HelpName = "duration",
            Description = "How long the status is valid, such as 12h or 7d. At most 30d. "
                + $"Default: {OfferDefault}.",
        };
        return new ActionCommand<SetEvseAvailability>("set-availability", """
            Offer an EVSE for reservation, or stop offering it.

            Drivers of all companies can reserve an available EVSE until the offer expires. The node
            renews an offer of more than 20 days by itself, until you set another status.

            With no-reservations, the EVSE stays in service and existing reservations stand. With
            inoperative, the EVSE is switched off. A reservation whose lead time starts while it is
            off is canceled, and you owe the penalty, unless it can move to a free EVSE. The staff
            app shows those penalties first.

            Examples:
              tomada company set-availability posto-1-1 available --for 30d --data aratu
              tomada company set-availability posto-1-1 no-reservations --data aratu
            """, SetEvseAvailability.Codec)
        {
            Subject = s_evse,
            Values = [status, duration],
            Build = async (word, parsed, node) =>
            {
                string typed = parsed.GetValue(status) ?? throw Typed.Error(
                    $"the status is missing after '{word}'; add available, no-reservations, "
                    + "inoperative or out-of-order");
                EvseId evse = await FindAsync(word, node);
                Timestamp until = Until(parsed.GetValue(duration) ?? OfferDefault, node);
                return new SetEvseAvailability(
                    evse, s_statuses[typed], until, typed == Paused ? false : null);
            },
            Describe = (body, _) => Task.FromResult(body switch
            {
                { Availability: Availability.Available, Reservable: false } =>
                    $"EVSE {body.Evse} takes no new reservations. Existing reservations stand.",
                { Availability: Availability.Available } =>
                    $"EVSE {body.Evse} can be reserved until {Display.Time(body.ValidUntil)}.",
                _ => $"EVSE {body.Evse} is no longer offered.\nA reservation that becomes due "
                    + "while the EVSE is off or faulted is canceled with a penalty, "
                    + "unless it can be moved.",
            }),
        }.Create();
    }

    public static Command Withdraw() => new ActionCommand<WithdrawEvse>("withdraw-evse", """
        Remove an EVSE from the ledger.

        Existing reservations remain. To bring the EVSE back, publish it again with put-evse.

        Example: tomada company withdraw-evse posto-1-1 --data aratu
        """, WithdrawEvse.Codec)
    {
        Subject = s_evse,
        Build = async (word, _, node) => new WithdrawEvse(await FindAsync(word, node)),
        Describe = (body, _) => Task.FromResult(Published.Describe(body)),
    }.Create();

    public static Command Free()
    {
        Option<DirectoryInfo> data = Options.Data();
        Argument<string> evse = new("evse") { Description = s_evse.Help };
        Command command = new("free-evse", """
            End a reservation whose driver has not arrived.

            The driver must be more than 15 minutes late, counted from the arrival that they have
            reported, if any. You pay no penalty, and the driver's eMSP owes your tariff's no-show
            fee for the time until now.

            Example: tomada company free-evse posto-1-1 --data aratu
            """)
        {
            evse, data,
        };
        command.SetAction(async (parsed, stop) =>
        {
            using ControlClient control = parsed.OpenControl(data);
            string name = parsed.GetRequiredValue(evse);
            return Content.Report(
                await control.FreeAsync(name, stop),
                $"Ended the current reservation of EVSE {name} as a no-show. The EVSE is free.");
        });
        return command;
    }

    private static async Task<EvseId> FindAsync(string word, CompanyNode node)
    {
        IReadOnlyList<Body> all = await node.Control.PublishedAsync(node.Stop);
        return all.OfType<PutEvse>()
            .FirstOrDefault(each => each.Evse.Name == word || each.Evse.ToString() == word)?.Evse
            ?? throw Typed.Error(
                $"'{word}' is neither one of your published EVSEs nor an existing file; list your "
                + "EVSEs with 'tomada company list'");
    }

    private static Timestamp Until(string duration, CompanyNode node)
    {
        long ms = Typed.Duration("--for", duration);
        if (ms is 0 or > LedgerLimits.AvailabilityMaxMs)
        {
            throw Typed.Error(
                $"--for: '{duration}' is out of range; use more than 0 and at most "
                + Typed.Duration(LedgerLimits.AvailabilityMaxMs));
        }

        long longestMs = LedgerLimits.AvailabilityMaxMs - (ClockMarginMs * node.Status.ClockFactor);
        return new Timestamp(
            Timestamp.Parse(node.Status.LedgerNow).UnixMs + Math.Min(ms, longestMs));
    }
}
