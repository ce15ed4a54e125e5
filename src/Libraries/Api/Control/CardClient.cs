namespace Tomada.Api.Control;

/// <summary>The calls of <see cref="ControlClient"/> about cards.</summary>
public static class CardClient
{
    /// <summary>Adds a card. Adding it again with the same values changes nothing.</summary>
    public static Task<OwnCardAnswer> AddCardAsync(
        this ControlClient control, AddCardRequest card, CancellationToken stop) =>
        control.PostAsync<OwnCardAnswer>("cards", ControlClient.Json(card), stop);

    /// <summary>Adds all cards of a CSV file, or none, without a timeout.</summary>
    public static async Task<ImportCardsAnswer> ImportCardsAsync(
        this ControlClient control, Stream csv, CardImportOptions options, CancellationToken stop)
    {
        string path = $"cards/import?replace={(options.Replace ? "true" : "false")}"
            + $"&ignoreOtherColumns={(options.IgnoreOtherColumns ? "true" : "false")}"
            + (options.DateOrder is { } order ? $"&dateOrder={Uri.EscapeDataString(order)}" : "");
        using StreamContent content = new(csv) { Headers = { ContentType = new("text/csv") } };
        return await control.UploadAsync<ImportCardsAnswer>(path, content, stop);
    }

    public static Task<CardPageAnswer> CardsAsync(
        this ControlClient control, ListCardsRequest request, CancellationToken stop) =>
        control.PostAsync<CardPageAnswer>("cards/search", ControlClient.Json(request), stop);

    public static Task<ChangedCardsAnswer> BlockCardsAsync(
        this ControlClient control, CardsRequest cards, CancellationToken stop) =>
        control.PostAsync<ChangedCardsAnswer>("cards/blocked", ControlClient.Json(cards), stop);

    public static Task<ChangedCardsAnswer> UnblockCardsAsync(
        this ControlClient control, CardsRequest cards, CancellationToken stop) =>
        control.PostAsync<ChangedCardsAnswer>("cards/unblocked", ControlClient.Json(cards), stop);

    public static Task<ChangedCardsAnswer> RemoveCardsAsync(
        this ControlClient control, CardsRequest cards, CancellationToken stop) =>
        control.PostAsync<ChangedCardsAnswer>("cards/removed", ControlClient.Json(cards), stop);

    /// <summary>Chooses the members that get the company's card list.</summary>
    public static Task<CardStatusAnswer> ShareCardsAsync(
        this ControlClient control, ShareCardsRequest with, CancellationToken stop) =>
        control.PostAsync<CardStatusAnswer>("cards/sharing", ControlClient.Json(with), stop);

    public static Task<CardStatusAnswer> CardStatusAsync(
        this ControlClient control, CancellationToken stop) =>
        control.GetAsync<CardStatusAnswer>("cards/status", stop);
}
