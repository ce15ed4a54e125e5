using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Cpo.Matching;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;

namespace Tomada.Node.Ocpi.Cpo;

/// <summary>Receives and pulls the sessions and CDRs of CPO backends, and stores them.</summary>
internal sealed class ChargeReceiver
{
    /// <summary>The problem of a CDR that the node has rejected.</summary>
    public const string InvalidProblem = "invalid-cdr";

    private const string Path = "{country_code}/{party_id}/{id}";

    private readonly ConcurrentDictionary<string, bool> _pulling = [];
    private readonly ConcurrentDictionary<(OcpiParty, string), Task> _taking = [];
    private readonly OcpiContext _context;
    private readonly PayerFinder _payers;
    private readonly ChargeIntake _intake;

    public ChargeReceiver(OcpiContext context, PayerFinder payers, ChargeIntake intake)
    {
        (_context, _payers, _intake) = (context, payers, intake);
        foreach ((string module, ObjectKind kind) in new[]
            { (ModuleIds.Sessions, ObjectKind.Session), (ModuleIds.Cdrs, ObjectKind.Cdr) })
        {
            context.Routes.Map(
                new OcpiRoute(HttpMethod.Get, module, OcpiSide.Receiver, Path, DataKind: kind),
                (request, _) => Task.FromResult(Get(request, kind == ObjectKind.Cdr)));
            context.Pulls.Add(
                new OcpiPull(module, kind, (run, page, ct) => TakePageAsync(run, kind, page, ct))
                {
                    LookBack = BackendChargingLimits.LookBack,
                });
        }

        foreach (HttpMethod method in new[] { HttpMethod.Put, HttpMethod.Patch })
        {
            context.Routes.Map(
                new OcpiRoute(
                    method, ModuleIds.Sessions, OcpiSide.Receiver, Path, ObjectKind.Session),
                (request, ct) => PutSessionAsync(request, method == HttpMethod.Patch, ct));
        }

        // Some backends ignore the Location header, and append the CDR's ID to the endpoint.
        context.Routes.Map(
            new OcpiRoute(
                HttpMethod.Get, ModuleIds.Cdrs, OcpiSide.Receiver, "{id}",
                DataKind: ObjectKind.Cdr),
            (request, _) => Task.FromResult(Get(request, isCdr: true)));
        context.Routes.Map(
            new OcpiRoute(HttpMethod.Post, ModuleIds.Cdrs, OcpiSide.Receiver, "", ObjectKind.Cdr),
            PostCdrAsync);
    }

    private static bool IsSame(ReceivedObject stored, ReceivedObject given) =>
        stored.Credits is null && given.Credits is null
            ? stored.ParseFields().BillsLike(given.ParseFields())
            : string.Equals(stored.Credits, given.Credits, StringComparison.OrdinalIgnoreCase)
                && stored.ParseCredit() == given.ParseCredit();

    /// <summary>
    /// Keeps both sessions if a PUT uses a stored one's ID for another. The newer has the plain ID,
    /// which a PATCH names.
    /// </summary>
    /// <returns>The ID under which the given session is stored.</returns>
    private static string KeepBothUses(SqliteConnection db, ReceivedObject known, JsonObject json)
    {
        ChargeFields stored = known.ParseFields();
        ChargeFields given = ChargeFields.ReadSession(new OcpiFields(json));
        string formerId = ReceivedObjects.FormerIdOf(known.Id, given.Start);
        if (given.Start == stored.Start)
        {
            return known.Id;
        }

        if (given.IsEnded && ReceivedObjects.Find(db, known.Party, false, formerId) is not null)
        {
            return formerId;
        }

        bool isSame = MatchRules.IsSameUseOfId(
            new(stored, default, stored.Token.Uid), new(given, default, given.Token.Uid));
        if (given.Updated < stored.Updated)
        {
            // A running one may be an old version, whose start the backend has since corrected.
            return given.IsEnded && !isSame ? formerId : known.Id;
        }

        if (!isSame && stored.HasStarted)
        {
            ReceivedObjects.SetAside(db, known, stored.Start);
        }

        return known.Id;
    }

    private OcpiReply Get(OcpiRequest request, bool isCdr) =>
        Find(request.From, isCdr, request.Path["id"]) is { } stored
            ? OcpiReply.Ok(stored.ParseJson())
            : OcpiReply.NotFound($"The {(isCdr ? "CDR" : "session")} is unknown.");

    private ReceivedObject? Find(OcpiParty party, bool isCdr, string id) =>
        _context.Database.Read(db => ReceivedObjects.Find(db, party, isCdr, id));

