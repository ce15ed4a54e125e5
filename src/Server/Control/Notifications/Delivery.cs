namespace Tomada.Node.Control.Notifications;

/// <summary>The result of sending one notification.</summary>
/// <param name="Failure">What went wrong, without secrets or the server's text; or null.</param>
/// <param name="Reply">The server's text. Only the admin who sends a test sees it.</param>
/// <param name="IsSent">Whether at least one recipient has it.</param>
internal sealed record Delivery(string? Failure, string? Reply = null, bool IsSent = false)
{
    public static Delivery Done { get; } = new(null, IsSent: true);

    /// <summary>Whether the server asked to try a recipient again later.</summary>
    public bool IsDeferred { get; init; }

    /// <summary>Shortens a server's text, and removes the secrets that it may repeat.</summary>
    public static string Quote(string reply, IEnumerable<string?> secrets) => string.Concat(
        NotificationText.ToLine(secrets.Where(each => !string.IsNullOrEmpty(each)).Aggregate(
            reply, (text, secret) => text.Replace(secret!, "…", StringComparison.Ordinal)))
        .Trim().EnumerateRunes().Take(NotificationLimits.ReplyMax));

    /// <summary>Returns the failure with the server's reply, or null.</summary>
    public string? Explain() =>
        string.IsNullOrEmpty(Reply) ? Failure : $"{Failure} The server's reply: {Reply}";
}
