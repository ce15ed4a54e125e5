using Tomada.Api.Control;
using Tomada.Primitives;

namespace Tomada.Cli.Publish;

/// <summary>The company's running node, with the facts that most commands need.</summary>
internal sealed record CompanyNode(
    ControlClient Control, StatusAnswer Status, CompanyNames Names, CancellationToken Stop)
{
    public CompanyId Self => CompanyId.Parse(Status.Company);

    public static async Task<CompanyNode> ReadAsync(ControlClient control, CancellationToken stop)
    {
        StatusAnswer status = await control.StatusAsync(stop);
        NetworkAnswer network = await control.NetworkAsync(stop);
        return new CompanyNode(control, status, new CompanyNames(network.Names), stop);
    }

    /// <summary>Counts the members other than the given companies.</summary>
    public int MembersExcept(params CompanyId[] parties) =>
        Status.Members.Except(parties.Select(each => each.Value)).Count();

    /// <summary>Returns the votes that decide a matter between two companies at once.</summary>
    public int MajorityWithout(CompanyId one, CompanyId other) =>
        (MembersExcept(one, other) / 2) + 1;
}
