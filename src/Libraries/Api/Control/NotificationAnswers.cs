using System.Text.Json.Serialization;

namespace Tomada.Api.Control;

/// <summary>Where the node sends webhooks. No route returns the secret or the URL's path.</summary>
/// <param name="Url">An HTTPS URL. HTTP is allowed only on loopback.</param>
/// <param name="Secret">The signing secret: `whsec_` and 24 to 64 random bytes in base64.
/// Omit it to keep the stored one.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record WebhookRequest(string Url, string? Secret = null);

/// <summary>How the node sends email. No route returns the password.</summary>
/// <param name="Host">The SMTP server's name or IP address.</param>
/// <param name="Port">Its port, usually 587 for STARTTLS and 465 for TLS.</param>
/// <param name="Security">`STARTTLS`, `TLS`, or `NONE` for a server on loopback.</param>
/// <param name="From">The sender's address.</param>
/// <param name="To">The recipients' addresses.</param>
/// <param name="Username">The login, if the server needs one.</param>
/// <param name="Password">Its password. Omit it to keep the stored one, which is possible only
/// while the host, port and username stay the same.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record EmailRequest(
    string Host, int Port, string Security, string From, string[] To, string? Username = null,
    string? Password = null);

/// <summary>Where the node sends notifications.</summary>
/// <param name="Webhook">Null while webhooks are off.</param>
/// <param name="Email">Null while email is off.</param>
public sealed record NotificationsAnswer(WebhookAnswer? Webhook, EmailAnswer? Email);

/// <summary>The webhook, without its secrets.</summary>
/// <param name="Origin">The scheme, host and port of its URL.</param>
/// <param name="Failure">Why the latest delivery failed; null if it did not.</param>
public sealed record WebhookAnswer(string Origin, string? Failure);

/// <summary>The email settings, without the password.</summary>
/// <param name="Host">The SMTP server.</param>
/// <param name="Port">Its port.</param>
/// <param name="Security">`STARTTLS`, `TLS` or `NONE`.</param>
/// <param name="From">The sender's address.</param>
/// <param name="To">The recipients' addresses.</param>
/// <param name="Username">The login; null if there is none.</param>
/// <param name="Failure">Why the latest delivery failed; null if it did not.</param>
public sealed record EmailAnswer(
    string Host, int Port, string Security, string From, string[] To, string? Username,
    string? Failure);

/// <summary>The body of a webhook.</summary>
/// <param name="Type">`health.changed`, or `health.test` for a test.</param>
/// <param name="Timestamp">When the notification was created.</param>
/// <param name="Data">Its content.</param>
/// <param name="Text">The content as a message for Slack or Mattermost.</param>
public sealed record Notification(
    string Type, string Timestamp, NotificationData Data, string Text)
{
    /// <summary>A footer for chats. Without one, Mattermost rejects the field `type`.</summary>
    public NotificationAttachment[] Attachments { get; } = [new("Sent by Tomada")];
}

/// <summary>An attachment of a message for Slack or Mattermost.</summary>
/// <param name="Text">Its content.</param>
public sealed record NotificationAttachment(string Text);

/// <summary>The changes since the previous notification.</summary>
/// <param name="Company">The ID of the node's company.</param>
/// <param name="Problems">The problems that have begun.</param>
/// <param name="Resolved">The critical problems that have ended.</param>
public sealed record NotificationData(
    string Company, HealthProblemAnswer[] Problems, HealthProblemAnswer[] Resolved);
