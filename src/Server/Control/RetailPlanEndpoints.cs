using System.Globalization;
using System.Text;
using Tomada.Api.Control;
using Tomada.Charging;
using Tomada.Common;
using Tomada.DeviceApi;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Ocpi;
using Tomada.Node.Control.Staff;
using Tomada.Node.DriverApp;
using Tomada.Node.Ocpi;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Roaming.Emsp;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>The routes for the prices that the company's own drivers pay.</summary>
internal sealed class RetailPlanEndpoints(DriverAppService drivers, OcpiService ocpi)
{
    public static void Map(ControlRoutes routes, Func<RetailPlanEndpoints> self)
    {
        routes.Get(
            new("/plans", "listPlans", StaffRole.Look, "List the company's retail plans."),
            _ => self().List());
        routes.Post(
            new("/plans", "savePlan", StaffRole.Money, "Create or change a retail plan."),
            (SavePlanRequest request, HttpContext context) => self().SaveAsync(request, context));
        routes.Post(
            new("/plans/removed", "removePlan", StaffRole.Money, "Delete a retail plan."),
            (RemovePlanRequest request, HttpContext context) =>
                self().RemoveAsync(request.Name, context));
        routes.Post(
            new("/plans/assigned", "assignPlan", StaffRole.Money,
                "Choose the default retail plan, or that of a driver, card or payment provider."),
            (AssignPlanRequest request, HttpContext context) => request.Drivers is { } ids
                ? self().AssignAllAsync(ids, request, context)
                : self().AssignAsync(request, context));
    }

    public static ControlProblemException? RejectUnknown(PlanRows rows, string? name) =>
        name is null || rows.List().Exists(each => each.Name == name)
            ? null
            : ControlProblem.NotFound(
                $"There is no plan '{ControlProblem.Shorten(name)}'. Check the list of plans.",
                $"O plano '{ControlProblem.Shorten(name)}' não existe. Confira a lista.");

    private RetailPlanListAnswer List() => drivers.Emsp.Plans.Read(rows =>
    {
        ILookup<string, string> ids = rows.Holders(PlanRows.Driver);
        ILookup<string, string> cards = rows.Holders(PlanRows.Card);
        return new RetailPlanListAnswer(
        [
            .. rows.List().Select(plan => new RetailPlanAnswer(
                plan.Name, plan.Hash(), [.. plan.Rules], [.. ids[plan.Name]],
                [.. cards[plan.Name].Select(x => long.Parse(x, CultureInfo.InvariantCulture))],
                plan.Name == rows.FindName(PlanRows.Default))),
        ]);
    });

    private Task<RetailPlanListAnswer> SaveAsync(SavePlanRequest request, HttpContext context)
    {
        const int bytes = PriceLimits.PlanNameBytesMax;
        const int max = PriceLimits.PlansMax;
        string name = request.Name.Trim();
        if (!name.Any(char.IsLetterOrDigit) || name.Any(char.IsControl)
            || Encoding.UTF8.GetByteCount(name) > bytes)
        {
            throw ControlProblem.Invalid(
                "name", name, $"one line of at most {bytes} bytes with a letter or a digit",
                $"uma linha de até {bytes} bytes com uma letra ou um dígito");
        }

        RetailPlan plan =
            new(name, PriceRuleInput.Check(request.Rules, drivers.Ledger.State(), cpo: null));
        return ChangeAsync(
            context, name,
            rows => rows.List().Count(each => each.Name != name) < max
                ? ProviderPlans.Reject(ocpi, plan, rows.Holders(PlanRows.Driver)[name])
                : ControlProblem.Unprocessable(
                    $"You have {max} plans, which is the limit. Delete one first.",
                    $"Você já tem {max} planos, que é o limite. Exclua um antes."),
            (rows, now) => rows.Save(plan, now));
    }

