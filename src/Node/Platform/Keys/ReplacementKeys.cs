using System.Security.Cryptography;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Ledger;
using Tomada.Node.Common;
using Tomada.Primitives;

namespace Tomada.Node.Keys;

/// <summary>
/// A complete set of new keys for a company whose keys are lost or stolen. The set waits in
/// <c>keys/replacement/</c> until the ledger has accepted it, and needs none of the old keys. A
/// switch moves the old keys to <c>keys/previous/</c>, and replaces the control token and the
/// secret of the standby link and the shipped events.
/// </summary>
public static class ReplacementKeys
{
    /// <summary>The subfolder of <c>keys/</c> with the keys that the last switch retired.</summary>
    internal const string PreviousFolder = "previous";

    /// <summary>Where the new keys wait, relative to the data directory.</summary>
    internal const string WaitingPath = "keys/" + Folder;

    /// <summary>The secrets of the standby link and the shipped events, newest first.</summary>
    internal const string CopySecretsPath = "keys/copies";

    internal const int CopySecretBytes = 32;

    private const string Folder = "replacement";

    /// <summary>While this file exists, the files in <c>keys/</c> may be a mixed set.</summary>
    private const string SwitchingFile = "switching";

    /// <summary>Returns whether new keys are waiting.</summary>
    public static bool Exist(string dataDirectory) => Exist(dataDirectory, out _);

    /// <summary>
    /// Creates the new keys unless they are waiting already, and returns the request for them.
    /// Without a recovery key, the request is for a vote.
    /// </summary>
    /// <exception cref="DataDirectoryException">The keys cannot be written or read.</exception>
    public static MemberChange.ReplaceKeys Prepare(
        string dataDirectory, CompanyId company, string name, TimeProvider wall,
        RecoveryKeyFile? recovery = null)
    {
        if (!Exist(dataDirectory, out string folder))
        {
            Write(folder, () =>
            {
                NodeKeys.Generate(folder, company, wall);
                DiskSync.Folder(NodeKeys.FolderOf(dataDirectory));
            });
        }

        using NodeKeys keys = NodeKeys.LoadFolder(folder);
        SignedMember signed = keys.SignedMember(company, name);
        byte[] message = recovery is null
            ? MemberChange.ReplaceKeys.VotingMessageForVote(signed.Member)
            : MemberChange.ReplaceKeys.VotingMessage(signed.Member);
        return new(signed, keys.SignVote(message), recovery?.Approve(signed.Member));
    }

    /// <summary>Makes the waiting keys the current ones. The caller holds the directory's lock.
    /// </summary>
    /// <returns>False if no keys are waiting.</returns>
    /// <exception cref="DataDirectoryException">The keys cannot be written or read.</exception>
    public static bool Switch(string dataDirectory)
    {
        string keys = NodeKeys.FolderOf(dataDirectory);
        if (FinishSwitch(keys))
        {
            return true;
        }

        if (!Exist(dataDirectory, out string folder))
        {
            return false;
        }

        // Damaged new keys must not replace working ones.
        NodeKeys.LoadFolder(folder).Dispose();
        Write(keys, () =>
        {
            // This comes first, so that no new key is ever shipped under the old secret.
            string secrets = Path.Combine(dataDirectory, CopySecretsPath);
            byte[] retired = File.Exists(secrets) ? File.ReadAllBytes(secrets) : [];
            byte[] rotated = [.. RandomNumberGenerator.GetBytes(CopySecretBytes), .. retired];
            AtomicFile.Replace(secrets, rotated);
            PrivateFiles.CreateDirectory(Path.Combine(keys, PreviousFolder));
            Copy(keys, Path.Combine(keys, PreviousFolder));
            // A thief with the old token could have the node sign anything with the new keys.
            ControlToken.Replace(dataDirectory);
            AtomicFile.Replace(Path.Combine(folder, SwitchingFile), []);
        });
        return FinishSwitch(keys);
    }

    /// <summary>Switches if the waiting keys are those on the ledger; returns whether it did.
    /// </summary>
    internal static bool Adopt(string dataDirectory, MemberRecord onLedger)
    {
        if (!Exist(dataDirectory, out string folder))
        {
            return false;
        }

        using NodeKeys waiting = NodeKeys.LoadFolder(folder);
        return waiting.IdentityKey == onLedger.IdentityKey && Switch(dataDirectory);
    }

    /// <summary>Returns the voting key of the waiting keys, if there are any.</summary>
    internal static PublicKey[] VotingKeys(string dataDirectory)
    {
        if (!Exist(dataDirectory, out string folder))
        {
            return [];
        }

        using NodeKeys waiting = NodeKeys.LoadFolder(folder);
        return [waiting.VotingKey];
    }

    /// <summary>Completes a switch that has begun; returns whether there was one.</summary>
    internal static bool FinishSwitch(string keys)
    {
        string folder = Path.Combine(keys, Folder);
        if (!File.Exists(Path.Combine(folder, SwitchingFile)))
        {
            return false;
        }

        Write(keys, () =>
        {
            // A thief may have these too, so no later rotation may reuse them.
            foreach (string file in NodeKeys.NextFiles)
            {
                File.Delete(Path.Combine(keys, file));
            }

            Copy(folder, keys);
            File.Delete(Path.Combine(folder, SwitchingFile));
            DiskSync.Folder(folder);
            Directory.Delete(folder, recursive: true);
        });
        return true;
    }

    private static bool Exist(string dataDirectory, out string folder)
    {
        string keys = NodeKeys.FolderOf(dataDirectory);
        folder = Path.Combine(keys, Folder);
        string waiting = Path.Combine(folder, NodeKeys.IdentityFile);
        string current = Path.Combine(keys, NodeKeys.IdentityFile);

        // A crash at the end of a switch can leave a copy of the keys that are now current.
        return File.Exists(waiting) && !(File.Exists(current)
            && File.ReadAllBytes(current).AsSpan().SequenceEqual(File.ReadAllBytes(waiting)));
    }

    private static void Copy(string from, string to)
    {
        foreach (string file in NodeKeys.Files.Where(each => File.Exists(Path.Combine(from, each))))
        {
            AtomicFile.Replace(Path.Combine(to, file), File.ReadAllBytes(Path.Combine(from, file)));
        }
    }

    private static void Write(string folder, Action write)
    {
        try
        {
            write();
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw new DataDirectoryException(
                $"Cannot write the keys in {folder}: {failure.Message} Check the free space, and "
                + "run the command again as the node's user.",
                failure);
        }
    }
}
