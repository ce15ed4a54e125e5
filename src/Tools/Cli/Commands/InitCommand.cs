using System.CommandLine;
using System.Net;
using System.Security.Cryptography;
using Tomada.Common;
using Tomada.Demo.Cars;
using Tomada.Ledger;
using Tomada.Node.Backup;
using Tomada.Node.Configuration;
using Tomada.Node.Devices;
using Tomada.Node.Hosting;
using Tomada.Node.Hosting.Setup;
using Tomada.Node.Keys;
using Tomada.Node.Peers.Bootstrap;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Cli.Commands;

/// <summary><c>tomada init</c>: writes a company's configuration and makes its keys.</summary>
internal static class InitCommand
{
    private const string Help =
        """
        Create a data directory with a company's configuration and keys.

        The command writes tomada.json, keys/ and control.token. It picks free ports for the
        addresses that you leave out and saves them, so they stay the same after a restart. The
        first company omits --code and gives the generated invitation code to the others.

        Examples:
          tomada init --data aratu --company br-aaa --name "Aratu Energia" --network nordeste
          tomada init --data baoba --company br-bbb --name "Baobá Recarga" \
              --network nordeste --code CODE --host baoba.example --seed aratu.example:8443
        """;

    /// <summary>The interface name that turns multicast off.</summary>
    private const string NoInterface = "none";

    private static readonly Option<DirectoryInfo> s_data = Options.Data();

    private static readonly Option<CompanyId> s_company = Options.Company();

    private static readonly Option<string> s_name =
        new("--name") { Description = "The company's display name.", Required = true };

    private static readonly Option<string?> s_network = new("--network")
    {
        Description = "The network's name. Every member must use the same one. Required unless you "
            + "give --join.",
    };

    private static readonly Option<JoinInvitation?> s_join = new("--join")
    {
        HelpName = "invitation",
        Description = "Join an existing network with the line from 'tomada network invite'. It "
            + "needs --code. Default: create a network with the other founders.",
        CustomParser = result => OptionValue.Parse(result, ReadInvitation),
    };

    private static readonly Option<string?> s_code = new("--code")
    {
        Description =
            $"The invitation code that all members share, at least {NetworkConfig.CodeBytesMin} "
            + "characters. Default: generate a code and print it.",
    };

    private static readonly Option<bool> s_hideCode = new("--hide-code")
    {
        Description = "Store a hash of the invitation code in tomada.json instead of the code.",
    };

    private static readonly Option<int> s_founders = new("--founders")
    {
        Description = "The number of companies that create the network, 1 to 100.",
        DefaultValueFactory = _ => 3,
    };

    private static readonly Option<Currency?> s_currency = new("--currency")
    {
        HelpName = "code",
        Description = "A new network's main currency, such as BRL, which scales its credit limit. "
            + "Default: the other founders' choice, or else EUR.",
        CustomParser = result =>
            OptionValue.Parse(result, text => (Currency?)Currency.Parse(text.ToUpperInvariant())),
    };

    private static readonly Option<string?> s_timeZone = new("--time-zone")
    {
        HelpName = "zone",
        Description = "The zone in which a new network's months end, such as America/Bahia. No "
            + "member can then close a period early. Default: the other founders' choice, or else "
            + "months end in UTC and members can close early.",
    };

    private static readonly Option<bool> s_restrictedAudit = new("--restricted-audit")
    {
        Description = "Let only members and admitted auditors read a new network's ledger. Every "
            + "founder must make the same choice. Default: anyone can read the place, time and "
            + "price of each roaming session, and of each trip a day after it ends, without names.",
    };

    private static readonly Option<bool> s_simulated = new("--simulated")
    {
        Description =
            "Let the members speed up the ledger clock with the rule clockFactor. For demos and "
            + "tests only.",
    };

