using System.Globalization;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>Replaces a station's local authorization list after each change and boot.</summary>
internal sealed class LocalListOrders(ChargerParts parts)
{
    private const string Name = "local list";

    /// <summary>Marks a station that may hold a part of any list.</summary>
    private const string Unfinished = "unfinished";

    private Task _sending = Task.CompletedTask;
    private (string? Key, long At, int Count)? _tried;
    private int _version;

    /// <summary>Starts to send the list if the station has another one.</summary>
    public void Look(IOcppManagement version, (LocalCard[] Cards, Digest Hash)? list)
    {
        bool isOn = parts.Config.LocalList == true;
        ChargerSeen seen = parts.Profile.Seen;
        if (!_sending.IsCompleted || !parts.IsConnected || (isOn && list is null))
        {
            return;
        }

        // It is sent again after the settings, because a disabled list may reject it.
        string? key = isOn ? $"{seen.SetUpFor} {list!.Value.Hash}" : null;
        if (key == seen.LocalList || parts.Profile.Has(Leftover.LocalList))
        {
            return;
        }

        int tries = 0;
        if (_tried is { } last && last.Key == key)
        {
            tries = last.Count;
            if (parts.Wall.GetElapsedTime(last.At) < ManagementLimits.ResendAfter * tries)
            {
                return;
            }
        }

        _tried = (key, parts.Wall.GetTimestamp(), tries + 1);
        LocalCard[] cards = isOn ? list!.Value.Cards : [];
        _sending = Task.Run(() => ReplaceAsync(version, key, cards, tries + 1));
    }

    private async Task ReplaceAsync(
        IOcppManagement version, string? key, LocalCard[] cards, int tries)
    {
        parts.Profile.Change(seen => seen with { LocalList = Unfinished });
        (CallEnd end, bool isComplete) = await SendAsync(version, cards).ConfigureAwait(false);
        if (isComplete)
        {
            parts.Profile.Can(Name);
        }
        else if (parts.IsConnected)
        {
            parts.Profile.Cannot(Name);
        }

        if (end.IsAccepted || ChargerSetup.IsUnsupported(end)
            || (end.IsAnswered && tries >= ManagementLimits.RejectedTries))
        {
            parts.Profile.Change(seen => seen with { LocalList = key });
        }
    }

    private async Task<(CallEnd End, bool IsComplete)> SendAsync(
        IOcppManagement version, LocalCard[] cards)
    {
        LocalListTerms terms = version.LocalList;
        int? perRequest = await ReadAsync(version, terms.PerRequestKey).ConfigureAwait(false);
        int? capacity = await ReadAsync(version, terms.CapacityKey).ConfigureAwait(false);
        LocalCard[] usable = Array.FindAll(cards, each => each.Id.Length <= terms.IdLengthMax);
        LocalCard[][] chunks = [.. usable.Take(capacity ?? int.MaxValue).Chunk(
            Math.Min(perRequest ?? int.MaxValue, ManagementLimits.LocalCardsPerRequest))];
        CallEnd end = await SendPartAsync(chunks.FirstOrDefault([]), true).ConfigureAwait(false);
        if (end is { IsAnswered: true, IsAccepted: false } && chunks.Length > 0)
        {
            // The station keeps its old list, which may have a card that is now blocked.
            await SendPartAsync([], isFull: true).ConfigureAwait(false);
        }

        for (int at = 1; at < chunks.Length && end.IsAccepted; at++)
        {
            end = await SendPartAsync(chunks[at], isFull: false).ConfigureAwait(false);
        }

        return (end, end.IsAccepted && usable.Length <= (capacity ?? int.MaxValue));
    }

    /// <summary>OCPP requires a rising version only for the updates after a full list.</summary>
    private Task<CallEnd> SendPartAsync(LocalCard[] cards, bool isFull)
    {
        int number = _version = Math.Max(_version, 1) + 1;
        return parts.TellAsync(Name, each => each.Management.SendLocalList(number, isFull, cards));
    }

    private async Task<int?> ReadAsync(IOcppManagement version, string? key)
    {
        if (key is null)
        {
            return null;
        }

        CallEnd end = await parts.TellAsync(key, _ => version.Get(key)).ConfigureAwait(false);
        string? text = end.Payload is { } payload
            ? version.ReadEntries(payload).FirstOrDefault(each => each.Key == key)?.Value
            : null;
        return int.TryParse(text, CultureInfo.InvariantCulture, out int number) && number > 0
            ? number
            : null;
    }
}
