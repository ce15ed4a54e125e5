using System.Net;
using System.Security.Cryptography;

namespace Tomada.Golden.Tests;

/// <summary>Prepares stored data directories for processes of today's program.</summary>
internal static class StoredNodes
{
    /// <summary>Returns the companies of an archive, ready to start on a clock.</summary>
    public static Company[] Prepare(Unpacked unpacked, StartupHook.ShiftedClock clock)
    {
        // A multicast group of their own keeps them apart from other runs of the same test.
        string group = new IPAddress([239, 255, .. RandomNumberGenerator.GetBytes(2)]).ToString();
        int port = Ports.Reserve();
        Company[] all = [.. unpacked.Companies.Select(id => new Company(id, unpacked["running"]))];
        foreach (Company company in all)
        {
            Directory.CreateDirectory(company.Folder);
            Directory.Move(unpacked[company.Id], company.Data);
            JsonNode config = JsonNode.Parse(File.ReadAllText(company.Configuration))!;
            config["multicast"]!["group"] = group;
            config["multicast"]!["port"] = port;
            config["ocpp"]?["listen"] = "127.0.0.1:0";
            File.WriteAllText(company.Configuration, config.ToJsonString());
            company.ChangePorts();

            // A native executable ignores the hook that shifts the clock.
            company.Program = Path.Combine(AppContext.BaseDirectory, "tomada.dll");
            company.Variables = clock.Variables;
        }

        return all;
    }
}