    private static readonly Option<AdmissionPolicy> s_admission = new("--admission")
    {
        HelpName = "policy",
        Description = "How this company votes on new members: by 'tomada network approve' "
            + "(operator), or automatically for any new company that proves the invitation code "
            + "(invited).",
        DefaultValueFactory = _ => AdmissionPolicy.Operator,
    };

    private static readonly Option<IPAddress> s_group = new("--group")
    {
        Description = "The IPv4 multicast group for discovering other nodes.",
        DefaultValueFactory = _ => IPAddress.Parse("239.255.84.68"),
        CustomParser = result => OptionValue.Parse(result, IPAddress.Parse),
    };

    private static readonly Option<int> s_port = new("--port")
    {
        Description = "The UDP port for discovering other nodes.",
        DefaultValueFactory = _ => 8468,
    };

    private static readonly Option<string> s_interface = new("--interface")
    {
        Description = "The name or address of the network interface on which nodes discover and "
            + "reach each other, such as eth0. 'lo' stays on this machine. 'none' turns multicast "
            + "off.",
        DefaultValueFactory = _ => "lo",
    };

    private static readonly Option<HostPort[]> s_seeds = new("--seed")
    {
        HelpName = "address",
        Description = "The public URL or peer address (host:port) of another node that multicast "
            + "does not reach. Repeat the option for several nodes. Default: none.",
        CustomParser = result =>
            [.. result.Tokens.Select(
                each => OptionValue.Parse(result, HostPort.ParsePeer, each.Value)!)],
    };

    private static readonly Option<HostPort?> s_advertise = new("--advertise")
    {
        HelpName = "address",
        Description = "The address (host:port) at which other nodes connect to this one, for "
            + "example behind NAT. Without --peer, the node listens on its port at all addresses. "
            + "Default: the address of --peer.",
        CustomParser = result => OptionValue.Parse(result, HostPort.Parse),
    };

    private static readonly Option<HostAddresses?> s_host = new("--host")
    {
        HelpName = "name",
        Description = "The DNS name or IP address at which other machines reach this one. The node "
            + $"then serves other nodes on port {HostAddresses.PeerPort}, devices with TLS on "
            + $"{HostAddresses.MqttPort}, and the explorer on {HostAddresses.HttpPort}. Default: "
            + "only this machine can connect.",
        CustomParser = result => OptionValue.Parse(result, HostAddresses.Parse),
    };

    private static readonly Option<IPEndPoint?> s_peer =
        Listen("--peer", "other companies' nodes", "the address of --interface");

    private static readonly Option<IPEndPoint?> s_mqtt =
        Listen("--mqtt", "the MQTT broker", "127.0.0.1");

    private static readonly Option<IPEndPoint?> s_http =
        Listen("--http", "the web apps and the public API", "127.0.0.1");

    private static readonly Option<PageOrigin?> s_page = new("--page")
    {
        HelpName = "url",
        Description = "The public URL of the web apps behind a reverse proxy, such as "
            + "https://aratu.example. Default: the address of --http.",
        CustomParser = result => OptionValue.Parse(result, PageOrigin.Parse),
    };

    private static readonly Option<PageOrigin?> s_publicUrl = new("--public-url")
    {
        HelpName = "url",
        Description = "The one URL for the web apps, other nodes, OCPP and OCPI, such as "
            + "https://aratu.example. It replaces --page. The node then expects a reverse proxy on "
            + $"this machine, and --http defaults to {PageAddress.BehindProxy}. Default: none.",
        CustomParser = result => OptionValue.Parse(result, PageOrigin.Parse),
    };

    private static readonly Option<IPNetwork[]> s_proxies = new("--trusted-proxy")
    {
        HelpName = "range",
        Description = "The IP address or range of your reverse proxy, so that limits apply to each "
            + "visitor. Repeat the option for several proxies. Default: none.",
        CustomParser = result =>
            [.. result.Tokens.Select(
                each => OptionValue.Parse(result, AddressCodec.ParseRange, each.Value))],
    };

