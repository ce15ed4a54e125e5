using System.CommandLine;
using System.Net;
using System.Security.Cryptography;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Node.Configuration;
using Tomada.Node.Keys;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada init</c>: writes a company's configuration and makes its keys.</summary>
internal static class InitCommand
{
    private const string Help =
        """
        Writes a company's configuration and keys into a new data directory. Where the node listens
        is chosen once and kept, so that stations, cars and companies find it after each start.
        Example: tomada init --data aratu --company br-aaa --name "Aratu Energia" \
                   --network nordeste --code caju-2026-mangue --founders 3 --interface eth0
        """;

    /// <summary>As an interface: no announcements; then there are seeds.</summary>
    private const string NoInterface = "none";

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<CompanyId> s_company = Options.Company();

    private static readonly Option<string> s_name =
        new("--name") { Description = "The company's name for people.", Required = true };

    private static readonly Option<string> s_network =
        new("--network") { Description = "The network's name.", Required = true };

    private static readonly Option<string?> s_code = new("--code")
    {
        Description =
            "The invitation code that the founders share; "
            + $"{NetworkConfig.CodeBytesMin} characters or more. A new one is made and told "
            + "when it is left out: the first company does so, the others write it here.",
    };

    private static readonly Option<bool> s_hideCode = new("--hide-code")
    {
        Description = "Writes a hash of the code into tomada.json instead of the code.",
    };

    private static readonly Option<int> s_founders = new("--founders")
    {
        Description = "How many companies found the network; 1 to 100.",
        DefaultValueFactory = _ => 3,
    };

    private static readonly Option<bool> s_simulated = new("--simulated")
    {
        Description =
            "The network's clock may run faster than the world's; for demonstrations only.",
    };

    private static readonly Option<AdmissionPolicy> s_admission = new("--admission")
    {
        Description = "Who lets newcomers in: the operator, or whoever proves the code "
            + "(invited) and was never a member.",
        DefaultValueFactory = _ => AdmissionPolicy.Operator,
    };

    private static readonly Option<IPAddress> s_group = new("--group")
    {
        Description = "IPv4 multicast group of the announcements.",
        DefaultValueFactory = _ => IPAddress.Parse("239.255.84.68"),
        CustomParser = result => OptionValue.Parse(result, IPAddress.Parse),
    };

    private static readonly Option<int> s_port = new("--port")
    {
        Description = "UDP port of the announcements.",
        DefaultValueFactory = _ => 8468,
    };

    private static readonly Option<string> s_interface = new("--interface")
    {
        Description = "Name or address of the interface where companies find and reach each "
            + "other, for example eth0; lo stays on this machine, none announces nothing.",
        DefaultValueFactory = _ => "lo",
    };

    private static readonly Option<HostPort[]> s_seeds = new("--seed")
    {
        Description = "Another node's peer endpoint, host:port, where multicast does not reach; "
            + "may be given several times.",
        CustomParser = result =>
            [.. result.Tokens.Select(
                each => OptionValue.Parse(result, HostPort.Parse, each.Value)!)],
    };

    private static readonly Option<HostPort?> s_advertise = new("--advertise")
    {
        Description = "Where the other nodes shall connect, host:port, when that is not where "
            + "this one listens.",
        CustomParser = result => OptionValue.Parse(result, HostPort.Parse),
    };

    private static readonly Option<IPEndPoint?> s_peer =
        Listen("--peer", "other companies' nodes", "the address of --interface");

    private static readonly Option<IPEndPoint?> s_mqtt =
        Listen("--mqtt", "the company's cars and stations", "this machine alone");

    private static readonly Option<IPEndPoint?> s_http =
        Listen("--http", "the page and the public API", "this machine alone");

    private static readonly Option<PageOrigin?> s_page = new("--page")
    {
        Description = "Where people open the page, as https://aratu.example, when a web proxy "
            + "stands in front of --http.",
        CustomParser = result => OptionValue.Parse(result, PageOrigin.Parse),
    };

    private static readonly Option<IPEndPoint?> s_control =
        Listen("--control", "the company's own control API", "this machine alone");