    private Task<RetailPlanListAnswer> RemoveAsync(string name, HttpContext context) => ChangeAsync(
        context, ControlProblem.Shorten(name), rows => RejectUnknown(rows, name),
        (rows, now) => rows.Delete(name, now));

    private Task<RetailPlanListAnswer> AssignAsync(AssignPlanRequest request, HttpContext context)
    {
        (string holder, string subject) = request switch
        {
            { IsDefault: true, Driver: null, Card: null } => (PlanRows.Default, PlanRows.Default),
            { IsDefault: true } => throw ControlProblem.BadRequest(
                "With 'isDefault', omit 'driver' and 'card'.",
                "Para o plano padrão, não informe motorista nem cartão."),
            { Driver: { } id, Card: null } when ProviderPlans.IsProvider(ocpi, id) =>
                (PlanRows.Driver + id, id),
            { Driver: { } id, Card: null } when IsDriver(id) => (PlanRows.Driver + id, $"car/{id}"),
            { Driver: null, Card: { } card } when FindCard(CardFilter.OfNumber(card)) is
            { Driver: null } => ($"{PlanRows.Card}{card}", $"card {card}"),
            _ => throw ControlProblem.BadRequest(
                "Give either 'driver', the ID of one of your drivers or ocpi:NAME of a payment "
                + "provider, or 'card', the number of a card that has no driver.",
                "Informe um dos seus motoristas, ou um cartão sem motorista."),
        };
        return ChangeAsync(
            context, subject,
            rows => RejectUnknown(rows, request.Plan) ?? ProviderPlans.Reject(
                ocpi, rows.List().Find(each => each.Name == request.Plan), [request.Driver]),
            (rows, now) => rows.Assign(holder, request.Plan, now),
            concernsGuests: ProviderPlans.IsProvider(ocpi, request.Driver));
    }

    private Task<RetailPlanListAnswer> AssignAllAsync(
        string[] ids, AssignPlanRequest request, HttpContext context)
    {
        if (request is not { Driver: null, Card: null, IsDefault: false })
        {
            throw ControlProblem.BadRequest(
                "With 'drivers', omit 'driver', 'card' and 'isDefault'.");
        }

        if (ids.Select(id => id ?? "").FirstOrDefault(id => !IsDriver(id)) is { } unknown)
        {
            throw ControlProblem.Invalid(
                "driver", unknown, "the ID of one of your drivers", "um dos seus motoristas");
        }

        return ChangeAsync(
            context, Display.Count(ids.Length, "driver"), rows => RejectUnknown(rows, request.Plan),
            (rows, now) =>
                Array.ForEach(ids, id => rows.Assign(PlanRows.Driver + id, request.Plan, now)),
            concernsGuests: false);
    }

    private bool IsDriver(string id) => drivers.Registry.Names.Of(id) is not null
        || drivers.Registry.Credentials.Any(
            each => each.Device.Kind == DeviceKind.Car && each.Device.Id == id)
        || FindCard(CardFilter.OfDriver(id)) is not null;

    private OwnCardAnswer? FindCard(CardFilter filter) =>
        drivers.Cards.List(filter, 0, 1, showsIds: false).SingleOrDefault();

    /// <summary>Checks and writes in one step, so that no other change comes between.</summary>
    private async Task<RetailPlanListAnswer> ChangeAsync(
        HttpContext context, string subject, Func<PlanRows, ControlProblemException?> reject,
        Action<PlanRows, Timestamp> change, bool concernsGuests = true)
    {
        StaffGuard.SetLogSubject(context, subject);
        ControlProblemException? problem = await drivers.Emsp.Plans.WriteAsync(
            (rows, now) =>
            {
                if (reject(rows) is { } rejected)
                {
                    return rejected;
                }

                change(rows, now);
                return null;
            },
            CancellationToken.None);
        if (concernsGuests)
        {
            ProviderPlans.Announce(ocpi);
        }

        return problem is null ? List() : throw problem;
    }
}
