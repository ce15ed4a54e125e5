using System.Text;

namespace Tomada.Settlement.Tests.Clearing;

/// <summary>Files of money that are damaged: read, or refused in a sentence, and nothing else.
/// </summary>
public class SpoiledFileTests
{
    private const int Tries = 3_000;

    [Fact]
    public async Task Books_are_read_or_refused()
    {
        string books = $"session;total;currency\n{PeriodOfThree.Id('a', "1/1")};\"1.020,00\";BRL\n"
            + $"{PeriodOfThree.Id('c', "1/1")};(15);JPY\n";
        await AssertReadOrRefusedAsync(
            Encoding.UTF8.GetBytes(books), file => ReconcileTests.CompareAsync(file));
    }

    /// <summary>Changes, repeats or leaves out a few bytes, from a fixed seed.</summary>
    private static async Task AssertReadOrRefusedAsync(byte[] sound, Func<byte[], Task> read)
    {
        Random dice = new(7);
        int refused = 0;
        for (int i = 0; i < Tries; i++)
        {
            List<byte> file = [.. sound];
            int at = dice.Next(file.Count);
            int length = dice.Next(1, Math.Min(20, file.Count - at + 1));
            switch (dice.Next(4))
            {
                case 0:
                    file.RemoveRange(at, length);
                    break;
                case 1:
                    file.InsertRange(at, file.GetRange(at, length));
                    break;
                case 2:
                    file[at] = (byte)dice.Next(256);
                    break;
                default:
                    file[at] = (byte)"0123456789.,;-+\"'<>&E\n"[dice.Next(22)];
                    break;
            }

            try
            {
                await read([.. file]);
            }
            catch (FormatException)
            {
                refused++;
            }
        }

        Assert.InRange(refused, 1, Tries - 1);
    }
}
