namespace Tomada.Node.Configuration;

/// <summary>How the node reaches a broker that is run elsewhere.</summary>
public sealed record ExternalBrokerOptions
{
    /// <summary>Connections of the node to it; the configuration refuses more.</summary>
    public const int WorkersMax = 16;

    /// <summary>Where it listens for the node.</summary>
    public required HostPort Address { get; init; }

    public required bool UsesTls { get; init; }

    /// <summary>
    /// Certificates in PEM of which one must have signed the broker's; null for the system's.
    /// </summary>
    public string? AuthorityPem { get; init; }

    /// <summary>The node's user there: it may read every up/ and write every dn/.</summary>
    public required string User { get; init; }

    public required string Password { get; init; }

    /// <summary>The shared subscription's group; 1 to 40 characters of a-z, 0-9 and '-'.</summary>
    public required string Group { get; init; }

    /// <summary>
    /// Connections that share the devices' messages; 1 to <see cref="WorkersMax"/>.
    /// </summary>
    public int Workers { get; init; } = 2;
}
