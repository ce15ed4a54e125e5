using Tomada.Node.Storage;

namespace Tomada.Billing.Tests;

/// <summary>This project's thread pool has one thread, and the test blocks it.</summary>
public sealed class WriterBehindTests
{
    [Fact]
    public void Waiting_for_the_writer_needs_no_thread_of_the_pool()
    {
        const int rounds = 20_000;
        using WriterBehind writer = new("test", 8, 1_000, TimeSpan.Zero);
        int written = 0;

        for (int round = 0; round < rounds; round++)
        {
            // Some of these arrive just as the thread begins to wait.
            writer.Finish(() => written++);
        }

        Assert.Equal(rounds, written);
    }
}
