using System.Text.Json.Nodes;
using Tomada.Charging;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>
/// Keeps the list of the roaming partners' parties, from their handshakes and from the hub client
/// info module. It also reports the locations that lack what partners require.
/// </summary>
internal sealed class RoamingPartners
{
    /// <summary>The problem of own locations without a postcode.</summary>
    public const string PostcodeProblem = "postcode-missing";

    private const string Template = "{country_code}/{party_id}";

    private readonly OcpiContext _context;
    private readonly OutsideParties _parties;
    private readonly BackendTokens _tokens;
    private readonly LostSales _lost;

    public RoamingPartners(OcpiContext context, EmspService emsp, BackendTokens tokens)
    {
        (_context, _parties, _tokens) = (context, emsp.Outside, tokens);
        _lost = new LostSales(context, emsp);
        OcpiRoute get = new(
            HttpMethod.Get, ModuleIds.HubClientInfo, OcpiSide.Receiver, Template,
            DataKind: ObjectKind.ClientInfo)
        {
            IsOffered = (connection, version) => IsHub(connection) && version >= OcpiVersion.V221,
        };
        context.Routes.Map(get, (request, _) => Task.FromResult(Get(request)));
        context.Routes.Map(
            get with { Method = HttpMethod.Put, BodyKind = ObjectKind.ClientInfo }, PutAsync);
        context.Pulls.Add(new OcpiPull(ModuleIds.HubClientInfo, ObjectKind.ClientInfo, TakeAsync)
        {
            IsWanted = IsHub,
        });
    }

    public Task RunAsync(OcpiPartner partner, CancellationToken ct)
    {
        long? erasedAt = null;
        return _context.Work.RunAsync($"roaming partner {partner.Name}", StepAsync, ct);

        async Task<Due> StepAsync(CancellationToken stop)
        {
            OcpiConnection connection = partner.Connection;
            if (!IsHub(connection))
            {
                await _tokens.NotePartiesAsync(partner.Name, connection.PartiesAs(OcpiRole.Emsp));
                await RemoveAsync(
                    partner.Name, x => !connection.AllowedParties.Contains(OcpiParty.Of(x.Id)));
            }

            await CheckLocationsAsync(partner.Name);
            await (erasedAt is null ? _lost.ListAsync(partner.Name, stop) : Task.CompletedTask);
            if (erasedAt is not { } last
                || _context.Clock.GetElapsedTime(last) >= OcpiLimits.FullPullEvery)
            {
                // Only a tap can find an erased token again after the partner unblocks it.
                await Database.RunLongAsync(() => connection.AuthorizesUnknown
                    ? _tokens.Cards.EraseIdle(partner.Name, _context.Clock.GetUtcNow())
                    : 0);
                erasedAt = _context.Clock.GetTimestamp();
            }

            return Due.In(OcpiLimits.PollEvery);
        }
    }

    public Task RemoveAsync(string connection, Predicate<OutsideParty> isGone) =>
        _parties.List(connection).FindAll(isGone) is [_, ..] gone
            ? _parties.WriteAsync(rows => gone.ForEach(rows.Parties.Remove))
            : Task.CompletedTask;

    private static bool IsHub(OcpiConnection connection) => connection.Outside == OutsideKind.Hub;

    /// <summary>Returns null for a party with another role.</summary>
    private static string? ReadStatus(OcpiFields info) =>
        info.Text("role").Equals("EMSP", StringComparison.OrdinalIgnoreCase)
            ? info.Choice("status", "CONNECTED", "OFFLINE", "PLANNED", "SUSPENDED")
            : null;

    private OcpiReply Get(OcpiRequest request) =>
        _parties.Find(request.Partner.Name, request.From.Company)?.HubStatus is { } status
            ? OcpiReply.Ok(new JsonObject
            {
                ["country_code"] = request.From.CountryCode,
                ["party_id"] = request.From.PartyId,
                ["role"] = "EMSP",
                ["status"] = status,
                ["last_updated"] = OcpiJson.Time(_context.Clock.GetUtcNow()),
            })
            : OcpiReply.NotFound("The hub has not listed this party as an eMSP.");

    private async Task<OcpiReply> PutAsync(OcpiRequest request, CancellationToken ct)
    {
        if (request.Sender is not null)
        {
            return OcpiReply.Invalid("OCPI-from-party-id", "must be the hub");
        }

        await StoreAsync(request.Partner.Name, request.From.Company, ReadStatus(request.Fields));
        return OcpiReply.Ok();
    }

    private Task TakeAsync(PullRun run, IReadOnlyList<JsonObject> page, CancellationToken ct) =>
        Task.WhenAll(page.Select(json => new OcpiFields(json)).Select(info =>
        {
            try
            {
                return StoreAsync(run.Partner.Name, info.Party().Company, ReadStatus(info));
            }
            catch (OcpiFieldException)
            {
                // The party is still listed with its first token.
                return Task.CompletedTask;
            }
        }));

    private Task StoreAsync(string connection, CompanyId id, string? status) =>
        status is null || status == _parties.Find(connection, id)?.HubStatus
            ? Task.CompletedTask
            : _parties.WriteAsync(rows =>
            {
                if (rows.Parties.Add(connection, id, isOn: false) is { } party)
                {
                    rows.Parties.Put(party with { HubStatus = status });
                }
            });

    private Task CheckLocationsAsync(string connection)
    {
        List<LocationId> lacking = _context.Database.Read(
            db => OwnSiteDetails.ListWithoutPostcode(db, _context.Ledger.Self));
        string? text = lacking.Count == 0
            ? null
            : $"{lacking.Count} location(s) have no postcode, such as {lacking[0]}. The partner "
                + "may reject them. Add it on each location's page in the staff app.";
        if (text == _context.Problems.List(connection, PostcodeProblem).FirstOrDefault()?.Text)
        {
            return Task.CompletedTask;
        }

        return text is null
            ? _context.Problems.ClearAsync(connection, PostcodeProblem, ModuleIds.Locations)
            : _context.Problems.RaiseAsync(
                new OcpiProblem(connection, PostcodeProblem, ModuleIds.Locations, text));
    }
}