    private async Task<OcpiReply> PutSessionAsync(
        OcpiRequest request, bool isPatch, CancellationToken ct)
    {
        string id = request.Path["id"];
        if (request.Fields.OptionalId("id") is { } named
            && !named.Equals(id, StringComparison.OrdinalIgnoreCase))
        {
            return OcpiReply.Invalid("id", "must be the session ID in the URL");
        }

        ReceivedObject? patched = isPatch
            ? _context.Database.Read(
                db => ReceivedObjects.FindPatched(db, request.From, id, request.Fields.Json))
            : null;
        if (isPatch && patched is null)
        {
            // OCPI has no request for a single session.
            return OcpiReply.NotFound("The session is unknown. Send it with PUT.") with
            {
                Afterwards = stop => PullSessionsAsync(request.Partner, stop),
            };
        }

        await TakeSessionAsync(
            request.Partner, request.From, patched?.Id ?? id, request.Fields.Json, isPatch, ct);
        return OcpiReply.Ok();
    }

    private async Task PullSessionsAsync(OcpiPartner partner, CancellationToken ct)
    {
        if (!_pulling.TryAdd(partner.Name, true))
        {
            return;
        }

        try
        {
            await _context.Pulls.PullAsync(partner, ModuleIds.Sessions, isFull: false, ct);
        }
        finally
        {
            _pulling.TryRemove(partner.Name, out _);
        }
    }

    /// <summary>An update replaces the one before, whose reading must be in its session by then.
    /// </summary>
    private async Task TakeSessionAsync(
        OcpiPartner partner, OcpiParty party, string id, JsonObject json, bool isPatch,
        CancellationToken ct)
    {
        TaskCompletionSource taken = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Task? earlier = null;
        _ = _taking.AddOrUpdate((party, id), taken.Task, (_, last) =>
        {
            earlier = last;
            return taken.Task;
        });
        try
        {
            await (earlier ?? Task.CompletedTask);
            await StoreSessionAsync(partner, party, id, json, isPatch, ct);
        }
        finally
        {
            _taking.TryRemove(new((party, id), taken.Task));
            taken.SetResult();
        }
    }

    private async Task StoreSessionAsync(
        OcpiPartner partner, OcpiParty party, string id, JsonObject json, bool isPatch,
        CancellationToken ct)
    {
        await _intake.RecoverAsync();
        bool isProgress = false;
        (ReceivedObject stored, ChargeFields given) = await _context.Database.WriteAsync(db =>
        {
            string key = isPatch ? id : ReceivedObjects.IdOf(db, party, false, id, json);
            ReceivedObject? known = ReceivedObjects.Find(db, party, false, key);
            JsonObject? before = known?.ParseJson();
            if (!isPatch && before is not null
                && !JsonNode.DeepEquals(before["start_date_time"], json["start_date_time"]))
            {
                key = KeepBothUses(db, known!, json);
                known = ReceivedObjects.Find(db, party, false, key);
                before = known?.ParseJson();
            }

            if (before is not null && OcpiPatch.IsOlder(json, before))
            {
                return (known!, known!.ParseFields());
            }

            (string?, string?)? place = before is null ? null : ChargeFields.PlaceOf(before);
            JsonObject whole = isPatch && before is not null ? before : json;
            if (isPatch)
            {
                OcpiPatch.Apply(whole, json);
            }

            ChargeFields fields = ChargeFields.ReadSession(new OcpiFields(whole));
            byte[] bytes = OcpiJson.ToBytes(whole);
            _intake.KeepReadings(db, known);
            ReceivedObject? updated = known is null ? null : known with { Bytes = bytes };
            isProgress = updated?.Connection == partner.Name
                && place == ChargeFields.PlaceOf(whole) && TrySaveProgress(db, updated, fields);
            return (
                isProgress ? updated! : Save(db, new(party, false, key, partner.Name, bytes)),
                fields);
        });
        await (isProgress
            ? _intake.ApplyAsync(stored, given, ct)
            : ApplyAsync(partner, stored, given, ct));
    }

    /// <summary>Stores all that a mere meter update changes, so that it needs one sync.</summary>
    private bool TrySaveProgress(SqliteConnection db, ReceivedObject session, ChargeFields given)
    {
        if (!session.IsApplied || Charges.FindMetered(db, session, given) is not { } charge)
        {
            return false;
        }

        long nowMs = _context.Clock.NowMs();
        ReceivedObjects.SaveProgress(db, session, nowMs);
        Charges.SaveLastAt(db, charge, given.End, nowMs);
        return true;
    }

    private async Task<OcpiReply> PostCdrAsync(OcpiRequest request, CancellationToken ct)
    {
        ReceivedObject stored =
            await TakeCdrAsync(request.Partner, request.From, request.Fields, ct);
        return OcpiReply.Created() with
        {
            Location = request.Partner.NodeUrl(
                ModuleIds.Cdrs, OcpiSide.Receiver, stored.Party.CountryCode, stored.Party.PartyId,
                stored.Id),
        };
    }