    public static Command Create()
    {
        Command command = new("init", Help)
        {
            s_data, s_company, s_name, s_network, s_code, s_hideCode, s_founders, s_simulated,
            s_admission, s_group, s_port, s_interface, s_seeds, s_advertise, s_peer, s_mqtt, s_http,
            s_page, s_control,
        };
        command.SetAction(parsed => Init(
            parsed.GetRequiredValue(s_data).FullName,
            parsed.GetValue(s_code) is null,
            parsed.GetValue(s_hideCode),
            ConfigOf(parsed)));
        return command;
    }

    private static NodeConfig ConfigOf(ParseResult parsed)
    {
        FreeAddresses free = FreeAddresses.Draw();
        string @interface = parsed.GetRequiredValue(s_interface);
        MulticastConfig? multicast = @interface == NoInterface ? null : new MulticastConfig(
            parsed.GetRequiredValue(s_group), parsed.GetRequiredValue(s_port), @interface);
        HostPort? advertise = parsed.GetValue(s_advertise);
        return new NodeConfig(
            parsed.GetRequiredValue(s_company),
            parsed.GetRequiredValue(s_name),
            new NetworkConfig(
                parsed.GetRequiredValue(s_network),
                parsed.GetValue(s_code) ?? NewCode(),
                null,
                parsed.GetRequiredValue(s_founders),
                parsed.GetValue(s_simulated),
                parsed.GetValue(s_admission)),
            multicast,
            new ListenConfig(
                parsed.GetValue(s_peer) ?? free.Peer(multicast?.Interface, advertise is not null)),
            new MqttConfig(MqttMode.Embedded, parsed.GetValue(s_mqtt) ?? free.Mqtt),
            new ListenConfig(parsed.GetValue(s_http) ?? free.Http),
            new ListenConfig(parsed.GetValue(s_control) ?? free.Control),
            parsed.GetValue(s_seeds) is { Length: > 0 } some ? [.. some] : null,
            advertise,
            Page: parsed.GetValue(s_page));
    }

    /// <summary>
    /// Writes configuration and keys; an existing directory with either is left as it is.
    /// </summary>
    private static int Init(string directory, bool tellsCode, bool hidesCode, NodeConfig config)
    {
        if (File.Exists(Path.Combine(directory, NodeConfig.FileName)) || NodeKeys.Exist(directory))
        {
            throw UserException.Configuration(
                $"{directory} is a data directory already; nothing was changed.");
        }

        // The file's own reader judges the values, so that init never writes what node refuses.
        byte[] json = NodeConfig.Codec.EncodeJson(config);
        if (!NodeConfig.TryParse(json, out _, out string? why))
        {
            throw new UserException(ExitCodes.Usage, why);
        }

        (hidesCode ? config with { Network = HashedOf(config.Network) } : config).Save(directory);
        using NodeKeys keys = NodeKeys.Create(directory, config.Company, TimeProvider.System);
        ControlToken.LoadOrCreate(directory);
        Console.WriteLine($"{config.Company}: identity key {keys.IdentityKey}");
        if (tellsCode)
        {
            Console.WriteLine(
                $"Invitation code, for the other companies alone: {config.Network.Code}");
        }

        Console.WriteLine($"Start its node with: tomada node --data {ShellWord.Of(directory)}");
        Console.WriteLine(config.Page is { } page
            ? $"Its page, when the network is formed: {page}/"
            : config.Http.Listen.Port == 0
            ? "It says where its page is when the network is formed."
            : $"Its page, when the network is formed: {PageAddress.Of(config.Http.Listen)}");
        return ExitCodes.Passed;
    }

    private static NetworkConfig HashedOf(NetworkConfig network) => network with
    {
        Code = null,
        CodeHash = InvitationHash.Of(network.Name, network.Code!),
    };

    /// <summary>A hundred bits that can be read out over a telephone.</summary>
    private static string NewCode() => string.Join('-', Enumerable.Range(0, 4).Select(
        _ => RandomNumberGenerator.GetString("abcdefghjkmnpqrstuvwxyz23456789", 5)));

    private static Option<IPEndPoint?> Listen(string name, string what, string otherwise) =>
        new(name)
        {
            Description = $"Address and port for {what}. Default: {otherwise}, at a free port that "
                + "is kept; port 0 takes another one at each start.",
            CustomParser = result => OptionValue.Parse(result, IPEndPoint.Parse),
        };
}
