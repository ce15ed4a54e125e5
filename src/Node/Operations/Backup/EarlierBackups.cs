using System.Formats.Tar;
using System.Text;
using System.Text.Json;
using NSec.Cryptography;
using Tomada.Common;
using Tomada.Primitives.Encoding;

namespace Tomada.Node.Backup;

/// <summary>Makes room for a new backup, which replaces only its own ancestors.</summary>
internal static class EarlierBackups
{
    /// <summary>Renames the files that must survive. Returns the warnings.</summary>
    /// <param name="path">Where the new backup goes.</param>
    /// <param name="own">Describes the new backup.</param>
    /// <param name="passphrase">The passphrase of the new backup.</param>
    /// <param name="keep">How many files to keep, including the new one.</param>
    public static List<string> Rotate(string path, Lineage own, byte[]? passphrase, int keep)
    {
        List<string> warnings = [];
        SetAsideUnlessAncestor(path);
        if (!HasContent(path))
        {
            return warnings;
        }

        for (int age = keep - 1; age >= 1; age--)
        {
            string newer = age == 1 ? path : $"{path}.{age - 1}";
            if (File.Exists(newer))
            {
                SetAsideUnlessAncestor($"{path}.{age}");
                File.Delete($"{path}.{age}");
                AtomicFile.Move(newer, $"{path}.{age}");
            }
        }

        return warnings;

        void SetAsideUnlessAncestor(string file)
        {
            if (HasContent(file) && DescribeOther(file, own, passphrase) is { } other)
            {
                string aside = Enumerable.Range(1, int.MaxValue)
                    .Select(number => $"{path}.other{number}").First(each => !Path.Exists(each));
                AtomicFile.Move(file, aside);
                warnings.Add(
                    $"{file} held {other}, which is now {aside}. If this node has lost its data, "
                    + "run 'tomada recover' with that file. Otherwise give each node its own "
                    + "--out, and delete the file when you no longer need it.");
            }
        }
    }

    /// <summary>Returns whether a file begins like a backup.</summary>
    public static bool IsBackup(string path)
    {
        using FileStream? file = new FileInfo(path).Length > 0 ? File.OpenRead(path) : null;
        return file is not null && (StartsWith(file, AgeHeader.Start)
            || StartsWith(file, Encoding.ASCII.GetBytes(ArchiveWriter.ManifestName)));
    }

    /// <summary>Opening a named pipe would block, and its length is 0.</summary>
    private static bool HasContent(string path) =>
        new FileInfo(path) is { Exists: true, Length: > 0 };

    /// <summary>Returns null for an ancestor, and for a file that is no backup.</summary>
    private static string? DescribeOther(string path, Lineage own, byte[]? passphrase)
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

            string? comment = (tar.GetNextEntry() as PaxTarEntry)?.ExtendedAttributes
                .GetValueOrDefault(ArchiveWriter.HistoryKeyword);
            Lineage earlier = Lineage.Parse(old, comment);
            return own.KinshipOf(earlier) switch
            {
                Kinship.Ancestor => null,
                Kinship.Relative => "a backup with keys or changes that this node may lack",
                _ => $"a backup of another node, {earlier}",
            };
        }
        catch (Exception failure) when (failure is InvalidDataException or JsonException
            or FormatException or OverflowException or NotSupportedException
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
