using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Primitives;
using Tomada.Primitives.Encoding;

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

    /// <summary>Reads a ledger record from a response of the node.</summary>
    public static T Read<T>(JsonElement json, Codec<T> codec) =>
        codec.TryReadJson(json, out T? value, out string? why)
            ? value
            : throw UserException.Failed(
                $"cannot read the node's response ({why}); use the same version as the node");

    /// <summary>Counts the members other than the given companies.</summary>
    public int MembersExcept(params CompanyId[] parties) =>
        Status.Members.Except(parties.Select(each => each.Value)).Count();

    /// <summary>Returns the votes that decide a matter between two companies at once.</summary>
    public int MajorityWithout(CompanyId one, CompanyId other) =>
        (MembersExcept(one, other) / 2) + 1;
}
