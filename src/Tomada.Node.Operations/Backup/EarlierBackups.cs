using System.Formats.Tar;
using System.Text;
using System.Text.Json;
using NSec.Cryptography;
using Tomada.Common;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Backup;

/// <summary>Decides what happens to the file that a new backup replaces.</summary>
internal static class EarlierBackups
{
    /// <summary>Renames the files that must survive. Returns a warning, or null.</summary>
    /// <param name="path">Where the new backup goes.</param>
    /// <param name="manifest">Describes the new backup.</param>
    /// <param name="passphrase">The passphrase of the new backup.</param>
    /// <param name="keep">How many files to keep, including the new one.</param>
    public static string? SetAside(
        string path, BackupManifest manifest, byte[]? passphrase, int keep)
    {
        // Opening a named pipe would block, and its length is 0.
        if (new FileInfo(path) is not { Exists: true, Length: > 0 })
        {
            return null;
        }

        if (DescribeForeign(path, manifest, passphrase) is { } foreign)
        {
            string aside = Enumerable.Range(1, int.MaxValue)
                .Select(number => $"{path}.other{number}").First(each => !Path.Exists(each));
            AtomicFile.Move(path, aside);
            return $"{path} held {foreign}, which is now {aside}. Give each company its own "
                + "--out, and delete that file when you no longer need it.";
        }

        for (int age = keep - 1; age >= 1; age--)
        {
            string newer = age == 1 ? path : $"{path}.{age - 1}";
            if (File.Exists(newer))
            {
                File.Delete($"{path}.{age}");
                AtomicFile.Move(newer, $"{path}.{age}");
            }
        }

        return null;
    }

    /// <summary>Returns whether a file begins like a backup.</summary>
    public static bool IsBackup(string path)
    {
        using FileStream? file = new FileInfo(path).Length > 0 ? File.OpenRead(path) : null;
        return file is not null && (StartsWith(file, AgeHeader.Start)
            || StartsWith(file, Encoding.ASCII.GetBytes(ArchiveWriter.ManifestName)));
    }

    /// <summary>Returns null for a backup of the same node, and for a file that is no backup.
    /// </summary>
    private static string? DescribeForeign(string path, BackupManifest own, byte[]? passphrase)
    {
        const string Unreadable = "a backup that is damaged or has another passphrase";
        try
        {
            if (!IsBackup(path))
            {
                return null;
            }

            using FileStream file = File.OpenRead(path);
            bool isEncrypted = StartsWith(file, AgeHeader.Start);
            if (isEncrypted && passphrase is null)
            {
                return "an encrypted backup";
            }

            using Key? key = isEncrypted ? AgeHeader.Read(file, passphrase!) : null;
            using CallbackStream payload =
                new(read: key is null ? file.Read : new AgePayload(file, key).Read);
            using TarReader tar = new(payload);
            byte[] json = new byte[BackupLimits.ManifestBytesMax];
            int length = tar.GetNextEntry()?.DataStream?.ReadAtLeast(json, json.Length, false) ?? 0;
            if (!SavedJson.TryRead(
                json.AsMemory(0, length), BackupManifest.Codec, out BackupManifest? old, out _))
            {
                return Unreadable;
            }

            return old.Company == own.Company && old.Network == own.Network
                ? null
                : $"a backup of {old.Company} in the network '{old.Network}'";
        }
        catch (Exception failure) when (failure is InvalidDataException or JsonException
            || Files.IsFailure(failure))
        {
            return Unreadable;
        }
    }

    private static bool StartsWith(FileStream file, ReadOnlySpan<byte> expected)
    {
        Span<byte> start = stackalloc byte[expected.Length];
        int length = file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        file.Position = 0;
        return start[..length].SequenceEqual(expected);
    }
}
