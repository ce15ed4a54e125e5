namespace Tomada.Transparency;

/// <summary>
/// Limits of the Merkle trees (RFC 9162 section 2.1) and signed notes (C2SP signed-note). Input
/// that exceeds a limit is rejected with a reason.
/// </summary>
public static class TreeLimits
{
    /// <summary>
    /// Maximum number of entries in a log. Appending a further entry stops the node.
    /// </summary>
    public const long LogSizeMax = 1L << 48;

    /// <summary>Maximum number of hashes in a log proof: two for each level of the tree.</summary>
    public const int LogProofHashesMax = 98;

    /// <summary>Depth of the state tree: one level for each bit of a path.</summary>
    public const int StateDepthMax = 256;

    /// <summary>Maximum size of a signed note.</summary>
    public const int NoteBytesMax = 65_536;

    /// <summary>Maximum number of signature lines in a note.</summary>
    public const int NoteSignaturesMax = 64;

    /// <summary>Maximum length of a key name or origin in UTF-8.</summary>
    public const int NoteNameBytesMax = 255;

    /// <summary>Maximum size of a note's signature, excluding its key ID.</summary>
    public const int NoteSignatureBytesMax = 4_096;

    /// <summary>Maximum number of hash lines in a tlog-proof or a witness request.</summary>
    public const int ProofLinesMax = 63;

    /// <summary>
    /// Maximum size of the extra data in a tlog-proof, enough for the largest log entry.
    /// </summary>
    public const int ProofExtraBytesMax = 65_535;

    /// <summary>
    /// Maximum size of a tlog-proof: its extra data in base64, its hashes and a note.
    /// </summary>
    public const int ProofBytesMax = 160_000;

    /// <summary>Maximum size of a witness request: its hashes and a note.</summary>
    public const int WitnessRequestBytesMax = 70_000;

    /// <summary>Maximum size of a trust policy.</summary>
    public const int PolicyBytesMax = 65_536;

    /// <summary>
    /// Maximum number of logs in a trust policy. The same number applies to witnesses and to
    /// groups.
    /// </summary>
    public const int PolicyLinesMax = 64;

    /// <summary>
    /// Maximum size of a log entry, whose length is a 16-bit number in an entry bundle.
    /// </summary>
    public const int EntryBytesMax = 65_535;
}
