using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.Data.Sqlite;
using Tomada.Ledger;
using Tomada.Node.Common.Work;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Hub;

/// <summary>
/// Serves connections in hub mode: it lists the members as parties, and rejects requests that
/// cannot reach theirs. A member is never listed as OFFLINE, because the backend would then keep
/// back sessions and CDRs that the node can store for it.
/// </summary>
internal sealed class HubModule : OcpiModule
{
    /// <summary>The problem of a backend that has not accepted the members' roles.</summary>
    public const string RolesProblem = "hub-roles";

    private const string Kind = "hub-party";

    private readonly OcpiContext _context;
    private readonly Func<CompanyId, bool> _isConnected;

    public HubModule(OcpiContext context, Func<CompanyId, bool> isConnected)
    {
        (_context, _isConnected) = (context, isConnected);
        context.Outbox.Register(Kind, PushAsync);
        context.Routes.Map(
            new OcpiRoute(
                HttpMethod.Get, ModuleIds.HubClientInfo, OcpiSide.Sender, "",
                DataKind: ObjectKind.ClientInfo)
            {
                IsOffered = (connection, _) => connection.IsHub,
            },
            ListAsync);
    }

    public static StoreExtension Tables { get; } = new("hub", [
        """
        CREATE TABLE hub_parties (
            connection TEXT NOT NULL, party TEXT NOT NULL, is_member INTEGER NOT NULL,
            updated INTEGER NOT NULL, in_roles INTEGER NOT NULL,
            PRIMARY KEY (connection, party)) WITHOUT ROWID;
        """,
    ]);

    public override Task RunAsync(OcpiPartner partner, CancellationToken ct)
    {
        // After a handshake, the backend may have lost its list.
        bool sendsAll = true;
        int failures = 0;
        return partner.Connection.IsHub
            ? _context.Work.RunAsync($"parties for {partner.Name}", StepAsync, ct)
            : Task.CompletedTask;

        async Task<Due> StepAsync(CancellationToken stop)
        {
            await UpdateAsync(partner, sendsAll);
            sendsAll = false;
            failures = await SendRolesAsync(partner, stop) ? 0 : failures + 1;
            return Due.In(
                failures == 0 ? OcpiLimits.HubMembersEvery : OcpiWork.Retry.After(failures));
        }
    }

    public override Task RemoveAsync(OcpiPartner partner, CancellationToken ct) =>
        _context.Database.WriteAsync(db =>
        {
            db.Execute("DELETE FROM hub_parties WHERE connection = ?1", partner.Name);
        });

    private static List<PartyRow> Read(SqliteConnection db, string connection) => db.Select(
        "SELECT party, is_member, updated, in_roles FROM hub_parties WHERE connection = ?1 "
        + "ORDER BY party",
        row => new PartyRow(
            OcpiParty.Parse(row.GetString(0)), row.GetBoolean(1),
            DateTimeOffset.FromUnixTimeSeconds(row.GetInt64(2)), row.GetBoolean(3)),
        connection);

    private static IEnumerable<JsonObject> Write(OcpiConnection connection, PartyRow row) =>
        connection.NodeRoles.Select(role => new JsonObject
        {
            ["country_code"] = row.Party.CountryCode,
            ["party_id"] = row.Party.PartyId,
            ["role"] = role,
            ["status"] = row.IsMember ? "CONNECTED" : "SUSPENDED",
            ["last_updated"] = OcpiJson.Time(row.Updated),
        });

    private List<PartyRow> Read(OcpiPartner partner) =>
        _context.Database.Read(db => Read(db, partner.Name));

    /// <summary>Stores and marks the parties that have joined or left.</summary>
    private Task UpdateAsync(OcpiPartner partner, bool sendsAll)
    {
        HashSet<OcpiParty> members =
        [
            .. partner.Connection.HubParties(_context.Ledger.State().Members.Values)
                .Select(each => each.Party),
        ];
        bool isCurrent =
            members.SetEquals(Read(partner).Where(x => x.IsMember).Select(x => x.Party));
        return isCurrent && !sendsAll ? Task.CompletedTask : _context.Database.WriteAsync(db =>
        {
            List<PartyRow> rows = Read(db, partner.Name);
            foreach (OcpiParty party in members.Union(rows.Select(each => each.Party)))
            {
                bool isMember = members.Contains(party);
                bool hasChanged = rows.Find(each => each.Party == party)?.IsMember != isMember;
                if (hasChanged)
                {
                    // The first parties are those of the handshake.
                    db.Execute(
                        "INSERT OR REPLACE INTO hub_parties VALUES (?1, ?2, ?3, ?4, ?5)",
                        partner.Name, party.ToString(), isMember,
                        _context.Clock.GetUtcNow().ToUnixTimeSeconds(), rows.Count == 0);
                }

                if ((hasChanged || sendsAll)
                    && partner.Offers(ModuleIds.HubClientInfo, OcpiSide.Receiver))
                {
                    _context.Outbox.Mark(
                        db, partner.Name, Kind, party.ToString(), OutboxPriority.Urgent);
                }
            }
        });
    }