    private static readonly Option<IPEndPoint?> s_control =
        Listen("--control", "the control API and the staff app", "127.0.0.1");

    private static readonly Option<IPEndPoint?> s_metrics = new("--metrics")
    {
        HelpName = "address",
        Description = "The IP:port that serves /metrics for Prometheus, such as 127.0.0.1:9464. "
            + "Port 0 picks a new port at each start. Default: off.",
        CustomParser = result => OptionValue.Parse(result, IPEndPoint.Parse),
    };

    private static readonly Option<bool> s_ifMissing = new("--if-missing")
    {
        Description = "If the directory already belongs to this company and network, keep it as it "
            + "is and exit with code 0. Default: an existing data directory is an error.",
    };

    /// <summary>The options that <c>tomada start</c> shares, for what its form does not ask.
    /// </summary>
    public static Option[] NodeOptions =>
    [
        s_hideCode, s_simulated, s_admission, s_group, s_port, s_interface, s_seeds, s_advertise,
        s_peer, s_mqtt, s_http, s_publicUrl, s_page, s_proxies, s_control, s_metrics,
    ];

    public static Command Create()
    {
        Command command = new("init", Help)
        {
            s_data, s_company, s_name, s_network, s_join, s_code, s_founders, s_currency,
            s_timeZone, s_restrictedAudit, s_host,
        };
        Array.ForEach([.. NodeOptions, s_ifMissing], command.Options.Add);
        command.SetAction(parsed =>
        {
            string directory = parsed.GetRequiredValue(s_data).FullName;
            bool hasConfig = File.Exists(Path.Combine(directory, NodeConfig.FileName))
                && !UnfinishedSetup.IsIn(directory);
            CompanyId company = parsed.GetRequiredValue(s_company);
            JoinInvitation? invitation = parsed.GetValue(s_join);
            string? code = parsed.GetValue(s_code);
            string network = NameOfNetwork(parsed.GetValue(s_network), invitation, code);
            if (hasConfig && parsed.GetValue(s_ifMissing))
            {
                return Keep(directory, company, network);
            }

            NodeConfig config = ConfigOf(
                parsed, company, parsed.GetRequiredValue(s_name), network, code,
                invitation is null
                    ? parsed.GetRequiredValue(s_founders)
                    : CompanySetup.FoundersWhenJoining);
            config = config with
            {
                Network = config.Network with
                {
                    Currency = parsed.GetValue(s_currency),
                    TimeZone = parsed.GetValue(s_timeZone),
                    RestrictedAudit = parsed.GetValue(s_restrictedAudit) ? true : null,
                },
            };
            Validate(config);
            using UnfinishedSetup setup = UnfinishedSetup.Begin(directory);
            Init(directory, code is null, parsed.GetValue(s_hideCode), config);
            if (invitation is not null)
            {
                Join(directory, config, invitation);
            }

            setup.Finish();
            return PrintNextSteps(directory, config);
        });
        return command;
    }

    private static JoinInvitation ReadInvitation(string text) =>
        !JoinInvitation.TryParse(text, out JoinInvitation? invitation, out string? why)
            ? throw new FormatException(why)
        : invitation.Breaks is null ? invitation
        : throw new FormatException(
            "the invitation leads across a break in the log, which you must confirm. Run init with "
            + "--network instead, start the node, and use 'tomada network join'");

    private static string NameOfNetwork(string? named, JoinInvitation? invitation, string? code) =>
        invitation is null ? named ?? throw UserException.Usage(
            "Give --network to create a network, or --join to join one.")
        : code is null ? throw UserException.Usage(
            "--join needs --code. Ask the member that invited you for it.")
        : (named ?? invitation.Name) == invitation.Name ? invitation.Name
        : throw UserException.Usage(
            $"The invitation is for '{invitation.Name}', so omit --network.");

