using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Common;
using Tomada.Node.Control.Http;
using Tomada.Node.Control.Staff;
using Tomada.Settlement.Books;
using Tomada.Settlement.Spreadsheets;
using Tomada.Settlement.Statements;

namespace Tomada.Node.Control;

/// <summary>Compares uploaded books with a period. The node does not store the file.</summary>
internal static class ReconciliationEndpoint
{
    private const int ListedMax = StatementLimits.DifferencesListedMax;

    private static readonly ControlParameter s_decimal = new(
        "decimal", typeof(string),
        "The decimal separator: `point` or `comma`. Default: detected from the amounts.");

    private static readonly ControlParameter[] s_columns =
    [
        .. new[]
        {
            BookColumns.Id, BookColumns.Amount, BookColumns.Currency, BookColumns.Type,
            BookColumns.Mark, BookColumns.Debit, BookColumns.Credit,
        }.Select(each => new ControlParameter(
            each, typeof(string), $"The name of the {each} column, if it is not a usual one.")),
    ];

    // Large books need much time and disk space, so the node compares one file at a time.
    public static void Map(ControlRoutes routes, Func<StatementFileEndpoint> statements) =>
        routes.Upload(
            new("/statements/{period:int}/reconciliation", "reconcileBooks", StaffRole.Money,
                "Compare this company's books, a CSV file, with a settlement period.",
                [StatementEndpoints.PeriodNumber, s_decimal, .. s_columns]),
            typeof(string), StatementLimits.BooksBytesMax,
            context => CompareAsync(context, statements()),
            busy: () => ControlProblem.Unprocessable(
                "The node is comparing another file. Try again in a minute.",
                "O nó está comparando outro arquivo. Tente novamente em um minuto."));

    private static async Task<ReconciliationAnswer> CompareAsync(
        HttpContext context, StatementFileEndpoint statements)
    {
        CancellationToken stop = context.RequestAborted;
        DecimalMark? mark = s_decimal.Choice<DecimalMark>(context);
        BookColumns columns = new(s_columns.Where(each => each.Text(context) is { Length: > 0 })
            .ToDictionary(each => each.Name, each => each.Text(context)!));
        try
        {
            await using FileStream body = PrivateFiles.CreateTemporary(statements.DataDirectory);
            await context.Request.Body.CopyToAsync(body, stop);
            BookedRows rows = BooksFile.Read(body, columns);
            Statement statement = await statements.OpenAsync(
                (int)StatementEndpoints.PeriodNumber.Number(context)!, stop);
            Reconciliation found = await Reconciliation.OfAsync(
                statement, rows, mark, statements.DataDirectory, ListedMax, stop);
            return found.ToAnswer(rows, ListedMax);
        }
        catch (TableFormatException invalid)
        {
            throw ControlProblem.BadRequest(invalid.Message, invalid.Portuguese);
        }
        catch (BooksFormatException invalid)
        {
            throw ControlProblem.BadRequest(
                $"Cannot read the file: {invalid.Message}.",
                $"Não foi possível ler o arquivo: {invalid.Portuguese}.");
        }
        catch (UserException failed)
        {
            throw StatementFileEndpoint.Conflict(failed);
        }
        catch (Exception failure)
            when (failure is not BadHttpRequestException && Files.IsFailure(failure))
        {
            throw ControlProblem.Unprocessable(
                $"Cannot compare the file. {failure.Message}",
                $"Não foi possível comparar o arquivo. {failure.Message}");
        }
    }
}
