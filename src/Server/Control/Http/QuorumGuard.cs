using Tomada.Consensus;
using Tomada.Ledger;
using Tomada.Node.Chain;
using Tomada.Node.Common;
using Tomada.Node.Peers;
using Tomada.Primitives;

namespace Tomada.Node.Control.Http;

/// <summary>Rejects a form of the staff app at once if no block can be decided.</summary>
internal sealed class QuorumGuard(LedgerClient ledger, PeerNetwork peers, HealthMonitor health)
{
    /// <exception cref="ControlProblemException">There is no quorum.</exception>
    public void Require()
    {
        // The links are known at once, whereas the health checks allow for a restart.
        HealthProblem[] problems = [.. health.Problems];
        bool isReported = problems.Any(each => each.Code == HealthCodes.NoQuorum);
        MemberRecord[] members = [.. ledger.State.Members.Values];
        string[] missing =
        [
            .. from each in members
               where IsUnreachable(each.Company) || (isReported && IsNotVoting(each.Company))
               select $"{each.Name} ({each.Company})",
        ];
        if (missing.Length > Quorum.CrashesSurvived(members.Length))
        {
            if (isReported && IsNotVoting(ledger.Self))
            {
                throw ControlProblem.NotReady(
                    "Nothing was submitted, because your own node is not voting, as after a "
                    + "restore. The dashboard shows the cause under Needs attention.",
                    "Nada foi enviado, porque o seu próprio nó não está votando, como após uma "
                    + "restauração. O painel mostra a causa em Requer atenção.");
            }

            string names = string.Join(", ", missing);
            int votes = Quorum.Votes(members.Length);
            throw ControlProblem.NotReady(
                $"Nothing was submitted, because the network has no quorum. It needs {votes} of "
                + $"{members.Length} members. Unreachable or not voting: {names}. Contact them, "
                + "and try again when they are back.",
                $"Nada foi enviado, porque a rede está sem quórum. Ela precisa de {votes} de "
                + $"{members.Length} membros. Sem conexão ou sem votar: {names}. Entre em contato "
                + "e tente novamente quando a conexão voltar.");
        }

        bool IsUnreachable(CompanyId member) =>
            member != ledger.Self && !peers.Reachable.Contains(member);

        bool IsNotVoting(CompanyId member) => problems.Any(
            each => each.Code == HealthCodes.MemberNotVoting && each.Subject == member.Value);
    }
}