    private static void Join(string directory, NodeConfig config, JoinInvitation invitation)
    {
        using NodeStore store = NodeHost.OpenStore(directory);
        invitation.WriteTo(store);
        Console.WriteLine("Send the identity key to the members, who vote once your node runs.");
        if (invitation.IsReachable && config.Advertised is null
            && IPAddress.IsLoopback(config.Peer.Listen.Address))
        {
            Console.Error.WriteLine(
                "tomada: warning: no other machine can connect to this node, and only one member "
                + "can do without that.\nDelete the new directory, and repeat the command with "
                + "--host.");
        }
    }

    /// <summary>Applies <see cref="NodeOptions"/> to a company that a form describes later.
    /// </summary>
    public static SetupOptions PrepareSetup(ParseResult parsed, string directory)
    {
        const string Placeholder = "zz-000";
        NodeConfig draft = ConfigOf(
            parsed, CompanyId.Parse(Placeholder), Placeholder, Placeholder, code: null,
            founders: 1);
        Validate(draft);
        bool hidesCode = parsed.GetValue(s_hideCode);
        return new SetupOptions(
            directory, draft, HasFixedPeer: parsed.GetValue(s_peer) is not null,
            // The staff app shows the code, unless only its hash is stored.
            config => Init(
                directory, hidesCode && config.Network.Code == draft.Network.Code, hidesCode,
                config))
        {
            HasFixedHttp = parsed.GetValue(s_http) is not null,
        };
    }

    /// <summary>Accepts the directory of an earlier init, and finishes an interrupted one.
    /// </summary>
    private static int Keep(string directory, CompanyId company, string network)
    {
        NodeConfig config = NodeConfig.LoadFile(directory);

        if (config.Company != company || config.Network.Name != network)
        {
            throw UserException.Configuration(
                $"{directory} belongs to {config.Company} in the network '{config.Network.Name}', "
                + "so nothing was changed. Check --data, --company and --network.");
        }

        if (NodeKeys.Exist(directory))
        {
            Console.WriteLine($"Kept the data directory of {config.Name} ({config.Company}).");
            return ExitCodes.Passed;
        }

        // A node has run here, so its keys were lost, and new ones would not be accepted.
        if (Directory.EnumerateFiles(directory, "*.db").Any())
        {
            throw UserException.Configuration(
                $"{directory} has databases but no identity key, so nothing was changed. Restore "
                + "keys/ from a backup, or request new keys with 'tomada keys replace'.");
        }

        CreateKeys(directory, printsCode: false, config);
        return PrintNextSteps(directory, config);
    }

    private static NodeConfig ConfigOf(
        ParseResult parsed, CompanyId company, string name, string network, string? code,
        int founders)
    {
        FreeAddresses free = FreeAddresses.Draw();
        string @interface = parsed.GetRequiredValue(s_interface);
        MulticastConfig? multicast = @interface == NoInterface ? null : new MulticastConfig(
            parsed.GetRequiredValue(s_group), parsed.GetRequiredValue(s_port), @interface);
        HostAddresses? host = parsed.GetValue(s_host);
        HostPort? advertise = parsed.GetValue(s_advertise) ?? host?.Peer;
        PageOrigin? url = parsed.GetValue(s_publicUrl);
        if (host is not null && url is not null)
        {
            throw UserException.Usage(
                "Give --public-url if you have a reverse proxy, or else --host.");
        }

        IPEndPoint http = url is null ? host?.Http ?? free.Http : PageAddress.BehindProxy;
        MqttConfig mqtt = new(MqttMode.Embedded, parsed.GetValue(s_mqtt) ?? free.Mqtt);
        NodeConfig config = new(
            company,
            name,
            new NetworkConfig(
                network, code ?? NewCode(), null, founders, parsed.GetValue(s_simulated),
                parsed.GetValue(s_admission)),
            multicast,
            new ListenConfig(parsed.GetValue(s_peer) ?? (advertise is null
                ? free.Peer(multicast?.Interface)
                : FreeAddresses.ListenerFor(advertise))),
            host?.Secure(mqtt) ?? mqtt,
            new ListenConfig(parsed.GetValue(s_http) ?? http),
            new ListenConfig(parsed.GetValue(s_control) ?? free.Control),
            parsed.GetValue(s_seeds) is { Length: > 0 } some ? [.. some] : null,
            advertise,
            TrustedProxies: parsed.GetValue(s_proxies) is { Length: > 0 } proxies
                ? [.. proxies]
                : null,
            Page: parsed.GetValue(s_page),
            Metrics: parsed.GetValue(s_metrics) is { } metrics ? new ListenConfig(metrics) : null);
        return url is null ? config : config.AtPublicUrl(url);
    }

