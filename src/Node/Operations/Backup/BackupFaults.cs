namespace Tomada.Node.Backup;

/// <summary>The reasons to reject a backup. Each completes a sentence after the file's name.
/// </summary>
internal static class BackupFaults
{
    public const string Foreign =
        "is not a Tomada backup, or its first bytes were modified. Name a file that "
        + "'tomada backup' wrote.";

    public const string Truncated =
        "is truncated, or its last bytes were modified. Copy it again, or use another backup.";

    public const string Modified =
        "was modified or damaged: its checksum does not match. Copy it again, or use another "
        + "backup.";

    public const string WrongPassphrase =
        "cannot be decrypted: wrong passphrase, or a modified header. Check --passphrase-file.";

    public const string NeedsPassphrase =
        "is encrypted. Name the file that holds its passphrase with --passphrase-file.";

    public const string NotEncrypted =
        "is not encrypted, so the passphrase cannot prove who wrote it. If you trust the file, "
        + "omit --passphrase-file.";
}
