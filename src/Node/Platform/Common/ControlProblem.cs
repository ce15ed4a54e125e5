namespace Tomada.Node.Common;

/// <summary>An error of the control API.</summary>
/// <param name="status">The HTTP status code.</param>
/// <param name="detail">What failed, the value, and what to do.</param>
/// <param name="portuguese">The same in Portuguese. Give it for every error that staff can cause
/// in the staff app.</param>
internal sealed class ControlProblemException(int status, string detail, string? portuguese = null)
    : ProblemException(status, detail)
{
    public string? Portuguese => portuguese;

    public override Task WriteAsync(HttpContext context, NodeMetrics metrics)
    {
        if (Status == StatusCodes.Status400BadRequest)
        {
            metrics.Refused("control", "malformed");
        }

        return WriteAsync(context);
    }

    public Task WriteAsync(HttpContext context)
    {
        string text = RequestLanguage.IsPortuguese(context)
            ? portuguese ?? $"{SummarizeInPortuguese()} Detalhes em inglês: {Message}"
            : Message;
        return TypedResults.Problem(text, statusCode: Status).ExecuteAsync(context);
    }

    private string SummarizeInPortuguese() => Status switch
    {
        StatusCodes.Status400BadRequest => "Os dados enviados são inválidos.",
        StatusCodes.Status401Unauthorized => "Não foi possível confirmar sua identidade.",
        StatusCodes.Status403Forbidden => "Esta ação não é permitida.",
        StatusCodes.Status404NotFound => "O registro não foi encontrado.",
        StatusCodes.Status503ServiceUnavailable => "O nó está indisponível no momento.",
        _ => "Não foi possível concluir a ação.",
    };
}

/// <summary>Creates the errors of the control API.</summary>
internal static class ControlProblem
{
    public const string NotReadyText =
        "The node is still starting, or its network is not formed yet. Check "
        + "'tomada network status' and try again.";

    /// <summary>The most characters of a rejected value that an error repeats.</summary>
    private const int QuotedMax = 80;

    public static ControlProblemException BadRequest(string detail, string? portuguese = null) =>
        new(StatusCodes.Status400BadRequest, detail, portuguese);

    /// <summary>Rejects the value of a field or parameter.</summary>
    public static ControlProblemException Invalid(
        string name, string value, string allowed, string? allowedInPortuguese = null) =>
        BadRequest(
            $"Invalid {name} '{Shorten(value)}'. Use {allowed}.",
            allowedInPortuguese is null
                ? null
                : $"O valor '{Shorten(value)}' é inválido. Use {allowedInPortuguese}.");

    public static ControlProblemException Unauthorized(string detail, string? portuguese = null) =>
        new(StatusCodes.Status401Unauthorized, detail, portuguese);

    public static ControlProblemException Forbidden(string detail, string? portuguese = null) =>
        new(StatusCodes.Status403Forbidden, detail, portuguese);

    public static ControlProblemException NotFound(string detail, string? portuguese = null) =>
        new(StatusCodes.Status404NotFound, detail, portuguese);

    /// <summary>Rejects a valid request that the current state does not allow.</summary>
    public static ControlProblemException Unprocessable(string detail, string? portuguese = null) =>
        new(StatusCodes.Status422UnprocessableEntity, detail, portuguese);

    public static ControlProblemException NotReady() => NotReady(
        NotReadyText,
        "O nó ainda está iniciando ou a rede ainda não foi criada. Tente novamente em instantes.");

    public static ControlProblemException NotReady(string detail, string? portuguese = null) =>
        new(StatusCodes.Status503ServiceUnavailable, detail, portuguese);

    /// <summary>Describes a failure that no route handled.</summary>
    public static ControlProblemException OfStatus(int status) =>
        status == StatusCodes.Status500InternalServerError
            ? new(status, "The request failed unexpectedly. The node's log has the cause.",
                "Ocorreu um erro inesperado. A causa está no log do nó.")
            : new(status, "Cannot read the request body. It is too large or incomplete.");

    public static string Shorten(string value) =>
        value.Length > QuotedMax ? $"{value[..QuotedMax]}…" : value;
}
