namespace Tomada.Testing.Nodes;

/// <summary>Reads a file that a node is still writing.</summary>
internal static class OpenFile
{
    public static byte[] Read(string path)
    {
        using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        byte[] bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return bytes;
    }
}
