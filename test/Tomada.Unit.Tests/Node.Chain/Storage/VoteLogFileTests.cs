using Tomada.Node.Storage;

namespace Tomada.Node.Chain.Tests.Storage;

/// <summary>Tears and damages a small log in every place, when it is new and when it is reused.
/// </summary>
public sealed class VoteLogFileTests : IDisposable
{
    private const int Sector = VoteLogFile.SectorBytes;
    private const int Size = 10 * Sector;

    // The header, then records of one, two and three sectors.
    private const int LastAt = 4 * Sector;
    private const int End = 7 * Sector;

    private static readonly byte[][] s_records = [Bytes(492), Bytes(493), Bytes(1_200)];

    private readonly TempDirectory _directory = new();
    private byte[] _before = [];
    private byte[] _after = [];
    private long _stamp;

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_write_that_is_torn_at_any_byte_loses_only_its_own_record(bool isReused)
    {
        Write(isReused);
        for (int cut = LastAt; cut <= End; cut++)
        {
            VoteLogContent read = Read([.. _after[..cut], .. _before[cut..]]);
            Assert.Null(read.Problem);
            Assert.InRange(read.Records.Count, cut == End ? 3 : 2, 3);
            AssertRecords(read.Records.Count, read);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_sectors_of_the_last_record_may_reach_the_disk_in_any_order(bool isReused)
    {
        Write(isReused);
        for (int written = 0; written < 7; written++)
        {
            byte[] file = [.. _before];
            foreach (int at in Enumerable.Range(0, 3).Where(each => (written >> each & 1) == 1))
            {
                Array.Copy(_after, LastAt + (at * Sector), file, LastAt + (at * Sector), Sector);
            }

            Assert.Null(Read(file).Problem);
            AssertRecords(2, Read(file));
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_changed_byte_is_reported_or_changes_no_record(bool isReused)
    {
        Write(isReused);
        for (int at = 0; at < Size; at++)
        {
            // The last mask sets the byte to zero, as if it had not been written.
            foreach (byte mask in (byte[])[1, 0x80, 0xff, _after[at]])
            {
                _after[at] ^= mask;
                VoteLogContent read = Read(_after);
                _after[at] ^= mask;
                if (read.Problem is null)
                {
                    AssertRecords(3, read);
                }
            }
        }
    }

    [Fact]
    public void Every_truncation_is_reported()
    {
        Write(isReused: false);
        for (int length = 0; length < Size; length++)
        {
            Assert.NotNull(Read(_after[..length]).Problem);
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(0x5a)]
    public void An_overwritten_sector_is_reported(byte filler)
    {
        Write(isReused: true);
        // Zeros in the last record look exactly like a torn write.
        for (int at = 0; at < (filler == 0 ? LastAt : End); at += Sector)
        {
            byte[] file = [.. _after];
            file.AsSpan(at, Sector).Fill(filler);
            Assert.NotNull(Read(file).Problem);
        }
    }

    private static byte[] Bytes(int count) =>
        [.. Enumerable.Range(count, count).Select(each => (byte)(each % 251))];

    private static void AssertRecords(int count, VoteLogContent read) => Assert.True(
        read.Records.Count == count
        && read.Records.Index().All(each => each.Item.SequenceEqual(s_records[each.Index])));

    private VoteLogContent Read(byte[] file) => VoteLogFile.Read(file, _stamp, Size);

    private void Write(bool isReused)
    {
        string path = Path.Combine(_directory.Path, VoteLogFile.Name);
        using VoteLogFile log = VoteLogFile.Create(path, Size);
        log.Restart();
        if (isReused)
        {
            log.Append(Bytes(4_400));
            Assert.False(log.HasRoomFor(0));
            log.Restart();
        }

        log.Append(s_records[0]);
        log.Append(s_records[1]);
        _before = OpenFile.Read(path);
        log.Append(s_records[2]);
        (_after, _stamp) = (OpenFile.Read(path), log.Stamp);
    }
}
