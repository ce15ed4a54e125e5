using System.Text.Json;
using Tomada.Common;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>A card that a station may accept while it is offline.</summary>
/// <param name="Id">Its ID, as a station of OCPP 1.6 sends it.</param>
/// <param name="Until">When the station must stop accepting it.</param>
public sealed record LocalCard(string Id, DateTimeOffset Until);

/// <summary>
/// The file <c>local-list.json</c>, in which the node passes the company's cards to the gateway.
/// </summary>
public sealed class LocalList(string gatewayFolder)
{
    private readonly string _path = Path.Combine(gatewayFolder, "local-list.json");
    private DateTime _changed;
    private (LocalCard[] Cards, Digest Hash)? _content;

    /// <summary>Replaces the cards, if they have changed.</summary>
    public void Write(LocalCard[] cards)
    {
        if (Read()?.Cards.SequenceEqual(cards) != true)
        {
            AtomicFile.Replace(_path, Encode(cards));
            _content = null;
        }
    }

    public void Delete() => File.Delete(_path);

    /// <summary>Returns null while the file is missing or unreadable.</summary>
    internal (LocalCard[] Cards, Digest Hash)? Read()
    {
        try
        {
            DateTime changed = File.GetLastWriteTimeUtc(_path);
            if (changed != _changed || (_content is null && File.Exists(_path)))
            {
                LocalCard[]? cards = JsonFile.Read(_path, ManagementJson.Default.LocalCardArray);
                _content = cards is null ? null : (cards, Digest.Of(Encode(cards)));
                _changed = changed;
            }

            return _content;
        }
        catch (UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static byte[] Encode(LocalCard[] cards) =>
        JsonSerializer.SerializeToUtf8Bytes(cards, ManagementJson.Default.LocalCardArray);
}