    /// <exception cref="OcpiFieldException">The CDR is invalid, and was listed.</exception>
    private async Task<ReceivedObject> TakeCdrAsync(
        OcpiPartner partner, OcpiParty party, OcpiFields cdr, CancellationToken ct)
    {
        string name = "CDR without a valid ID";
        try
        {
            ReceivedObject received = new(
                party, true, IdOf(cdr.Id("id", ChargeFields.CdrIdMax)), partner.Name,
                OcpiJson.ToBytes(cdr.Json));
            name = received.Name;
            if (ChargeFields.ReadCredited(cdr) is { } credited)
            {
                // An invalid amount is rejected before the credit is stored.
                _ = received.ParseCredit();
                received = received with { Credits = IdOf(credited) };
            }

            ChargeFields? given = received.Credits is null ? ChargeFields.ReadCdr(cdr) : null;
            ReceivedObject stored = Find(party, true, received.Id)
                ?? await _context.Database.WriteAsync(db =>
                {
                    OcpiProblems.Clear(db, partner.Name, InvalidProblem, received.Name);
                    return ReceivedObjects.Find(db, party, true, received.Id) ?? Save(db, received);
                });
            if (!IsSame(stored, received))
            {
                throw cdr.Invalid("id", "belongs to a CDR with other content; credit that CDR");
            }

            await ApplyAsync(partner, stored, given, ct);
            return stored;
        }
        catch (OcpiFieldException invalid)
        {
            string why = partner.Connection.Explain(ObjectKind.Cdr, invalid);
            await _context.Problems.RaiseAsync(new OcpiProblem(
                partner.Name, InvalidProblem, name,
                $"The node rejected it: {why}. Correct it in the backend.")
            {
                Group = why.Split('[', ' ')[0],
                IsAboutMoney = true,
            });
            throw;
        }

        string IdOf(string id) =>
            _context.Database.Read(db => ReceivedObjects.IdOf(db, party, true, id, cdr.Json));
    }

    private ReceivedObject Save(SqliteConnection db, ReceivedObject received) =>
        ReceivedObjects.Save(db, received, _context.Clock.NowMs());

    private Task ApplyAsync(
        OcpiPartner partner, ReceivedObject stored, ChargeFields? given, CancellationToken ct) =>
        stored.IsApplied ? Task.CompletedTask : ApplyIfOursAsync(partner, stored, given, ct);

    /// <summary>Applies a stored object, unless the network has nothing to do with it.</summary>
    public Task ApplyIfOursAsync(
        OcpiPartner partner, ReceivedObject stored, ChargeFields? given, CancellationToken ct) =>
        given is null || stored.Charge is not null
        || _payers.IsOfNetwork(partner.Connection, given.Token, given.Start, given.Location)
            ? _intake.ApplyAsync(stored, given, ct)
            : _context.Database.WriteAsync(db => ReceivedObjects.MarkApplied(db, stored));

    private Task TakePageAsync(
        PullRun run, ObjectKind kind, IReadOnlyList<JsonObject> page, CancellationToken ct) =>
        Parallel.ForEachAsync(
            page,
            new ParallelOptions
            {
                MaxDegreeOfParallelism = BackendChargingLimits.ParallelObjectsMax,
                CancellationToken = ct,
            },
            async (json, stop) =>
            {
                try
                {
                    await TakePulledAsync(run.Partner, kind, new OcpiFields(json), stop);
                }
                catch (OcpiFieldException)
                {
                    // An invalid CDR was listed, and a session is billed by its CDR.
                }
            });

    /// <summary>Other customers' sessions are not stored, and known ones are not written.</summary>
    private async Task TakePulledAsync(
        OcpiPartner partner, ObjectKind kind, OcpiFields fields, CancellationToken ct)
    {
        OcpiParty party =
            fields.OptionalParty() ?? partner.Connection.PartiesAs(OcpiRole.Cpo).First();
        string id = fields.OptionalText("id") ?? "";
        ReceivedObject? known = Find(party, kind == ObjectKind.Cdr, id);

        // A credit can come long after its card was removed.
        bool isCredit = OcpiJson.TextOf(fields.Json, "credit_reference_id") is { } credited
            && Find(party, true, credited) is not null;
        if (known is null && !isCredit && !_payers.IsOfNetwork(partner.Connection, fields))
        {
            return;
        }

        if (known is { IsApplied: true } && JsonNode.DeepEquals(known.ParseJson(), fields.Json))
        {
            return;
        }

        await (kind == ObjectKind.Cdr
            ? TakeCdrAsync(partner, party, fields, ct)
            : TakeSessionAsync(partner, party, id, fields.Json, isPatch: false, ct));
    }
}
