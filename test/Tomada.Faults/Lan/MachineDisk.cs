namespace Tomada.Faults.Lan;

/// <summary>The disk of one machine: a tmpfs mount that can run out of space on demand.</summary>
public sealed class MachineDisk
{
    private const string Size = "size=16g";
    private const int PageBytes = 4_096;

    public MachineDisk(string folder)
    {
        Sandbox.RequireInside();
        Folder = Directory.CreateDirectory(folder).FullName;
        Tool.Run("mount", "-t", "tmpfs", "-o", Size, "disk", Folder);
    }

    public string Folder { get; }

    private string Filler => Path.Combine(Folder, "filler");

    /// <summary>Shrinks the disk and fills it, so that a file that grows gets ENOSPC.</summary>
    public void Fill()
    {
        // tmpfs rejects a size below its use, which the node changes meanwhile.
        const long Margin = 32 << 20;
        DriveInfo drive = new(Folder);
        long used = drive.TotalSize - drive.TotalFreeSpace;
        Tool.Run("mount", "-o", $"remount,size={used + Margin}", Folder);
        using FileStream filler = new(Filler, FileMode.Append, FileAccess.Write, FileShare.None, 0);
        byte[] page = new byte[PageBytes];
        try
        {
            while (true)
            {
                filler.Write(page);
            }
        }
        catch (IOException)
        {
            // The disk is full.
        }
    }

    public void Free()
    {
        Tool.Run("mount", "-o", $"remount,{Size}", Folder);
        File.Delete(Filler);
    }

    internal void Unmount() => Tool.Run("umount", "--lazy", Folder);
}