    /// <summary>In OCPI 2.3.0 the credentials list the members, so a change renews them.</summary>
    /// <returns>Whether the backend has the current list.</returns>
    private async Task<bool> SendRolesAsync(OcpiPartner partner, CancellationToken ct)
    {
        List<PartyRow> unsent = Read(partner).FindAll(each => !each.IsInRoles);
        if (partner.Connection.Version < OcpiVersion.V230 || unsent.Count == 0)
        {
            return true;
        }

        if (await _context.Handshake.BeginAsync(partner, null, ct) is { } why)
        {
            await _context.Problems.RaiseAsync(new OcpiProblem(
                partner.Name, RolesProblem, "credentials",
                $"The members have changed, but the backend does not have the new list. {why} "
                + "The node keeps retrying."));
            return false;
        }

        await _context.Database.WriteAsync(db =>
        {
            unsent.ForEach(each => db.Execute(
                "UPDATE hub_parties SET in_roles = 1 "
                + "WHERE connection = ?1 AND party = ?2 AND is_member = ?3",
                partner.Name, each.Party.ToString(), each.IsMember));
            OcpiProblems.Clear(db, partner.Name, RolesProblem, "credentials");
        });
        return true;
    }

    private async Task<OcpiResponse?> PushAsync(OutboxItem item, CancellationToken ct)
    {
        OcpiPartner partner = item.Partner;
        if (!partner.Offers(ModuleIds.HubClientInfo, OcpiSide.Receiver)
            || Read(partner).Find(each => each.Party.ToString() == item.Key) is not { } row)
        {
            return null;
        }

        OcpiCall call = new(
            HttpMethod.Put, ModuleIds.HubClientInfo, OcpiSide.Receiver, row.Party.CountryCode,
            row.Party.PartyId)
        {
            BodyKind = ObjectKind.ClientInfo,
        };
        OcpiResponse? response = null;
        foreach (JsonObject info in Write(partner.Connection, row)
            .TakeWhile(_ => response?.IsSuccess != false))
        {
            response = await partner.SendAsync(call with { Body = info }, ct);
        }

        return response;
    }

    private async Task<OcpiReply> ListAsync(OcpiRequest request, CancellationToken ct)
    {
        PageQuery page = request.ReadPage();
        int skipped =
            (int)Math.Min(int.MaxValue, Math.Max(page.Offset, request.ReadCursorNumber()));
        await UpdateAsync(request.Partner, sendsAll: false);
        List<JsonObject> all =
        [
            .. Read(request.Partner).Where(x => !(x.Updated < page.From || x.Updated >= page.To))
                .SelectMany(row => Write(request.Partner.Connection, row)),
        ];
        long next = (long)skipped + page.Limit;
        return OcpiReply.Page(
            all.Skip(skipped).Take(page.Limit), all.Count,
            next < all.Count ? next.ToString(CultureInfo.InvariantCulture) : null);
    }

    /// <summary>Returns the response to a request that cannot reach the party in its headers.
    /// </summary>
    public OcpiReply? CheckReceiver(OcpiRoute route, OcpiRequest request)
    {
        // Pushed objects, command results and money never depend on a header.
        OcpiConnection connection = request.Partner.Connection;
        bool isForMember = route.Module is not (ModuleIds.Sessions or ModuleIds.Cdrs)
            && (route.Module == ModuleIds.Commands) == (route.Side == OcpiSide.Receiver);
        if (!isForMember || connection.MemberOf(request.To) is not { } member)
        {
            return null;
        }

        // A running session or a reservation must stay stoppable at a member that is left out.
        LedgerState state = _context.Ledger.State();
        bool ends = route.BodyKind is ObjectKind.StopSession or ObjectKind.CancelReservation;
        if (!state.Members.ContainsKey(member) || (connection.LeavesOut(member) && !ends))
        {
            return OcpiReply.Error(
                OcpiStatus.UnknownReceiver,
                $"The routing headers name {request.To}, which is not a party of this hub.");
        }

        return route.BodyKind is ObjectKind.StartSession or ObjectKind.UnlockConnector
            && !_isConnected(member)
                ? OcpiReply.NotForwarded(request.To!.Value, isConnected: false)
                : null;
    }

    /// <summary>A party, as one backend knows it.</summary>
    /// <param name="Party">The party.</param>
    /// <param name="IsMember">False after it has left, or has been left out.</param>
    /// <param name="Updated">When that last changed.</param>
    /// <param name="IsInRoles">Whether the credentials have been sent since.</param>
    private sealed record PartyRow(
        OcpiParty Party, bool IsMember, DateTimeOffset Updated, bool IsInRoles);
}
