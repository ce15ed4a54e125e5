using System.Text;
using Microsoft.Extensions.Time.Testing;
using Tomada.Api.Control;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Storage;
using Tomada.Node.Tests.Control;
using Tomada.Primitives;

namespace Tomada.Node.Tests.Cards;

/// <summary>The card services of three members, whose exchanges a test runs step by step.</summary>
internal sealed class CardWorld : IAsyncDisposable
{
    private readonly TempDirectory _directory = new();
    private readonly Dictionary<string, CardService> _services = [];

    public CardWorld() => Calls = new MemoryCalls(Wall);

    public FakeTimeProvider Wall { get; } = new(new DateTimeOffset(2027, 1, 1, 0, 0, 0, default));

    public MemoryCalls Calls { get; }

    public StaffNode.LogLines Log { get; } = new();

    public List<CompanyId> Members { get; } =
        [CompanyId.Parse("br-aaa"), CompanyId.Parse("br-bbb"), CompanyId.Parse("br-ccc")];

    public HashSet<CompanyId> WithoutEvse { get; } = [];

    /// <summary>When the members were restored. A service reads it when it first sends.</summary>
    public DateTimeOffset? RestoredAt { get; set; }

    public CardService A => Get("br-aaa");

    public CardService B => Get("br-bbb");

    public CardService C => Get("br-ccc");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static ImportCardsAnswer ImportCsv(
        CardService service, string csv, CardImportOptions? options = null)
    {
        using MemoryStream file = new(Encoding.UTF8.GetBytes(csv));
        return service.Import(file, options ?? new());
    }

    public static Task<SendResult> StepAsync(CardService from, CardService to) =>
        from.SenderTo(to.Self).SendAsync(Stop);

    /// <summary>Sends until there is nothing to send, or no response.</summary>
    public static async Task SendAsync(CardService from, CardService to, Action? afterStep = null)
    {
        for (int steps = 0; await StepAsync(from, to) == SendResult.More; steps++)
        {
            afterStep?.Invoke();
            Assert.True(steps < 20, "The exchange does not end.");
        }
    }

    public string FileOf(CardService service) =>
        Path.Combine(_directory.Path, service.Self.Value, Databases.Cards.FileName);

    /// <summary>Stops a service, changes its database file, and starts it again.</summary>
    public async Task RestartAsync(
        CardService service, Action<string>? change = null, int cardsMax = CardLimits.CardsMax)
    {
        await service.DisposeAsync();
        change?.Invoke(FileOf(service));
        _services.Remove(service.Self.Value);
        Get(service.Self.Value, cardsMax);
    }

    public Task BackUpAsync(CardService service) =>
        RestartAsync(service, file => File.Copy(file, file + ".backup", overwrite: true));

    public Task RestoreAsync(CardService service) =>
        RestartAsync(service, file => File.Copy(file + ".backup", file, overwrite: true));

    public async ValueTask DisposeAsync()
    {
        foreach (CardService service in _services.Values)
        {
            await service.DisposeAsync();
        }

        _directory.Dispose();
    }

    private CardService Get(string name, int cardsMax = CardLimits.CardsMax)
    {
        if (!_services.TryGetValue(name, out CardService? service))
        {
            CompanyId company = CompanyId.Parse(name);
            _services[name] = service = new CardService(
                company, Directory.CreateDirectory(Path.Combine(_directory.Path, name)).FullName,
                Calls.Join(company),
                () => new(
                    [.. Members], false, new(RestoredAt?.ToUnixTimeMilliseconds()),
                    x => !WithoutEvse.Contains(x)),
                Wall, Log, cardsMax);
        }

        return service;
    }
}
