using System.Net;
using System.Net.Sockets;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Configuration;
using Tomada.Node.Control.Staff;
using Tomada.Node.Keys;
using Tomada.Node.Peers;
using Tomada.Node.Peers.Authentication;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;

namespace Tomada.Node.Hosting.Setup;

/// <summary>What the command line decides about a set-up.</summary>
/// <param name="Directory">The new data directory.</param>
/// <param name="Draft">The configuration of a sole founder, without its names.</param>
/// <param name="HasFixedPeer">Whether peer.listen stays, whatever address the form has.</param>
/// <param name="Initialize">Writes the configuration and keys, as <c>tomada init</c> does.</param>
public sealed record SetupOptions(
    string Directory, NodeConfig Draft, bool HasFixedPeer, Action<NodeConfig> Initialize)
{
    /// <summary>Whether http.listen stays, even if the form has a public URL.</summary>
    public bool HasFixedHttp { get; init; }

    /// <summary>The backup directory that the form proposes.</summary>
    public string BackupDirectory { get; init; } =
        $"{Path.TrimEndingDirectorySeparator(Directory)}-backups";
}

/// <summary>Checks a set-up form, and then creates the company's data directory.</summary>
public static class CompanySetup
{
    /// <summary>A joining node must never create a network by itself, as a sole founder does.
    /// </summary>
    public const int FoundersWhenJoining = 3;

    private const string TrialKeysFolder = "setup.new";

    /// <summary>Returns whether a directory has nothing of a node or a follower.</summary>
    public static bool IsNeeded(string directory) =>
        !Directory.Exists(directory) || UnfinishedSetup.IsIn(directory) || !(
            File.Exists(Path.Combine(directory, NodeConfig.FileName))
            || Directory.Exists(NodeKeys.FolderOf(directory))
            || FollowerMark.WhyNotForCompany(directory) is not null
            || Directory.EnumerateFiles(directory, "*.db").Any());

    /// <summary>Creates the company. After a failure, nothing is left.</summary>
    /// <exception cref="SetupRejectedException">The owner must correct a field.</exception>
    internal static async Task<SetupResponse> CreateAsync(
        SetupForm form, SetupOptions options, TimeProvider wall, ILogger logger,
        CancellationToken stop)
    {
        (NodeConfig config, JoinInvitation? invitation) = SetupFields.Read(form, options);
        string? administrator = SetupFields.ReadAdministrator(form);
        RequireFreePeerPort(config);
        if (form is { Url: not null, SkipUrlTest: false } && config.OnePortUrl is { } url)
        {
            await UrlTest.RunAsync(url, WithEnvironment(config).Http.Listen, logger, stop);
        }

        string directory = options.Directory;
        using UnfinishedSetup setup = UnfinishedSetup.Begin(directory);
        if (invitation is not null)
        {
            await TryInvitationAsync(directory, config, invitation, wall, stop);
        }

        string? backups = form.Backup ? SetupBackups.Prepare(form.BackupDirectory, options) : null;
        options.Initialize(config);
        using (NodeStore store = NodeHost.OpenStore(directory))
        {
            invitation?.WriteTo(store);
        }

        SetupResponse response = await InviteAsync(directory, config, administrator, wall, logger);
        if (backups is not null)
        {
            string passphrase = SetupBackups.CreatePassphrase();
            SetupBackups.Protect(directory, backups, passphrase, same => same);
            response = response with { BackupDirectory = backups, Passphrase = passphrase };
        }

        setup.Finish();
        return response;
    }

    /// <summary>Returns the plan of a restore, and a sign-in code once it is performed.</summary>
    internal static async Task<SetupResponse> RestoreAsync(
        SetupForm form, SetupOptions options, TimeProvider wall, ILogger logger,
        CancellationToken stop)
    {
        using UnfinishedSetup setup = UnfinishedSetup.Begin(options.Directory);
        RestorePlan plan = await SetupBackups.RestoreAsync(form, options, wall, stop);
        if (form.Until is null)
        {
            return new(Restore: plan);
        }

        SetupResponse response =
            await InviteAsync(options.Directory, options.Draft, null, wall, logger);
        setup.Finish();
        return response with { Restore = plan };
    }

    /// <summary>Applies the variables, which can move the node's listeners.</summary>
    internal static NodeConfig WithEnvironment(NodeConfig config) => NodeConfig.TryParse(
        NodeConfig.Codec.EncodeJson(config), out NodeConfig? effective, out string? why,
        EnvironmentSettings.ReadProcess())
        ? effective
        : throw UserException.Configuration($"A TOMADA_ variable is invalid: {why}");

    private static async Task<SetupResponse> InviteAsync(
        string directory, NodeConfig config, string? administrator, TimeProvider wall,
        ILogger logger)
    {
        await using StaffServices staff = new(directory, config, wall, logger);
        return new(
            SignInCode: (await staff.SignIns.CreateLinkAsync(StaffRoles.LinkDefault)).Code,
            InvitationCode: administrator is { } name
                ? (await staff.Accounts.InviteAsync(name, StaffRoles.All, isReset: false)).Code
                : null);
    }

    private static void RequireFreePeerPort(NodeConfig config)
    {
        IPEndPoint listen = config.Peer.Listen;
        IPEndPoint?[] others = [config.Http.Listen, config.Mqtt.Listen, config.Metrics?.Listen];
        SetupRejectedException taken = new("address", "taken", $"{listen.Port}");
        if (listen.Port > 0 && others.Any(each => each?.Port == listen.Port))
        {
            throw taken;
        }

        try
        {
            using Socket socket = new(listen.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(listen);
        }
        catch (SocketException)
        {
            throw taken;
        }
    }

    /// <summary>Greets the members with keys that are discarded, and never become a candidate's.
    /// </summary>
    private static async Task TryInvitationAsync(
        string directory, NodeConfig config, JoinInvitation invitation, TimeProvider wall,
        CancellationToken stop)
    {
        HostPort[] addresses = [.. invitation.Peers.Union(config.Seeds ?? [])];
        string folder = Path.Combine(directory, TrialKeysFolder);
        Greeting[] greetings;
        try
        {
            NodeKeys.Generate(folder, config.Company, wall);
            using NodeKeys keys = NodeKeys.LoadFolder(folder);
            greetings = await MemberProbe.GreetAsync(addresses, config, keys, wall, stop);
        }
        finally
        {
            PrivateFiles.DeleteDirectory(folder);
        }

        PeerRefusal?[] refusals =
        [
            .. greetings.Where(each => each.Hello.Network?.Digest == invitation.Network)
                .Select(each => each.Refusal),
        ];
        if (refusals.Contains(PeerRefusal.Self))
        {
            throw new SetupRejectedException("company", "taken");
        }

        if (refusals.Contains(null))
        {
            return;
        }

        if (refusals.Contains(PeerRefusal.Tag))
        {
            throw new SetupRejectedException("code", "wrong");
        }

        string reason = addresses.Length == 0 ? "missing" : "unreachable";
        throw new SetupRejectedException("seed", reason, [.. addresses.Select(each => $"{each}")]);
    }
}
