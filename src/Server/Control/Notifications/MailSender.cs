using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;
using Tomada.Api.Control;
using Tomada.Node.Common;

namespace Tomada.Node.Control.Notifications;

/// <summary>Sends notifications as plain text email.</summary>
internal static class MailSender
{
    private static readonly Dictionary<string, SecureSocketOptions> s_security = new()
    {
        ["STARTTLS"] = SecureSocketOptions.StartTls,
        ["TLS"] = SecureSocketOptions.SslOnConnect,
        ["NONE"] = SecureSocketOptions.None,
    };

    /// <summary>Checks the settings, and fills in the stored password if it is omitted.</summary>
    public static EmailRequest Require(EmailRequest asked, EmailRequest? stored)
    {
        if (Uri.CheckHostName(asked.Host) == UriHostNameType.Unknown)
        {
            throw ControlProblem.Invalid(
                "host", asked.Host, "a host name or an IP address", "um nome ou endereço IP");
        }

        if (asked.Port is < 1 or > IPEndPoint.MaxPort)
        {
            throw ControlProblem.Invalid("port", $"{asked.Port}", "1 to 65535", "de 1 a 65535");
        }

        bool isLoopback = asked.Host == "localhost"
            || (IPAddress.TryParse(asked.Host, out IPAddress? ip) && IPAddress.IsLoopback(ip));
        if (!s_security.ContainsKey(asked.Security) || (asked.Security == "NONE" && !isLoopback))
        {
            throw ControlProblem.Invalid(
                "security", asked.Security, "STARTTLS or TLS. NONE is allowed only on loopback",
                "STARTTLS ou TLS, a menos que o servidor esteja na própria máquina do nó");
        }

        if (asked.To.Length is 0 or > NotificationLimits.RecipientsMax)
        {
            throw ControlProblem.BadRequest(
                $"Give 1 to {NotificationLimits.RecipientsMax} addresses in 'to'.",
                $"Informe de 1 a {NotificationLimits.RecipientsMax} destinatários.");
        }

        RequireAddress("from", asked.From);
        Array.ForEach(asked.To, each => RequireAddress("to", each));

        // A stored password must never reach another server.
        bool isSameLogin = (asked.Host, asked.Port, asked.Username)
            == (stored?.Host, stored?.Port, stored?.Username);
        string? password = asked.Password ?? (isSameLogin ? stored?.Password : null);
        return (asked.Username, password) is (null, null)
            or ({ Length: > 0 and <= NotificationLimits.TextMax },
            { Length: > 0 and <= NotificationLimits.TextMax })
            ? asked with { Password = password }
            : throw ControlProblem.BadRequest(
                $"Give both username and password, of at most {NotificationLimits.TextMax} "
                + "characters, or neither. A new host, port or username needs the password again.",
                "Informe o usuário e a senha, ou nenhum dos dois. Ao mudar o servidor, a porta ou "
                + "o usuário, informe a senha novamente.");
    }

    /// <summary>Sends to every recipient that the server accepts.</summary>
    public static async Task<Delivery> SendAsync(
        EmailRequest to, string id, Notification notification, CancellationToken ct)
    {
        using MimeMessage message = Compose(to, id, notification);

        // A node often may not reach the servers that list revoked certificates.
        using SmtpClient smtp = new() { CheckCertificateRevocation = false };
        TolerantRequest request = new(message);
        try
        {
            await smtp.ConnectAsync(to.Host, to.Port, s_security[to.Security], ct);
            if (to is { Username: { } username, Password: { } password })
            {
                await smtp.AuthenticateAsync(username, password, ct);
            }

            await smtp.SendAsync(FormatOptions.Default, request, ct);
        }
        catch (Exception failed) when (Explain(failed) is { } why)
        {
            bool hasReply = failed is SmtpCommandException or AuthenticationException
                or MailKit.ServiceNotAuthenticatedException;
            return new(why, hasReply ? Quote(to, failed.Message) : null);
        }

        // The server has accepted the message, so a failed QUIT must not cause a second one.
        await smtp.DisconnectAsync(quit: true, ct)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return request.Rejected is [var first, ..]
            ? new(
                $"{string.Join(' ', request.Rejected.Select(Explain))} The other recipients got "
                + "the email.",
                Quote(to, first.Message), IsSent: true)
            {
                IsDeferred = request.Rejected.Exists(each => (int)each.StatusCode / 100 == 4),
            }
            : Delivery.Done;
    }

    /// <summary>The login sends the password in base64, alone or after the username.</summary>
    private static string Quote(EmailRequest to, string reply) => Delivery.Quote(
        reply,
        new[] { $"\0{to.Username}\0{to.Password}", to.Password ?? "" }
            .Select(each => Convert.ToBase64String(Encoding.UTF8.GetBytes(each)))
            .Append(to.Password));

    private static string? Explain(Exception failed) => failed switch
    {
        SocketException socket => $"The connection failed ({socket.SocketErrorCode}).",
        SslHandshakeException => "The TLS handshake failed, or the certificate is not trusted.",
        NotSupportedException => "The server does not offer STARTTLS or a login.",
        AuthenticationException => "The server rejected the login.",
        MailKit.ServiceNotAuthenticatedException => "The server needs a username and password.",
        SmtpCommandException smtp =>
            $"The server rejected {smtp.Mailbox?.Address ?? "the message"} with status "
            + $"{(int)smtp.StatusCode}.",
        _ => null,
    };

    private static void RequireAddress(string field, string? text)
    {
        if (text is not { Length: <= NotificationLimits.TextMax }
            || text.Any(each => each is <= ' ' or > '~' or '"' or '[')
            || !MailboxAddress.TryParse(text, out MailboxAddress? parsed)
            || parsed.Address != text
            || parsed.Domain.Length == 0)
        {
            throw ControlProblem.Invalid(
                field, text ?? "", "one address, such as ana@aratu.example",
                "um endereço como ana@aratu.example");
        }
    }

    /// <summary>Only the body has text that users or other companies can influence.</summary>
    private static MimeMessage Compose(EmailRequest to, string id, Notification notification)
    {
        (string company, HealthProblemAnswer[] begun, HealthProblemAnswer[] ended) =
            notification.Data;
        string[] codes =
        [
            .. begun.Select(each => each.Code)
                .Concat(ended.Select(each => $"{each.Code} resolved")).Distinct(),
        ];
        MailboxAddress from = new("Tomada", to.From);
        return new MimeMessage(
            [from], to.To.Select(each => new MailboxAddress("", each)),
            $"[Tomada {company}] {(codes is [] ? "Test" : string.Join(", ", codes))}",
            new TextPart("plain") { Text = NotificationText.ForEmail(notification.Data) + "\n" })
        {
            MessageId = $"{id}@{from.Domain}",
            Date = DateTimeOffset.Parse(notification.Timestamp, CultureInfo.InvariantCulture),
            Headers = { { "Auto-Submitted", "auto-generated" } },
        };
    }

    /// <summary>By default, MailKit gives up at the first rejected recipient.</summary>
    private sealed class TolerantRequest(MimeMessage message) : SmtpSendRequest(message)
    {
        public List<SmtpCommandException> Rejected { get; } = [];

        public override void OnRecipientNotAccepted(
            MailboxAddress mailbox, SmtpResponse response) => Rejected.Add(new(
            SmtpErrorCode.RecipientNotAccepted, SmtpCommand.RcptTo, response, mailbox));

        public override void OnNoRecipientsAccepted() => throw Rejected[0];
    }
}
