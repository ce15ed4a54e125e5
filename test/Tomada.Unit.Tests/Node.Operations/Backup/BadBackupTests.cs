using System.Formats.Tar;
using System.Security.Cryptography;
using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Storage;
using Tomada.Primitives;

namespace Tomada.Node.Operations.Tests.Backup;

/// <summary>A bad backup or target is rejected with the cause, and nothing changes.</summary>
public sealed class BadBackupTests : IDisposable
{
    private static readonly byte[] s_passphrase = [.. "correct horse"u8];

    private readonly BackupSite _site = new();

    public BadBackupTests() => _site.Write("roads.graph", RandomNumberGenerator.GetBytes(200_000));

    public void Dispose() => _site.Dispose();

    [Theory(Explicit = true)]
    [InlineData(false)]
    [InlineData(true)]
    public void A_backup_that_is_cut_or_changed_anywhere_is_rejected(bool isEncrypted)
    {
        byte[]? passphrase = isEncrypted ? s_passphrase : null;
        _site.BackUp(passphrase);
        byte[] whole = File.ReadAllBytes(_site.Archive);
        // The header, the trailer, the ends of the encrypted chunks, and places between them.
        int[] places =
        [
            .. Enumerable.Range(0, 170), .. Enumerable.Range(whole.Length - 70, 70),
            .. Enumerable.Range(1, 3).Select(chunks => 166 + (chunks * 65_552)),
            .. Enumerable.Range(1, 40).Select(each => each * 4_999),
        ];
        foreach (int place in places)
        {
            File.WriteAllBytes(_site.Archive, whole.AsSpan(0, place));
            AssertRejected("is truncated", passphrase);
            byte[] changed = [.. whole];
            changed[place] ^= 1;
            File.WriteAllBytes(_site.Archive, changed);
            AssertRejected("modified", passphrase);
        }

        File.WriteAllBytes(_site.Archive, [.. whole, 0]);
        AssertRejected("modified", passphrase);
        File.WriteAllBytes(_site.Archive, whole);
        _site.Restore(passphrase);
    }

    [Fact]
    public void A_wrong_missing_or_needless_passphrase_is_named()
    {
        _site.BackUp(s_passphrase);
        AssertRejected("wrong passphrase", [.. "correct horsE"u8]);
        AssertRejected("is encrypted", null);
        _site.BackUp();
        AssertRejected("is not encrypted", s_passphrase);
    }

    [Fact]
    public void Another_kind_of_file_is_not_a_backup()
    {
        AssertRejected("cannot be read", null);
        TarFile.CreateFromDirectory(_site.Data, _site.Archive, includeBaseDirectory: false);
        AssertRejected("is not a Tomada backup", null);
    }

    [Theory]
    [InlineData("data/../outside")]
    [InlineData("outside")]
    [InlineData("data//outside")]
    [InlineData("data/instance.json")]
    public void An_entry_that_no_backup_has_is_rejected_despite_a_right_checksum(string name)
    {
        _site.BackUp();
        using MemoryStream tar = new();
        using (TarReader original = new(File.OpenRead(_site.Archive)))
        using (TarWriter writer = new(tar, leaveOpen: true))
        {
            writer.WriteEntry(original.GetNextEntry(copyData: true)!);
            writer.WriteEntry(new PaxTarEntry(TarEntryType.RegularFile, name));
        }

        byte[] bytes = tar.ToArray();
        File.WriteAllBytes(
            _site.Archive, [.. bytes, .. ArchiveWriter.EndMarker, .. SHA256.HashData(bytes)]);
        AssertRejected("never writes", null);
    }

    [Fact]
    public void A_gateway_behind_a_link_may_run_only_if_the_link_is_kept()
    {
        _site.BackUp();
        _site.Restore();
        string shared = Directory.CreateDirectory(Path.Combine(_site.Root, "shared")).FullName;
        Directory.CreateSymbolicLink(Path.Combine(_site.Target, "ocpp"), shared);
        using FileStream gateway =
            File.Open($"{shared}/gateway.lock", FileMode.Create, FileAccess.Write, FileShare.None);

        UserException used = Assert.Throws<UserException>(() => _site.Restore(replace: true));
        Assert.Contains("is in use", used.Message, StringComparison.Ordinal);
        Restoration.Stage(
            _site.Archive, null, _site.Target, replace: true, BackupSite.Silent, keepsLinks: true)
            .Dispose();
    }

    [Fact]
    public void A_directory_with_files_is_replaced_only_on_request_and_only_by_its_own_backup()
    {
        _site.BackUp();
        _site.Restore();
        File.WriteAllText(Path.Combine(_site.Target, "accounts.json"), "newer");
        AssertRejected("add --replace", null);
        using (DataLock.Take(_site.Target))
        {
            UserException used = Assert.Throws<UserException>(() => _site.Restore(replace: true));
            Assert.Contains("is in use", used.Message, StringComparison.Ordinal);
        }

        (SampleConfig.Example with { Company = CompanyId.Parse("br-zzz") }).Save(_site.Target);
        AssertRejected("belongs to br-zzz", null, replace: true);

        SampleConfig.Example.Save(_site.Target);
        string replaced = _site.Restore(replace: true).Replaced!;
        Assert.Equal("newer", File.ReadAllText(Path.Combine(replaced, "accounts.json")));
        Assert.False(File.Exists(Path.Combine(_site.Target, "accounts.json")));
    }

    [Fact]
    public void A_canceled_restore_leaves_nothing()
    {
        _site.BackUp();
        Assert.Throws<OperationCanceledException>(() => Restoration.Stage(
            _site.Archive, null, _site.Target, false, (step, done, _) =>
            {
                if (step == "Restoring" && done > 100_000)
                {
                    throw new OperationCanceledException();
                }
            }));
        Assert.False(Path.Exists(_site.Target));
    }

    private void AssertRejected(string cause, byte[]? passphrase, bool replace = false)
    {
        string[]? before = Target();
        UserException rejected =
            Assert.Throws<UserException>(() => _site.Restore(passphrase, replace));
        Assert.Contains(cause, rejected.Message, StringComparison.Ordinal);
        Assert.Equal(before, Target());

        string[]? Target() => Path.Exists(_site.Target) ? BackupSite.Contents(_site.Target) : null;
    }
}
