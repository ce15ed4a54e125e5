using Tomada.Api.Control;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Roaming.Disputes;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes for the statements that companies write in disputes.</summary>
internal sealed class DisputeStatementEndpoints(DisputeStatements statements, LedgerClient ledger)
{
    private static readonly ControlParameter s_hash = new(
        "hash", typeof(string), "A dispute's `evidence` or `answer`, or a payment's `denial`.");

    private static readonly ControlParameter s_company =
        new("company", typeof(string), "The statement's author. Default: this company.");

    public static void Map(ControlRoutes routes, Func<DisputeStatementEndpoints> self)
    {
        routes.Post(
            new("/dispute-statements", "addDisputeStatement", StaffRole.Money,
                "Store a statement for a dispute, and get its hash for the transaction."),
            (DisputeStatementRequest request, HttpContext context) =>
            {
                DisputeStatement added = self().Add(request);
                StaffGuard.SetLogSubject(context, added.Hash.ToString());
                return Describe(added);
            });
        routes.Get(
            new("/dispute-statements/{hash}", "getDisputeStatement", StaffRole.Look,
                "Get a company's statement in a dispute.", s_hash, s_company),
            context => self().FetchAsync(context));
    }

    private DisputeStatement Add(DisputeStatementRequest request) =>
        statements.Add(RequireText(request.Text), request.FileHash);

    private static string RequireText(string written)
    {
        const int Max = DisputeLimits.StatementCharsMax;
        string text = written.Trim();
        return text.Length is > 0 and <= Max
            ? text
            : throw ControlProblem.BadRequest(
                $"The statement has {text.Length} characters. Write 1 to {Max}.",
                $"A justificativa tem {text.Length} caracteres. Escreva de 1 a {Max}.");
    }

    private async Task<DisputeStatementAnswer> FetchAsync(HttpContext context)
    {
        if (!Digest.TryParse(s_hash.Text(context), out Digest hash))
        {
            throw ControlProblem.Invalid(
                s_hash.Name, s_hash.Text(context)!, "64 lower-case hexadecimal digits");
        }

        CompanyId author = ledger.Self;
        if (s_company.Text(context) is { } named && !CompanyId.TryParse(named, out author))
        {
            throw ControlProblem.Invalid(s_company.Name, named, CompanyId.Allowed);
        }

        (DisputeStatement? found, bool isUnreachable) = await statements.FetchAsync(
            hash, author, ledger.State.Members.Keys, context.RequestAborted);
        return found is null
            ? new DisputeStatementAnswer(hash, isUnreachable ? "UNREACHABLE" : "NONE", null, null)
            : Describe(found);
    }

    private static DisputeStatementAnswer Describe(DisputeStatement statement) =>
        new(statement.Hash, "FOUND", statement.Text, statement.FileHash);
}
