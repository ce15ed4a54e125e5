using System.Net;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Logging.Abstractions;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Chain;
using Tomada.Node.Configuration;

namespace Tomada.Node.Hosting.Setup;

/// <summary>
/// Makes the backup with which the set-up ends. No route of a running node returns one, because it
/// holds the company's keys.
/// </summary>
internal static class FirstBackup
{
    // About 120 bits, in characters that cannot be confused on paper.
    private const string Alphabet = "abcdefghjkmnpqrstuvwxyz23456789";
    private const int Groups = 5;
    private const int GroupLength = 5;

    public static async Task<SetupResponse> AddAsync(
        SetupResponse response, string directory, bool isFounder, TimeProvider wall,
        CancellationToken stop)
    {
        if (isFounder)
        {
            await CreateNetworkAsync(directory, wall, stop);
        }

        string passphrase = string.Join('-', Enumerable.Range(0, Groups).Select(
            _ => RandomNumberGenerator.GetString(Alphabet, GroupLength)));
        using MemoryStream file = new();
        new BackupMaker(directory, (_, _, _) => stop.ThrowIfCancellationRequested(), wall)
            .Run(file, Encoding.ASCII.GetBytes(passphrase));
        return response with { Backup = file.ToArray(), Passphrase = passphrase };
    }

    /// <summary>A sole founder's backup without the genesis would create a second network.
    /// </summary>
    private static async Task CreateNetworkAsync(
        string directory, TimeProvider wall, CancellationToken stop)
    {
        if (!NodeConfig.TryLoad(directory, out NodeConfig? config, out string? why))
        {
            throw UserException.Configuration(why);
        }

        if (config is not { Network.Founders: 1, Standby: null })
        {
            return;
        }

        // The set-up still listens on the address of the control API.
        config = config with { Control = new(new IPEndPoint(IPAddress.Loopback, 0)) };
        using CancellationTokenSource started =
            CancellationTokenSource.CreateLinkedTokenSource(stop);
        await NodeHost.RunVoterAsync(
            new(directory, config, wall, SnapshotLook.Default), NullLoggerFactory.Instance,
            _ => started.Cancel(), started.Token);
    }
}
