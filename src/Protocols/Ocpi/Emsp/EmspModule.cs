using Tomada.Charging;
using Tomada.Node.Ocpi.Connections;
using Tomada.Node.Ocpi.Feed;
using Tomada.Node.Ocpi.Protocol;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Node.Sqlite;
using Tomada.Node.Storage.History;
using Tomada.Primitives;

namespace Tomada.Node.Ocpi.Emsp;

/// <summary>Lets the cards and the app of an eMSP backend charge at every member, and returns
/// their sessions and CDRs to it.</summary>
internal sealed class EmspModule : OcpiModule, IDisposable
{
    private readonly OcpiContext _context;
    private readonly EmspService _emsp;
    private readonly RoamingPartners _partners;
    private readonly TokenAuthorizer _authorizer;
    private readonly OutsideCards _outside;
    private readonly Func<Digest, CpoSession?> _findOwn;

    public EmspModule(
        OcpiContext context, FeedDirectory directory, CardService cards, EmspService emsp,
        SignedValueService signedValues, Func<HistoryView> readHistory,
        Func<Digest, CpoSession?> findOwn)
    {
        (_context, _emsp, _outside, _findOwn) = (context, emsp, cards.Outside, findOwn);
        Tokens = new BackendTokens(context, cards.Backend, emsp.Outside);
        _ = new TokenPulls(context, Tokens);
        Follower = new(context, directory, emsp, signedValues, readHistory, findOwn);
        Sender = new SessionSender(context, Follower);
        Commands = new BackendCommands(context);
        new SessionCommands(context, directory, emsp, Tokens, cards.Cards).AddTo(Commands);
        _partners = new RoamingPartners(context, emsp, Tokens);
        _authorizer = new TokenAuthorizer(context, Tokens, IsAccepted);
        emsp.Backends.Ask = _authorizer.AskAsync;
        cards.Outside.IsAccepted = IsAccepted;
        cards.Outside.Discover = _authorizer.DiscoverAsync;

        bool IsAccepted(string connection, string party) =>
            emsp.Outside.Find(connection, OcpiParty.Parse(party).Company) is { IsOn: true };
    }

    public BackendTokens Tokens { get; }

    public BackendCommands Commands { get; }

    public SessionFollower Follower { get; }

    public SessionSender Sender { get; }

    public override Task RunAsync(CancellationToken ct) => Follower.RunAsync(ct);

    public override Task RunAsync(OcpiPartner partner, CancellationToken ct) =>
        partner.Connection.IsOutside ? _partners.RunAsync(partner, ct) : Task.CompletedTask;

    public override string? WhyNotRemove(OcpiPartner partner)
    {
        if (CountUndecided(partner.Name) is > 0 and var undecided)
        {
            return $"{undecided} session(s) of its drivers at your stations are running or held "
                + "for review. See 'tomada session list'.";
        }

        long open = _context.Database.Read(db => db.Number(
            """
            SELECT count(*) FROM emsp_sessions s WHERE connection = ?1 AND body IS NOT NULL
                AND updated_at > ?2 AND NOT EXISTS (SELECT 1 FROM emsp_cdrs WHERE leg = s.leg)
            """,
            partner.Name,
            (_context.Clock.GetUtcNow() - EmspModuleLimits.RecheckEvery).ToUnixTimeMilliseconds()));
        return open > 0
            ? $"{open} recent session(s) of its drivers have no CDR yet, because they are running "
                + "or their CPO has not billed them."
            : null;
    }

    public override async Task RemoveAsync(OcpiPartner partner, CancellationToken ct)
    {
        await _partners.RemoveAsync(partner.Name, _ => true);
        await Database.RunLongAsync(() =>
        {
            Tokens.Cards.Erase(partner.Name);
            return true;
        });
        await _emsp.Plans.WriteAsync(
            (rows, _) => rows.Forget(BackendUse.LabelOf(partner.Name)), ct);
        await _context.Database.WriteAsync(db =>
            db.Execute("DELETE FROM emsp_cdrs WHERE connection = ?1", partner.Name)
            + db.Execute("DELETE FROM emsp_sessions WHERE connection = ?1", partner.Name));
    }

    public void Dispose()
    {
        _emsp.Backends.Ask = null;
        _outside.Discover = null;
        _authorizer.Dispose();
        Tokens.Dispose();
    }

    /// <summary>Staff can bill these at any age. One that was billed before has a credit CDR.
    /// </summary>
    private int CountUndecided(string connection) => _context.Database.Read(db => db.Select(
        """
        SELECT leg FROM emsp_sessions s WHERE connection = ?1 AND cpo = ?2 AND body IS NOT NULL
            AND (SELECT count(*) = 2 * total(is_credit) FROM emsp_cdrs WHERE leg = s.leg)
        """,
        row => LegId.Parse(row.GetString(0)), connection, _context.Ledger.Self.Value))
        .Count(leg => _emsp.Find(leg)?.Authorization is { } id
            && _findOwn(id)?.State is CpoState.Held or CpoState.Charging);
}
