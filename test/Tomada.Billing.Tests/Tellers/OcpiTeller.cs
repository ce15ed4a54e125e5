using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Tomada.Billing.Tests.Stories;
using Tomada.Billing.Tests.Truth;
using Tomada.Billing.Tests.World;
using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;

namespace Tomada.Billing.Tests.Tellers;

/// <summary>
/// A CPO backend that prices by its habit. Its own clock is right, but the times of a session come
/// from the charging station. It publishes changes at once, even while sessions are delayed.
/// </summary>
internal sealed class OcpiTeller(SimulatedNetwork network, OcpiVersion version) : Teller(network)
{
    private const string ReusedId = "1";

    private readonly OcpiLink _link = new(network, version);
    private readonly OcpiObjects _objects = new(version);
    private readonly Dictionary<int, BackendSession> _sessions = [];
    private readonly Dictionary<string, string> _meters = [];
    private readonly HashSet<string> _doubled = [];
    private readonly SortedSet<int> _offered = [.. Enumerable.Range(1, Story.Evses)];
    private bool _hasWrongClock;

    private DateTimeOffset BackendNow => Network.Time.Now;

    public override async Task OpenAsync(Prices prices)
    {
        _link.Lists[ModuleIds.Tariffs] = OcpiObjects.Tariff(prices, BackendNow);
        _link.Lists[ModuleIds.Locations] = _objects.Location(_offered, BackendNow);
        await _link.StartAsync();
    }

    public override Task PublishAsync(Prices prices)
    {
        JsonObject tariff = OcpiObjects.Tariff(prices, BackendNow);
        _link.Lists[ModuleIds.Tariffs] = tariff;
        return Network.Time.RunAsync(PushAsync("PUT", "tariffs/BR/CPO/T1", tariff));
    }

    public override Task OfferAsync(int evse, bool isOffered)
    {
        _ = isOffered ? _offered.Add(evse) : _offered.Remove(evse);
        _link.Lists[ModuleIds.Locations] = _objects.Location(_offered, BackendNow);
        JsonObject json = _objects.Evse(evse, isOffered ? "AVAILABLE" : "REMOVED", BackendNow);
        return Network.Time.RunAsync(PushAsync("PUT", $"locations/BR/CPO/L1/E{evse}", json));
    }

    public override async Task ReportAsync(TrueSession session, int phases)
    {
        if (phases == 0)
        {
            _sessions[session.Number] = await StartAsync(session);
        }

        BackendSession known = _sessions[session.Number];
        await SendSessionAsync(known, phases);
        if (phases < session.Visit.Phases.Length)
        {
            return;
        }

        await SendCdrsAsync(session, known);
        if (Episode.Has(Distortion.ChangesIds))
        {
            BackendSession again = known with { Id = $"AGAIN{session.Number}" };
            _doubled.UnionWith([$"CDR C{session.Number}", $"CDR C{session.Number}-AGAIN"]);
            await SendSessionAsync(again, phases);
            await SendCdrAsync(again, $"C{session.Number}-AGAIN", session.Total);
        }
    }

    /// <summary>A session that has a CDR is billed by it, whichever updates came before.</summary>
    public override int? FindOrigin(CpoSession session)
    {
        string? meter = session.Backend?.Terms?.Details?.MeterId;
        if (meter is null)
        {
            NoteSessions();
        }

        meter ??= _meters.GetValueOrDefault($"{session.Report.Session}");
        return meter is null ? null : int.Parse(meter, CultureInfo.InvariantCulture);
    }

    public override async Task RestartCpoAsync()
    {
        await Network.Time.RunAsync(_link.StopAsync());
        await base.RestartCpoAsync();
        await _link.StartAsync();
    }

    /// <summary>A CDR that was really sent twice is rightly listed.</summary>
    public override IEnumerable<string> ListProblems() =>
        from each in _link.Problems
        where each.IsAboutMoney && !(each.Kind == "second-cdr" && _doubled.Contains(each.Key))
        select $"{each.Kind} {each.Key}: {each.Text}";

    /// <summary>A wrong clock can make the objects of two sessions look like those of one.
    /// </summary>
    public override async Task SortProblemsAsync()
    {
        foreach (OcpiProblem each in _link.Problems.Where(JoinsTwoSessions).DistinctBy(NameOf))
        {
            Assert.Null(await Network.Time.RunAsync(_link.ResolveAsync(each, "separate")));
        }
    }

    public override async ValueTask DisposeAsync()
    {
        await Network.Time.RunAsync(_link.StopAsync());
        _link.Dispose();
        await base.DisposeAsync();
    }

