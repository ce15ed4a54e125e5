using Tomada.Common;
using Tomada.Node.Backup;
using Tomada.Node.Sqlite;

namespace Tomada.Node.Platform.Tests.Common;

public sealed class AtomicFileTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    private string Target => Path.Combine(_folder.FullName, "file");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Every_writer_replaces_the_content_and_leaves_no_other_file()
    {
        AtomicFile.Replace(Target, "the first"u8);
        AssertOnly("the first");
        AtomicFile.WriteSynced(Target, "Baobá");
        AssertOnly("Baobá");
        AtomicFile.Write(Target, "3rd"u8);
        AssertOnly("3rd");
        await AtomicFile.WriteAsync(new(Target), to => to.WriteAsync("4"u8.ToArray()).AsTask());
        AssertOnly("4");
    }

    [Fact]
    public void Only_secrets_are_private_even_after_an_interrupted_write()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        File.WriteAllText(Target + ".new", "left by a crash");
        UnixFileMode ordinary = File.GetUnixFileMode(Target + ".new");
        AtomicFile.Replace(Target, "secret"u8);
        Assert.Equal(AtomicFile.OwnerOnly, File.GetUnixFileMode(Target));
        AtomicFile.Write(Target, "report"u8);
        Assert.Equal(ordinary, File.GetUnixFileMode(Target));
    }

    [Fact]
    public async Task A_failed_write_keeps_the_old_content_and_names_the_file()
    {
        AtomicFile.Write(Target, "before"u8);
        UserException error = await Assert.ThrowsAsync<UserException>(
            () => AtomicFile.WriteAsync(new(Target), async to =>
            {
                await to.WriteAsync("half"u8.ToArray());
                throw new IOException("The disk is full.");
            }));
        Assert.StartsWith(
            $"Cannot write {Target}: The disk is full.", error.Message, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Configuration, error.ExitCode);
        AssertOnly("before");
    }

    [Fact]
    public void A_failed_sync_keeps_the_old_content_and_reports_errno()
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        // Writes to this device succeed, and its sync fails with EINVAL.
        AtomicFile.Write(Target, "before"u8);
        File.CreateSymbolicLink(Target + ".new", "/dev/null");
        IOException error = Assert.Throws<IOException>(() => AtomicFile.WriteSynced(Target, "new"));
        Assert.StartsWith($"Cannot sync {Target}.new", error.Message, StringComparison.Ordinal);
        Assert.Equal(22, error.HResult);
        AssertOnly("before");
    }

    [Fact]
    public void A_folder_that_cannot_be_synced_is_tolerated_but_a_missing_one_is_not()
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        DiskSync.Folder("/proc/self");
        Assert.Equal(2, Assert.Throws<IOException>(() => DiskSync.Folder(Target)).HResult);
    }

    [Fact]
    public void A_new_file_that_fails_is_deleted_and_an_existing_one_is_kept()
    {
        Assert.Throws<IOException>(() => PrivateFiles.WriteNew(Target, file =>
        {
            file.Write("half"u8);
            throw new IOException("The disk is full.");
        }));
        Assert.Empty(_folder.GetFiles());

        PrivateFiles.WriteNew(Target, file => file.Write("key"u8));
        Assert.Throws<IOException>(() => PrivateFiles.WriteNew(Target, _ => { }));
        AssertOnly("key");
    }

    [Fact]
    public void Temporary_files_have_no_name_and_remove_what_a_kill_left()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        using FileStream first = PrivateFiles.CreateTemporary(_folder.FullName);
        File.WriteAllText(first.Name, "");
        Assert.Equal(BackupClass.Excluded, BackupClasses.Of(_folder.GetFiles().Single().Name));

        using FileStream second = PrivateFiles.CreateTemporary(_folder.FullName);
        Assert.Empty(_folder.GetFiles());
        first.Write("first"u8);
        first.Flush();
        Assert.Equal((5, 0), (first.Length, second.Length));
    }

    [Fact]
    public async Task A_large_temporary_file_leaves_room_on_its_disk()
    {
        byte[] bytes = new byte[9 << 20];
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using FileStream fitting = PrivateFiles.CreateTemporary(_folder.FullName, 0);
        await using FileStream full = PrivateFiles.CreateTemporary(_folder.FullName, long.MaxValue);

        await fitting.WriteAsync(bytes, stop);
        await full.WriteAsync(bytes.AsMemory(0, 1_000), stop);
        await Assert.ThrowsAsync<IOException>(() => full.WriteAsync(bytes, stop).AsTask());

        Assert.Equal((bytes.Length, 1_000), (fitting.Length, full.Length));
    }

    private void AssertOnly(string content)
    {
        Assert.Equal([Target], Directory.GetFiles(_folder.FullName));
        Assert.Equal(content, File.ReadAllText(Target));
    }
}
