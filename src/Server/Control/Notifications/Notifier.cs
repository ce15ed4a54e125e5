using Tomada.Api.Control;
using Tomada.Node.Common;
using Tomada.Node.Common.Work;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control.Notifications;

/// <summary>The channels that notify staff, and the routes that set them up.</summary>
internal sealed class Notifier(NotificationSource node) : IDisposable
{
    public NotificationChannel<WebhookRequest> Webhook { get; } = new(
        "webhook", ControlJson.Default.WebhookRequest, new WebhookSender(node.Clock).SendAsync,
        node);

    public NotificationChannel<EmailRequest> Email { get; } =
        new("email", ControlJson.Default.EmailRequest, MailSender.SendAsync, node);

    public static void Map(ControlRoutes routes, Func<Notifier> self)
    {
        routes.Get(
            new("/notifications", "getNotifications", StaffRole.Admin,
                "Get where the node sends notifications, without the secrets."),
            _ => self().DescribeAsync());
        routes.Post(
            new("/notifications/webhook", "setWebhook", StaffRole.Admin,
                "Send notifications to a webhook."),
            async (WebhookRequest request, HttpContext context) =>
            {
                WebhookRequest next =
                    WebhookSender.Require(request, await self().Webhook.ReadAsync());
                StaffGuard.SetLogSubject(context, OriginOf(next));
                await self().Webhook.SetAsync(next);
                return await self().DescribeAsync();
            });
        routes.Post(
            new("/notifications/email", "setEmail", StaffRole.Admin,
                "Send notifications by email."),
            async (EmailRequest request, HttpContext context) =>
            {
                EmailRequest next = MailSender.Require(request, await self().Email.ReadAsync());
                StaffGuard.SetLogSubject(context, $"{next.Host}:{next.Port}");
                await self().Email.SetAsync(next);
                return await self().DescribeAsync();
            });
        MapChannel(routes, self, "Webhook", "webhook", each => each.Webhook);
        MapChannel(routes, self, "Email", "email", each => each.Email);
    }

    public void Start(Supervisor tasks, HealthSources health)
    {
        health.Add(() => [.. Webhook.CheckHealth(), .. Email.CheckHealth()]);
        foreach (Worker worker in Webhook.CreateWorkers().Concat(Email.CreateWorkers()))
        {
            tasks.Add(worker);
        }
    }

    public void Dispose()
    {
        Webhook.Dispose();
        Email.Dispose();
    }

    private static void MapChannel<T>(
        ControlRoutes routes, Func<Notifier> self, string title, string name,
        Func<Notifier, NotificationChannel<T>> channel)
        where T : class
    {
        routes.Post(
            new($"/notifications/{name}/off", $"stop{title}", StaffRole.Admin,
                $"Stop notifications by {name}, and delete the settings."),
            async (EmptyRequest _, HttpContext _) =>
            {
                await channel(self()).SetAsync(null);
                return await self().DescribeAsync();
            });
        routes.Post(
            new($"/notifications/{name}/test", $"test{title}", StaffRole.Admin,
                $"Send a test by {name}. A failed delivery returns 422."),
            async (EmptyRequest _, HttpContext context) =>
                await channel(self()).TestAsync(context.RequestAborted) is { } why
                    ? throw ControlProblem.Unprocessable(
                        $"The test by {name} failed. {why}",
                        $"O teste falhou. Detalhes em inglês: {why}")
                    : await self().DescribeAsync());
    }

    private static string OriginOf(WebhookRequest webhook) =>
        new Uri(webhook.Url).GetLeftPart(UriPartial.Authority);

    private async Task<NotificationsAnswer> DescribeAsync() => new(
        await Webhook.ReadAsync() is { } hook ? new(OriginOf(hook), Webhook.Failure) : null,
        await Email.ReadAsync() is { } mail
            ? new(
                mail.Host, mail.Port, mail.Security, mail.From, mail.To, mail.Username,
                Email.Failure)
            : null);
}
