using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json.Nodes;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Serves the Receiver interface of the tokens module, and stores tokens.</summary>
internal sealed class BackendTokens : IDisposable
{
    /// <summary>The problem of a token that is invalid, or that cannot be a card.</summary>
    public const string TokenProblem = "token";

    private const string Template = "{country_code}/{party_id}/{token_uid}";

    private readonly ConcurrentQueue<Pushed> _pushed = [];
    private readonly SemaphoreSlim _writing = new(1);
    private readonly SemaphoreSlim _patching = new(1);
    private readonly SemaphoreSlim _patchingOutside = new(1);
    private readonly OcpiContext _context;
    private readonly OutsideParties _outside;

    public BackendTokens(OcpiContext context, BackendCards cards, OutsideParties outside)
    {
        (_context, Cards, _outside) = (context, cards, outside);
        context.Routes.Map(
            new(HttpMethod.Get, ModuleIds.Tokens, OcpiSide.Receiver, Template,
                DataKind: ObjectKind.Token),
            (request, _) => Task.FromResult(Find(request) is { } token
                ? OcpiReply.Ok(TokenJson.Write(token))
                : OcpiReply.UnknownToken()));
        context.Routes.Map(
            new(HttpMethod.Put, ModuleIds.Tokens, OcpiSide.Receiver, Template, ObjectKind.Token),
            (request, ct) => PutAsync(request, request.Fields.Json, ct));
        context.Routes.Map(
            new(HttpMethod.Patch, ModuleIds.Tokens, OcpiSide.Receiver, Template, ObjectKind.Token),
            PatchAsync);
    }

    public BackendCards Cards { get; }

    /// <summary>Reads the token of a command or a booking. It need not be a stored one.</summary>
    /// <exception cref="OcpiFieldException">It is invalid, or belongs to another party.</exception>
    public static BackendUse UseOf(OcpiPartner partner, OcpiFields token, string? reference)
    {
        OcpiConnection connection = partner.Connection;
        OcpiParty party = token.OptionalParty()
            ?? (connection.HubParty is null ? null : RequestParties.OfToken(token.Json))
            ?? connection.PartiesAs(OcpiRole.Emsp).FirstOrDefault();
        return connection.ActsFor(party, OcpiRole.Emsp)
            ? new BackendUse(
                partner.Name, party.ToString(), token.Id("uid"),
                TokenJson.ReadTypeName(token), token.Id("contract_id"),
                Reference: reference, Payer: connection.IsOutside ? party.Company : null)
            : throw token.Invalid("party_id", "must be one of the backend's eMSP parties");
    }

    /// <summary>Reads a token to store. A payment provider has no cards, because other members
    /// would get them and could accept them offline.</summary>
    /// <exception cref="OcpiFieldException">It is invalid, or not allowed.</exception>
    public BackendToken Read(OcpiPartner partner, OcpiFields fields)
    {
        BackendToken token = TokenJson.Read(partner.Name, fields, _context.Clock.GetUtcNow());
        return partner.Connection.IsPaymentProvider
            && token.Type is CardType.Rfid or CardType.Other
            ? throw fields.Invalid("type", "must be AD_HOC_USER or APP_USER for a payment provider")
            : token with { IsOutside = partner.Connection.IsOutside };
    }

    /// <summary>Lists a partner's new parties for staff. Those behind a hub begin switched off.
    /// </summary>
    public Task NotePartiesAsync(string name, IEnumerable<OcpiParty> parties) =>
        _context.Partners.Find(name)?.Connection
            is { Outside: { } kind, State: not ConnectionState.Removing }
            ? _outside.AddAsync(name, parties.Select(x => x.Company), kind == OutsideKind.Emsp)
            : Task.CompletedTask;

    /// <summary>Stores tokens in one write, and lists those that need a person.</summary>
    public async Task<StoredToken[]> StoreAsync(IReadOnlyList<BackendToken> tokens)
    {
        foreach (IGrouping<string, string> parties in tokens.Where(each => each.IsOutside)
            .GroupBy(each => each.Connection, each => each.Party))
        {
            await NotePartiesAsync(parties.Key, parties.Distinct().Select(OcpiParty.Parse));
        }

        StoredToken[] results = await Database.RunLongAsync(() => Cards.Put(tokens));
        OcpiProblem[] problems =
        [
            .. tokens.Zip(results, ProblemOf).OfType<OcpiProblem>().Distinct()
                .Take(OcpiLimits.PageSizeMax),
        ];
        await Task.WhenAll(problems.Select(_context.Problems.RaiseAsync));
        return results;
    }

