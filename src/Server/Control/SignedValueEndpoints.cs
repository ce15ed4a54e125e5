using System.Text.RegularExpressions;
using Tomada.Api.Control;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Roaming.SignedValues;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Control;

/// <summary>Shows and exports signed meter values, and stores the keys of meters.</summary>
internal sealed partial class SignedValueEndpoints(SignedValueService service, LedgerClient ledger)
{
    // A trip has far fewer sessions than this, so a search with its ID finds them all.
    private const int MatchesMax = 200;
    private const int MatchesNamedMax = 5;

    private static readonly ControlParameter s_session = new(
        "session", typeof(string),
        "The ID of the session or CDR, or at least its first 8 characters.");

    public static void Map(ControlRoutes routes, Func<SignedValueEndpoints> self)
    {
        routes.Get(
            new("/signed-values", "getSignedValues", StaffRole.Look,
                "Get the result of checking a session's signed meter values.", s_session),
            async context => AnswerOf(await self().FindAsync(context)));

        // The signed text can contain the card's ID, so it needs more than the role "look".
        routes.Get(
            new("/signed-values/export", "exportSignedValues", StaffRole.Money,
                "Get a session's signed meter values as XML for transparency software.", s_session),
            async context => await self().FindAsync(context) switch
            {
                { Bundle: { } bundle } => new TextAnswer(TransparencyFile.Of(bundle)),
                var missing => throw ControlProblem.NotFound(
                    $"{missing.Verdict.Why} Ask {missing.Evse.Company} for them."),
            });

        routes.Post(
            new("/meter-keys", "addMeterKey", StaffRole.Operate, "Store a meter's public key."),
            (MeterKeyRequest request, HttpContext _) =>
            {
                if (!MeterKey.TryParse(request.Key, out MeterKey? key))
                {
                    throw ControlProblem.BadRequest($"Invalid key. Use {MeterKey.Allowed}.");
                }

                self().AddKey(key);
                return new MeterKeyAnswer(key.Hash, key.Curve);
            });
    }

    private void AddKey(MeterKey key) => service.Store.AddKey(key);

    private async Task<SignedSession> FindAsync(HttpContext context)
    {
        string text = s_session.Text(context) ?? "";
        if (!SessionForm().IsMatch(text))
        {
            throw ControlProblem.Invalid(
                "session", text, "the ID of a session or CDR, or at least its first 8 characters");
        }

        string[] parts = text.Split('/', 2);
        SignedSession[] found = [.. service.Store.Search(parts[0], MatchesMax).Where(
            each => parts.Length == 1 || each.Session.ToString().Split('/', 2)[1] == parts[1])];
        SignedSession session = found switch
        {
            [var only] => only,
            [] => throw ControlProblem.NotFound(
                $"This node has no signed meter values for session '{text}'. Its meter signed "
                + "none, or they have not arrived yet. Check the ID with 'tomada company cdrs'."),
            _ => throw ControlProblem.BadRequest(
                $"'{text}' matches {found.Length} sessions. Use one of these IDs:\n  "
                + string.Join("\n  ", found.Take(MatchesNamedMax).Select(each => each.Session))),
        };

        // The CPO may be reachable again by now.
        return session.Bundle is null
            && ledger.Archive.Include(ledger.State, session.Session.Leg.Trip)
                .Cdrs.TryGetValue(session.Session, out Cdr? cdr)
            && await service.FetchAsync(cdr, context.RequestAborted)
                ? service.Store.Find(session.Session) ?? session
                : session;
    }

    private static SignedValuesAnswer AnswerOf(SignedSession kept) => new(
        kept.Session.ToString(), kept.Home.Value, kept.Evse.ToString(),
        EnumNames.UpperSnake(kept.Verdict.Status.ToString()), kept.Verdict.Why, kept.EnergyWh,
        kept.Verdict.SignedWh, [.. (kept.Bundle?.Values ?? []).Select(each => each.Format)],
        SignedValueCheck.KeysOf(kept.Bundle?.Values ?? []).FirstOrDefault()?.Hash,
        kept.Bundle?.Hash);

    [GeneratedRegex(@"^[0-9a-f]{8,64}(/[0-9]{1,2}/[0-9])?\z")]
    private static partial Regex SessionForm();
}
