using System.Text;
using Tomada.Api;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Node.Configuration;

namespace Tomada.Demo.Scenario;

/// <summary>The directory of a test network that a developer keeps.</summary>
public static class PlayFolder
{
    public const string FileName = "sandbox.env";

    private const string LockName = "sandbox.lock";

    /// <summary>Creates or opens the directory, and keeps other runs out of it.</summary>
    internal static FileStream Lock(string folder)
    {
        string file = Path.Combine(folder, LockName);
        if (!File.Exists(file) && Directory.Exists(folder)
            && Directory.EnumerateFileSystemEntries(folder).Any())
        {
            throw UserException.Configuration(
                $"{folder} has other files. Give --data an empty or a new directory.");
        }

        try
        {
            PrivateFiles.CreateDirectory(folder);
            return new FileStream(file, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw UserException.Configuration(
                $"Cannot use {folder}. Check that 'tomada play' is not running there already. "
                + refused.Message);
        }
    }

    /// <summary>Enrolls a car for the developer's programs, and writes the variables.</summary>
    /// <returns>The file.</returns>
    internal static async Task<string> WriteAsync(DemoWorld world, CancellationToken stop)
    {
        DemoCompany home = world.A;
        (CarConfig car, _) = await DemoCar.ConfigureAsync(
            home, "my-car", "Developer", world.Data, world.Cables, stop);
        NodeEndpoints node = home.Endpoints;
        string file = Path.Combine(world.Folder, FileName);
        AtomicFile.Replace(file, Encoding.UTF8.GetBytes($"""
            SANDBOX_COMPANY={home.Id}
            SANDBOX_PUBLIC_URL=http://{node.Http}
            SANDBOX_CONTROL_URL=http://{node.Control}/control/v1
            SANDBOX_CONTROL_TOKEN={ControlToken.LoadOrCreate(home.DataDirectory)}
            SANDBOX_BROKER=mqtt://{node.Mqtt}
            SANDBOX_CAR={car.Id}
            SANDBOX_CAR_SECRET={car.Secret}

            """));
        return file;
    }

    /// <summary>Returns the configuration from an earlier run, or null.</summary>
    internal static NodeConfig? FindConfig(DemoCompany company) =>
        NodeConfig.TryLoadFile(company.DataDirectory, out NodeConfig? config, out _)
            ? config
            : null;
}
