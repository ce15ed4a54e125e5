using Tomada.Node.Common;
using Tomada.Node.Storage;

namespace Tomada.Node.Chain.Tests.Storage;

public sealed class UnfinishedCopyTests
{
    [Theory]
    [InlineData(0.5)]
    [InlineData(0.99)]
    public void A_store_that_was_copied_in_part_is_left_as_it_is(double part)
    {
        using TempDirectory directory = new();
        NodeStore.Open(directory.Path).Dispose();
        string file = System.IO.Path.Combine(directory.Path, StoreFile.Name);
        byte[] cut = File.ReadAllBytes(file);
        cut = cut[..(int)(cut.Length * part)];
        File.WriteAllBytes(file, cut);

        DataDirectoryException refused =
            Assert.Throws<DataDirectoryException>(() => NodeStore.Open(directory.Path));
        Assert.Contains("Copy the directory again", refused.Message, StringComparison.Ordinal);
        Assert.Equal(cut, File.ReadAllBytes(file));
        Assert.False(Directory.Exists(System.IO.Path.Combine(directory.Path, "damaged")));
    }
}
