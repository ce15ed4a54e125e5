using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Time.Testing;
using Xunit.v3;

namespace Tomada.Tidy.Tests;

/// <summary>Keeps each test in the project of its kind.</summary>
public partial class TestKindTests
{
    /// <summary>These start a process, or a timer only if the machine is slow.</summary>
    [Fact]
    public void Only_system_tests_poll_or_start_processes() => Faults.AssertNone(
        from project in (string[])["Unit", "Billing", "Fuzz"]
        from file in Repository.Files($"test/Tomada.{project}.Tests", ".cs")
        from line in Repository.Lines(file)
        where SystemHelper().IsMatch(line) && SystemHelper().IsMatch(SourceCode.WithoutWords(line))
        select $"{file} belongs in Tomada.System.Tests: {line.Trim()}");

    /// <summary>./check finds a suite by its folder, and its tests by their namespace.</summary>
    [Fact]
    public void Each_test_is_in_the_namespace_of_its_suite() => Faults.AssertNone(
        from project in (string[])["Unit", "System"]
        from file in Repository.Files($"test/Tomada.{project}.Tests", ".cs")
        let text = string.Join('\n', Repository.Lines(file))
        let expected = $"namespace Tomada.{file.Split('/')[2]}.Tests"
        where TestAttribute().IsMatch(text) && !text.Contains(expected, StringComparison.Ordinal)
        select $"{file} must be in {expected}");

    [Fact]
    public void A_real_timer_fails_a_unit_test_and_a_fake_one_does_not()
    {
        using CancellationTokenSource fake = new(TimeSpan.FromHours(1), new FakeTimeProvider());
        Assert.Null(TakeFailure());

        using CancellationTokenSource real = new(TimeSpan.FromHours(1));
        Assert.StartsWith("This test uses a real timer.", TakeFailure());
    }

    [Fact]
    public void A_connection_fails_a_unit_test()
    {
        using TcpListener server = new(IPAddress.Loopback, 0);
        server.Start();
        using TcpClient client = new(AddressFamily.InterNetwork);

        client.Connect((IPEndPoint)server.LocalEndpoint);

        Assert.StartsWith("This test uses a socket.", TakeFailure());
    }

    private static string? TakeFailure()
    {
        IXunitTest test = (IXunitTest)TestContext.Current.Test!;
        HermeticAttribute guard = test.TestMethod.BeforeAfterTestAttributes
            .OfType<HermeticAttribute>().Single();
        return Record.Exception(() => guard.After(test.TestMethod.Method, test))?.Message;
    }

    [GeneratedRegex(@"\b(Process\.Start|ProcessStartInfo|OutsideProcess|ProcessNode|UdpClient"
        + @"|Eventually\.(Until|Within)Async|PatientClock|StallProofClock)\b")]
    private static partial Regex SystemHelper();

    [GeneratedRegex(@"\[(Fact|Theory)\b")]
    private static partial Regex TestAttribute();
}
