using Microsoft.Data.Sqlite;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Roaming.Cards;
using Tomada.Node.Sqlite;
using Tomada.Primitives;

namespace Tomada.Node.Control;

/// <summary>
/// The routes behind <c>tomada card</c>. IDs travel only in bodies, because URLs are often logged.
/// </summary>
internal static class CardEndpoints
{
    private static readonly ControlParameter s_replace = new(
        "replace", typeof(bool), "Whether the file's values replace those of known cards.");

    private static readonly ControlParameter s_ignore = new(
        "ignoreOtherColumns", typeof(bool), "Whether unknown columns are skipped, not rejected.");

    private static readonly ControlParameter s_dateOrder = new(
        "dateOrder", typeof(string), "`dmy` or `mdy`, for dates that end with the year.");

    public static void Map(ControlRoutes routes, Func<CardService> service)
    {
        routes.Get(
            new("/cards/status", "getCardStatus", StaffRole.Look,
                "Get the state of the card lists that are exchanged with each member."),
            _ => RunAsync(service, cards => cards.Status()));
        routes.Post(
            new("/cards/search", "listCards", StaffRole.Look, "List the company's cards."),
            (ListCardsRequest request, HttpContext context) =>
                ListAsync(service, request, context));
        routes.Post(
            new("/cards", "addCard", StaffRole.Operate, "Add a card."),
            (AddCardRequest request, HttpContext context) => RunAsync(service, cards =>
            {
                OwnCardAnswer card = cards.Add(request);
                StaffGuard.SetLogSubject(context, $"card {card.Number}");
                return card;
            }));
        routes.Upload(
            new("/cards/import", "importCards", StaffRole.Operate,
                "Add all cards of a CSV or .xlsx file, or none.", s_replace, s_ignore, s_dateOrder),
            typeof(string), CardLimits.FileBytesMax,
            context => ImportAsync(service, context));
        routes.Post(
            new("/cards/sharing", "shareCards", StaffRole.Operate,
                "Choose the members that get the company's card list."),
            (ShareCardsRequest request, HttpContext _) =>
                RunAsync(service, cards => Share(cards, request)));
        Change("/cards/blocked", "blockCards", "Block cards.", own => own.Block);
        Change("/cards/unblocked", "unblockCards", "Unblock cards.", own => own.Unblock);
        Change("/cards/removed", "removeCards", "Remove cards.", own => own.Remove);

        void Change(
            string path, string name, string summary,
            Func<OwnCards, Func<CardFilter, List<long>>> change) => routes.Post(
            new(path, name, StaffRole.Operate, summary),
            (CardsRequest selection, HttpContext context) => RunAsync(service, cards =>
            {
                if (change(cards.Own)(FilterOf(selection)) is not [var first, ..] numbers)
                {
                    throw ControlProblem.NotFound(
                        "No card of this company matches. Check with 'tomada card list'.");
                }

                StaffGuard.SetLogSubject(
                    context, $"card {first}{(numbers.Count > 1 ? " and others" : "")}");
                return new ChangedCardsAnswer([.. numbers]);
            }));
    }

    /// <summary>Runs work on the cards, and translates its errors.</summary>
    public static T Run<T>(Func<T> work)
    {
        try
        {
            return work();
        }
        catch (CardsDifferException differ)
        {
            long number = differ.Cards[0].Number;
            throw ControlProblem.BadRequest(
                $"Nothing was saved, because this card is already registered as card {number}, "
                + "with other values. Enter another card, or replace or remove that one.",
                $"Nada foi salvo, porque este cartão já está cadastrado como cartão {number}, com "
                + "outros dados. Informe outro cartão, ou remova o cadastro anterior.");
        }
        catch (FormatException invalid)
        {
            throw ControlProblem.BadRequest(
                invalid.Message,
                $"O cartão não foi aceito. Confira os dados. Detalhe técnico: {invalid.Message}");
        }
        catch (StoreFailedException failure)
        {
            throw ControlProblem.NotReady(failure.Message);
        }
        catch (SqliteException failure)
        {
            throw ControlProblem.NotReady(
                $"Cannot prepare the cards: {failure.Message} Free some space in the data "
                + "directory.");
        }
    }

    private static Task<T> RunAsync<T>(Func<CardService> service, Func<CardService, T> work)
    {
        CardService cards = service();
        return Database.RunLongAsync(() => Run(() => work(cards)));
    }

    private static async Task<CardPageAnswer> ListAsync(
        Func<CardService> service, ListCardsRequest request, HttpContext context)
    {
        // Searching by ID tests a guess, which would reveal a masked ID.
        if (request.ShowIds || request.Cards?.Id is not null)
        {
            StaffGuard.RequireRole(context, StaffRole.Operate);
        }

        List<OwnCardAnswer> found = await RunAsync(service, cards => cards.Own.List(
            request.Cards is { } selection ? FilterOf(selection) : CardFilter.All,
            request.After, CardLimits.ShownMax + 1, request.ShowIds));
        return new CardPageAnswer(
            [.. found.Take(CardLimits.ShownMax)],
            found.Count > CardLimits.ShownMax ? found[^2].Number : null);
    }

    private static CardFilter FilterOf(CardsRequest selection) => selection switch
    {
        ({ } id, null, null, null, null, null) => CardFilter.OfId(CardDetails.ParseId(id)),
        (null, { } number, null, null, null, null) => CardFilter.OfNumber(number),
        (null, null, { } label, null, null, null) => CardFilter.OfLabel(label.Trim()),
        (null, null, null, { } driver, null, null) =>
            CardFilter.OfDriver(CardDetails.ParseDriver(driver)),
        (null, null, null, null, { } numbers, null) => CardFilter.OfNumbers(numbers),
        (null, null, null, null, null, { } drivers) =>
            CardFilter.OfDrivers(drivers.Select(each => CardDetails.ParseDriver(each ?? ""))),
        _ => throw ControlProblem.BadRequest(
            "Select cards by exactly one of id, number, label, driver, numbers and drivers."),
    };

    private static CardStatusAnswer Share(CardService cards, ShareCardsRequest request)
    {
        if (request.All == request.Companies is not null)
        {
            throw ControlProblem.BadRequest("Send either 'all': true or a list of 'companies'.");
        }

        CompanyId[] others = cards.Others;
        cards.Share(request.Companies?.Select(name =>
            CompanyId.TryParse(name, out CompanyId company) && others.Contains(company)
                ? company
                : throw ControlProblem.Invalid(
                    "company", name ?? "", "another member's ID from 'tomada network status'"))
            .ToArray());
        return cards.Status();
    }

    private static async Task<ImportCardsAnswer> ImportAsync(
        Func<CardService> service, HttpContext context)
    {
        CardImportOptions options =
            new(s_replace.Flag(context), s_ignore.Flag(context), s_dateOrder.Text(context));
        if (options.DateOrder is not (null or "dmy" or "mdy"))
        {
            throw ControlProblem.Invalid(s_dateOrder.Name, options.DateOrder, "dmy or mdy");
        }

        try
        {
            await using FileStream body = PrivateFiles.CreateTemporary(service().DataDirectory);
            await context.Request.Body.CopyToAsync(body, context.RequestAborted);
            return await RunAsync(service, cards => cards.Import(body, options));
        }
        catch (Exception failure)
            when (failure is not BadHttpRequestException && Files.IsFailure(failure))
        {
            throw ControlProblem.Unprocessable($"Cannot import the file. {failure.Message}");
        }
    }
}
