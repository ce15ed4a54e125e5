using System.Collections.Immutable;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Node.Outside;
using Tomada.Node.Partners;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Control;

/// <summary>
/// The routes that edit accounts.json. A changed account redirects payments, so each change is
/// stamped in its record and described in the audit log.
/// </summary>
internal sealed class CompanyDetailsEndpoints(
    string directory, CompanyId company, TimeProvider wall, Started<DetailsExchange> exchange,
    Started<OutsideAccounts> outside)
{
    private readonly Lock _writing = new();

    public void Map(ControlRoutes routes)
    {
        routes.Get(
            new("/company-details", "getCompanyDetails", StaffRole.Money,
                "Get the details and bank accounts of the company and its partners."),
            _ => Describe(Load()));
        routes.Post(
            new("/company-details", "saveCompanyDetails", StaffRole.Money,
                "Add or replace a company's details and bank account."),
            (SaveCompanyRecordRequest request, HttpContext context) =>
                ChangeAsync(request.Version, all => Save(all, request, context)));
        routes.Post(
            new("/company-details/removed", "removeCompanyDetails", StaffRole.Money,
                "Remove a company's details and bank account."),
            (RemoveCompanyRecordRequest request, HttpContext context) =>
                ChangeAsync(request.Version, all => Remove(all, request.Index, context)));
        routes.Post(
            new("/company-details/decided", "decideCompanyDetails", StaffRole.Money,
                "Confirm or dismiss the details and bank accounts that a partner has sent."),
            (DecideDetailsRequest request, HttpContext context) => DecideAsync(request, context));
    }

    private static ImmutableArray<PaymentAccount> Remove(
        ImmutableArray<PaymentAccount> all, int index, HttpContext context)
    {
        PaymentAccount removed = At(all, index);
        StaffGuard.SetLogSubject(context, $"{removed.Company}: {removed.MaskedAccount()}");
        return all.RemoveAt(index);
    }

    private static PaymentAccount At(ImmutableArray<PaymentAccount> all, int index) =>
        all.ElementAtOrDefault(index) ?? throw ControlProblem.NotFound(
            $"There is no record {index}. Read the company details again.",
            "Este cadastro não existe mais. Recarregue a página.");

    private static string VersionOf(PaymentAccounts accounts) =>
        Digest.Of(PaymentAccounts.Codec.Encode(accounts)).ToString();

    private static CompanyRecord[] RecordsOf(PaymentAccounts accounts) =>
    [
        .. accounts.Accounts.Select(each => JsonSerializer.Deserialize(
            PaymentAccount.Codec.EncodeJson(each), ControlJson.Default.CompanyRecord)!),
    ];

    /// <summary>Checks a record by the rules of the file, whose fields have the same names.
    /// </summary>
    private static PaymentAccount Parse(CompanyRecord record)
    {
        string json = JsonSerializer.Serialize(record, ControlJson.Default.CompanyRecord);
        try
        {
            byte[] file = System.Text.Encoding.UTF8.GetBytes($$"""{"accounts":[{{json}}]}""");
            return PaymentAccounts.Parse(file).Accounts[0];
        }
        catch (FormatException wrong)
        {
            string why = wrong.Message.Replace("accounts[0].", "", StringComparison.Ordinal);
            throw ControlProblem.BadRequest(why, InPortuguese(why.Split(':')[0]));
        }
    }

    private static string? InPortuguese(string field) => field switch
    {
        "iban" => "O IBAN é inválido. Confira os dígitos.",
        "bic" => "O BIC é inválido. Use 8 ou 11 letras e dígitos.",
        "currency" => "A moeda é inválida. Use três letras, como BRL.",
        "country" => "O país é inválido. Use duas letras, como BR.",
        "email" => "O e-mail é inválido. Confira o endereço.",
        "peppol" => "O ID Peppol é inválido. Use o formato 9930:DE123456789.",
        "pixKey" => "A chave Pix é inválida. Use CNPJ, CPF, e-mail, celular com +55 ou chave "
            + "aleatória.",
        _ when field.Contains("iban or a number", StringComparison.Ordinal) =>
            "Informe o IBAN ou o número da conta, mas não os dois.",
        _ => null,
    };

    private CompanyDetailsAnswer Describe(PaymentAccounts accounts) => new(
        VersionOf(accounts),
        RecordsOf(accounts),
        BankFileLimits.ChangedAccountDays,
        [
            .. from each in exchange.Current?.Store.ListDetails() ?? []
               let details = each.Details
               select new ReceivedDetailsAnswer(
                   details.Id, details.Company.Value, RecordsOf(details.Sent),
                   details.DiffersFrom(accounts), details.ChangesAccount(accounts), each.IsDecided),
        ]);

    private async Task<CompanyDetailsAnswer> DecideAsync(
        DecideDetailsRequest request, HttpContext context)
    {
        DetailsExchange partners = exchange.Require();
        SharedDetails details =
            partners.Store.ListDetails().Find(each => each.Details.Id == request.Id).Details
            ?? throw ControlProblem.NotFound(
                "No received details have this ID. The partner may have changed them, so read "
                + "them again.",
                "O parceiro alterou estes dados. Recarregue a página e confira novamente.");
        StaffGuard.SetLogSubject(
            context,
            $"{details.Company}: {(request.Confirm ? "confirmed" : "dismissed")}, bank account "
            + string.Join(", ", details.Sent.Accounts.Select(each => each.MaskedAccount())));
        if (request.Confirm)
        {
            string actor = StaffGuard.CallerOf(context).Actor;
            await ChangeAsync(
                request.Version, all => details.Confirm(new(all), wall.Now(), actor).Accounts);
        }

        partners.Store.MarkDecided(details);
        partners.Refresh();
        return Describe(Load());
    }

    private ImmutableArray<PaymentAccount> Save(
        ImmutableArray<PaymentAccount> all, SaveCompanyRecordRequest request, HttpContext context)
    {
        PaymentAccount? before = request.Index is { } index ? At(all, index) : null;
        PaymentAccount after = Parse(request.Record with { ChangedAt = null, ChangedBy = null });
        int at = request.Index ?? all.Length;
        ImmutableArray<PaymentAccount> others = before is null ? all : all.RemoveAt(at);
        RequireUsed(after, others);
        if (!after.RedirectsPayments(before))
        {
            StaffGuard.SetLogSubject(context, $"{after.Company}: bank account unchanged");
            return others.Insert(
                at, after with { ChangedAt = before?.ChangedAt, ChangedBy = before?.ChangedBy });
        }

        StaffGuard.SetLogSubject(
            context,
            $"{after.Company}: bank account changed from {before?.MaskedAccount() ?? "none"} to "
            + after.MaskedAccount());
        return others.Insert(at, after with
        {
            ChangedAt = new Timestamp(wall.GetUtcNow().ToUnixTimeMilliseconds()),
            ChangedBy = StaffGuard.CallerOf(context).Actor,
        });
    }

    /// <summary>Rejects a partner's second account for a currency, as only one is paid.</summary>
    private void RequireUsed(PaymentAccount account, ImmutableArray<PaymentAccount> others)
    {
        bool hasRival = others.Any(each =>
            each.Company == account.Company && each.Currency == account.Currency
            && ((each.HasAccount && account.HasAccount)
                || (each.PixKey is not null && account.PixKey is not null)));
        if (hasRival && account.Company != company)
        {
            throw ControlProblem.Unprocessable(
                $"{account.Company} already has an account for this currency. Edit that one.",
                $"{account.Company} já tem uma conta para esta moeda. Edite essa conta.");
        }
    }

    private async Task<CompanyDetailsAnswer> ChangeAsync(
        string version, Func<ImmutableArray<PaymentAccount>, ImmutableArray<PaymentAccount>> change)
    {
        PaymentAccounts current, changed;
        lock (_writing)
        {
            current = Load();
            if (VersionOf(current) != version)
            {
                throw new ControlProblemException(
                    StatusCodes.Status409Conflict,
                    "The company details have changed since you read them. Reload them, and "
                    + "repeat your change.",
                    "Os cadastros foram alterados depois que você os abriu. Recarregue a página "
                    + "e repita a alteração.");
            }

            changed = new(change(current.Accounts));
            Store(changed);
            exchange.Current?.Refresh();
        }

        // A roaming partner's tax treatment follows the countries of both companies.
        CompanyId[] moved =
        [
            .. current.Accounts.Concat(changed.Accounts).Select(each => each.Company).Distinct()
                .Where(each => current.CountryOf(each) != changed.CountryOf(each)),
        ];
        if (moved.Length > 0 && outside.Current is { } partners)
        {
            await partners.ListDebtsAsync(CancellationToken.None);
            await partners.RebookAsync(moved, corrected: null);
        }

        return Describe(changed);
    }

    private void Store(PaymentAccounts accounts)
    {
        try
        {
            accounts.SaveTo(directory);
        }
        catch (FormatException wrong)
        {
            throw ControlProblem.Unprocessable(wrong.Message);
        }
        catch (Exception failure) when (Files.IsFailure(failure))
        {
            throw ControlProblem.NotReady(
                $"Cannot write {PaymentAccounts.FileName}: {failure.Message} Check the disk.",
                $"Não foi possível gravar {PaymentAccounts.FileName}. Verifique o disco do nó.");
        }
    }

    private PaymentAccounts Load()
    {
        try
        {
            return PaymentAccounts.LoadFrom(directory);
        }
        catch (UserException wrong)
        {
            throw ControlProblem.Unprocessable(
                $"Correct this file on the node's machine: {wrong.Message}",
                $"Corrija este arquivo na máquina do nó: {wrong.Message}");
        }
    }
}