    public void Dispose()
    {
        _writing.Dispose();
        _patching.Dispose();
        _patchingOutside.Dispose();
    }

    private static OcpiProblem? ProblemOf(BackendToken token, StoredToken result) => result switch
    {
        { Number: null } => new(
            token.Connection, TokenProblem, "limit",
            "The company has reached its limit of cards, so new tokens are not stored. Remove "
                + "unused tokens at the backend."),
        { TakenBy: { } card } => new(
            token.Connection, TokenProblem, $"card {card}",
            $"A token has the ID of card {card}, which belongs to a driver in this node or to "
                + "another token. Sessions are billed to that card. Remove one of the two."),
        _ => null,
    };

    private static CardType? TypeOf(OcpiRequest request) => request.QueryValue("type") is { } type
        ? TokenJson.ReadType(new OcpiFields(new JsonObject { ["type"] = type }))
        : null;

    /// <summary>OCPI's default type is RFID, but version 2.1.1 cannot name any other.</summary>
    private BackendToken? Find(OcpiRequest request) =>
        (TypeOf(request) is { } named ? [named] : Enum.GetValues<CardType>())
            .Select(type => Cards.Find(
                request.Partner.Name, request.From.ToString(), type, request.Path["token_uid"]))
            .FirstOrDefault(found => found is not null);

    private async Task<OcpiReply> PatchAsync(OcpiRequest request, CancellationToken ct)
    {
        // Two patches of one token must not undo each other. A hub's do not delay a backend's.
        SemaphoreSlim turn = request.Partner.Connection.IsOutside ? _patchingOutside : _patching;
        await turn.WaitAsync(ct);
        try
        {
            if (Find(request) is not { } stored)
            {
                return OcpiReply.UnknownToken();
            }

            JsonObject token = TokenJson.Write(stored);
            token["last_updated"] = DateTimeOffset.FromUnixTimeMilliseconds(stored.UpdatedAt)
                .ToString("O", CultureInfo.InvariantCulture);
            return OcpiPatch.Apply(token, request.Fields.Json)
                ? await PutAsync(request, token, ct)
                : OcpiReply.Ok();
        }
        finally
        {
            turn.Release();
        }
    }

    private async Task<OcpiReply> PutAsync(
        OcpiRequest request, JsonObject body, CancellationToken ct)
    {
        body["country_code"] ??= request.From.CountryCode;
        body["party_id"] ??= request.From.PartyId;
        BackendToken token = Read(request.Partner, new(body));
        if (!token.Uid.Equals(request.Path["token_uid"], StringComparison.OrdinalIgnoreCase))
        {
            return OcpiReply.Invalid("uid", "must equal the ID in the URL");
        }

        if ((TypeOf(request) ?? token.Type) != token.Type)
        {
            return OcpiReply.Invalid("type", "must equal the type in the URL");
        }

        return await StoreOneAsync(token, ct) switch
        {
            { Number: null } => OcpiReply.Error(
                OcpiStatus.ClientError,
                "The company has reached its limit of cards. Remove unused tokens."),
            { IsNew: true } => OcpiReply.Created(),
            _ => OcpiReply.Ok(),
        };
    }

    /// <summary>The tokens that arrive during one write share the next one.</summary>
    private async Task<StoredToken> StoreOneAsync(BackendToken token, CancellationToken ct)
    {
        Pushed own = new(token);
        _pushed.Enqueue(own);
        await _writing.WaitAsync(ct);
        try
        {
            List<Pushed> batch = [];
            while (own.Batch is null && _pushed.TryDequeue(out Pushed? next))
            {
                next.Index = batch.Count;
                batch.Add(next);
            }

            if (batch.Count > 0)
            {
                Task<StoredToken[]> write = StoreAsync([.. batch.Select(each => each.Token)]);
                batch.ForEach(each => each.Batch = write);
            }

            return (await own.Batch!)[own.Index];
        }
        finally
        {
            _writing.Release();
        }
    }

    private sealed class Pushed(BackendToken token)
    {
        public BackendToken Token => token;

        public Task<StoredToken[]>? Batch { get; set; }

        public int Index { get; set; }
    }
}