    /// <summary>Returns the name of the true session's first CDR, which its other CDRs extend.
    /// </summary>
    private static string NameOf(OcpiProblem problem) => problem.Key.Split('-')[0];

    private bool JoinsTwoSessions(OcpiProblem problem) => problem.Kind switch
    {
        "second-cdr" => _hasWrongClock && !Regex.IsMatch(problem.Text, $@"{NameOf(problem)}\b"),
        "cdr-guessed" => _sessions.Values.Any(each => each.Episode.Has(Distortion.OnlyCdr)
            && NameOf(problem) == $"CDR C{each.Number}"),
        _ => false,
    };

    private async Task<BackendSession> StartAsync(TrueSession session)
    {
        Visit visit = session.Visit;
        string card = SimulatedNetwork.CardOf(visit.Driver);
        string? reference = null;
        _hasWrongClock |= ClockError != TimeSpan.Zero;
        if (Asks())
        {
            JsonObject place = new()
            {
                ["location_id"] = "L1",
                ["evse_uids"] = new JsonArray($"E{visit.Evse}"),
            };
            OcpiReply reply = await Network.Time.RunAsync(
                _link.CallAsync("POST", $"sender/tokens/{card}/authorize", place));
            Assert.True($"{reply.Data?["allowed"]}" == "ALLOWED", $"Not allowed: {reply}");
            reference = reply.Data!["authorization_reference"]?.ToString();
        }

        return new BackendSession(
            session.Number,
            Episode.Has(Distortion.ReusesIds) ? ReusedId : $"S{session.Number}",
            visit,
            session.Start + ClockError,
            _link.Tokens[card],
            reference,
            Episode,
            session.Prices.VatPercent);
    }

    private async Task SendSessionAsync(BackendSession known, int phases)
    {
        if (!Episode.Has(Distortion.OnlyCdr))
        {
            JsonObject json = _objects.Session(known, phases, BackendNow);
            await SendAsync(
                () => PushAsync("PUT", $"sessions/BR/CPO/{known.Id}", json),
                mayBeLost: phases < known.Visit.Phases.Length);
        }
    }

    private async Task SendCdrsAsync(TrueSession session, BackendSession known)
    {
        string id = $"C{session.Number}";
        if (Episode.Has(Distortion.CorrectsCdr))
        {
            (BackendSession wrong, long cents) = Falsify(session, known);
            await SendCdrAsync(wrong, $"{id}-WRONG", cents);
            await SendCdrAsync(wrong, $"{id}-CREDIT", -cents, $"{id}-WRONG");
        }

        if (!Episode.Has(Distortion.LosesCdr))
        {
            await SendCdrAsync(known, id, session.Total);
        }

        if (session.Credit > 0)
        {
            await SendCdrAsync(known, $"{id}-CREDIT", -session.Credit, id);
        }
    }

    /// <summary>Returns a CDR with the wrong energy, start or amount.</summary>
    private (BackendSession Wrong, long Cents) Falsify(TrueSession session, BackendSession known)
    {
        (Visit visit, Phase first) = (known.Visit, known.Visit.Phases[0]);
        (Phase changed, int late, int extra) = Episode.DiceFor("mistake").Of(
            (first with { Wh = first.Wh / 2 }, 0, 0),
            (first with { Seconds = first.Seconds - 10, Wh = first.Wh / 2 }, 10, 0),
            (first, 0, 500));
        visit = visit with { Phases = visit.Phases.SetItem(0, changed) };
        return (
            known with { Visit = visit, Start = known.Start.AddSeconds(late) },
            (session with { Visit = visit }).Total + extra);
    }

    private Task SendCdrAsync(BackendSession known, string id, long cents, string? credited = null)
    {
        JsonObject cdr = _objects.Cdr(known, id, cents, BackendNow);
        if (credited is not null)
        {
            (cdr["credit"], cdr["credit_reference_id"]) = (true, credited);
        }

        return SendAsync(() => PushAsync("POST", "cdrs", cdr));
    }

    private void NoteSessions() =>
        _link.ListSessions().ForEach(each => _meters[each.Session] = $"{each.Json["meter_id"]}");

    /// <summary>A session may be rejected, because its CDR decides.</summary>
    private async Task PushAsync(string method, string path, JsonObject body)
    {
        // An object with a reused ID replaces the stored one.
        if ($"{body["id"]}" == ReusedId)
        {
            NoteSessions();
        }

        OcpiReply reply = await _link.CallAsync(method, $"receiver/{path}", body);
        Assert.True(
            reply.StatusCode == 1000 || path.StartsWith("sessions", StringComparison.Ordinal),
            $"{method} {path} was rejected: {reply.Message}");
    }
}