    private static void Init(string directory, bool printsCode, bool hidesCode, NodeConfig config)
    {
        Validate(config);
        (hidesCode ? config with { Network = HashedOf(config.Network) } : config).Save(directory);
        CreateKeys(directory, printsCode, config);
    }

    /// <summary>Uses the file's own parser, so that init never writes what node rejects.</summary>
    private static void Validate(NodeConfig config)
    {
        if (!NodeConfig.TryParse(NodeConfig.Codec.EncodeJson(config), out _, out string? why))
        {
            throw UserException.Usage(why);
        }
    }

    private static void CreateKeys(string directory, bool printsCode, NodeConfig config)
    {
        DeviceKeys.Create(config.Company, directory, TimeProvider.System);
        using NodeKeys keys = NodeKeys.Create(directory, config.Company, TimeProvider.System);
        Console.WriteLine($"Created the data directory for {config.Name} ({config.Company}).");
        Console.WriteLine($"Identity key: {keys.IdentityKey}");
        if (printsCode)
        {
            Console.WriteLine(
                $"Invitation code (share it only with the other members): {config.Network.Code}");
        }
    }

    private static int PrintNextSteps(string directory, NodeConfig config)
    {
        if (config.Advertised is not null || !IPAddress.IsLoopback(config.Peer.Listen.Address))
        {
            Console.WriteLine(
                $"Peer address: {config.Advertised ?? HostPort.Of(config.Peer.Listen)}");
        }

        if (config is { Mqtt: { Tls: { } tls, Names: [var name, ..] } })
        {
            Console.WriteLine($"Broker for devices: mqtts://{new HostPort(name, tls.Port)}");
        }

        Console.WriteLine($"Start the node with: tomada node --data {ShellWord.Of(directory)}");
        Console.WriteLine($"Explorer, once the network exists: {ExplorerOf(config)}");
        return ExitCodes.Passed;
    }

    private static string ExplorerOf(NodeConfig config) => config switch
    {
        { Page: { } page } => $"{page}/",
        { Http.Listen.Port: 0 } => "see 'tomada network status'",
        { Mqtt.Names: [var name, ..], Http.Listen: var http } when HostAddresses.IsOpen(http) =>
            $"http://{new HostPort(name, http.Port)}/",
        _ => $"{PageAddress.Of(config.Http.Listen)}",
    };

    private static NetworkConfig HashedOf(NetworkConfig network) => network with
    {
        Code = null,
        CodeHash = InvitationHash.Of(network.Name, network.Code!),
    };

    /// <summary>Generates about 100 random bits that are easy to read out by phone.</summary>
    private static string NewCode() => string.Join('-', Enumerable.Range(0, 4).Select(
        _ => RandomNumberGenerator.GetString("abcdefghjkmnpqrstuvwxyz23456789", 5)));

    private static Option<IPEndPoint?> Listen(string name, string what, string otherwise) =>
        new(name)
        {
            HelpName = "address",
            Description = $"The IP:port for {what}. Port 0 picks a new port at each start. "
                + $"Default: {otherwise} with a free port.",
            CustomParser = result => OptionValue.Parse(result, IPEndPoint.Parse),
        };
}
