using Tomada.Primitives;

namespace Tomada.Lab.Bench.Sessions;

/// <summary>
/// Writes the files of a charging station that has had five sessions a day. They have the format of
/// version 1.2.0, which every later gateway reads.
/// </summary>
internal static class AgedStation
{
    /// <summary>The transactions that this version keeps for a station.</summary>
    public const int TransactionsMax = 200;

    public const long SessionWh = 18_000;

    private const int ReportsMax = 16;
    private const int PerDay = 5;

    public static void Write(string folder, EvseId evse, int transactions)
    {
        string finished = Directory.CreateDirectory(Path.Combine(folder, "transactions")).FullName;
        string reported = Directory.CreateDirectory(Path.Combine(folder, "ad-hoc")).FullName;
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        for (int number = 1; number <= transactions; number++)
        {
            DateTimeOffset start = now.AddDays((number - transactions - 1.0) / PerDay);
            Guid session = Guid.CreateVersion7(start);
            File.WriteAllText(
                Path.Combine(finished, $"{number}.json"),
                FormatTransaction(number, session, evse, start));
            if (number > transactions - ReportsMax)
            {
                File.WriteAllLines(
                    Path.Combine(reported, $"{session}.jsonl"),
                    ["""{"delivered":true}""", FormatReport(session, evse, start)]);
            }
        }
    }

    private static string FormatTransaction(
        int number, Guid session, EvseId evse, DateTimeOffset start)
    {
        DateTimeOffset end = start.AddMinutes(SessionsOptions.Minutes);
        return $$"""
            {"number":{{number}},"connector":1,"evse":"{{evse}}","tag":"",
            "key":"1 {{start:O}} {{(number - 1) * SessionWh}}","startedAt":"{{start:O}}",
            "heardAt":"{{end:O}}","session":"{{session}}","isFree":false,"isApproved":true,
            "isLate":false,"isRefused":false,"isHalted":false,
            "clock":{"behind":"00:00:00.0005452","lastAt":"{{end:O}}","liveAt":"{{end:O}}",
            "lag":"00:00:00.1947197","lagSince":"{{end:O}}","isGuess":false,"hasJumped":false},
            "awaitsSignedEnd":false,"hasOutletReading":false,"meterFactor":1,"readings":[],
            "latest":{"at":"{{end:O}}","flowedWh":{{SessionWh}} },
            "end":{"at":"{{end:O}}","flowedWh":{{SessionWh}},"isFault":false,"isAssumed":false,
            "key":"{{end:O}} {{number * SessionWh}}"},"mayBeParked":false,"isDone":true}
            """.ReplaceLineEndings("");
    }

    private static string FormatReport(Guid session, EvseId evse, DateTimeOffset start)
    {
        Timestamp from = new(start.ToUnixTimeMilliseconds());
        IEnumerable<string> readings = Enumerable.Range(1, SessionsOptions.Minutes).Select(minute =>
            $$"""
            {"at":"{{from.Plus(TimeSpan.FromMinutes(minute))}}",
            "energyWh":{{SessionWh * minute / SessionsOptions.Minutes}} }
            """);
        return $$"""
            {"session":"{{session}}","evse":"{{evse}}","startedAt":"{{from}}",
            "readings":[{{string.Join(',', readings)}}],
            "authorization":"{{Digest.Of(session.ToByteArray())}}","reason":"DRIVER","gateway":true}
            """.ReplaceLineEndings("");
    }
}
