namespace Tomada.Node.Keys;

/// <summary>Which of a company's three keys.</summary>
public enum KeyKind
{
    /// <summary>Signs transactions and cosignatures.</summary>
    Identity = 1,

    /// <summary>Signs votes.</summary>
    Voting = 2,

    /// <summary>Serves TLS between nodes.</summary>
    Tls = 3,
}
