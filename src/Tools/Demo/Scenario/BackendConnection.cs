using Tomada.Api.Control;
using Tomada.OcpiSimulator;

namespace Tomada.Demo.Scenario;

/// <summary>Connects a simulated OCPI backend to its company's node.</summary>
public static class BackendConnection
{
    /// <summary>The name of the connection in the node.</summary>
    public const string Name = "central";

    /// <summary>Returns the options of a backend with the company's name and party ID.</summary>
    public static BackendOptions OptionsOf(DemoCompany company, BackendRoles roles) => new()
    {
        Party = company.Id.Value.ToUpperInvariant(),
        Name = company.Name,
        Roles = roles,
    };

    /// <summary>Opens the node's OCPI port on loopback, and completes the handshake.</summary>
    public static async Task AddAsync(
        DemoCompany company, SimulatedBackend backend, CancellationToken stop,
        params OcpiSettingValue[] settings)
    {
        BackendRoles roles = backend.Options.Roles;
        await company.Control.ListenOcpiAsync(new OcpiListenRequest("127.0.0.1:0"), stop);
        await company.Control.AddOcpiAsync(
            new AddOcpiRequest(
                Name, [backend.Options.Party],
                Role: roles == BackendRoles.Both ? null : roles.ToString(), Settings: settings,
                Url: backend.VersionsUrl.AbsoluteUri, Token: backend.TokenA),
            stop);
    }
}
