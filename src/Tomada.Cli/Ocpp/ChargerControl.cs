using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Tomada.Common;
using Tomada.Node.Control.Staff;

namespace Tomada.Cli.Ocpp;

/// <summary>
/// The control API's part for chargers that speak OCPP: what <c>tomada ocpp</c> does at a terminal.
/// </summary>
internal static class ChargerControl
{
    /// <param name="control">The control API; it asks for the token.</param>
    /// <param name="data">The node's data directory.</param>
    public static void Map(IEndpointRouteBuilder control, string data)
    {
        control.MapGet("/ocpp/chargers", () => AnswerAsync(
            () => Task.FromResult(KnownCharger.All(data)),
            ChargerControlJson.Default.KnownChargerArray)).Needs(StaffRole.Look);
        control.MapPost("/ocpp/chargers", (HttpRequest request, CancellationToken stop) =>
            AnswerAsync(
                async () => await ChargerAdmission.AddAsync(
                    data,
                    await ReadAsync(request, ChargerControlJson.Default.ChargerOrder, stop),
                    stop),
                ChargerControlJson.Default.ChargerAccess)).Needs(StaffRole.Operate);
        control.MapPost("/ocpp/removed", (HttpRequest request, CancellationToken stop) =>
            AnswerAsync(
                async () => new RemovedCharger(await ChargerAdmission.RemoveAsync(
                    data,
                    (await ReadAsync(request, ChargerControlJson.Default.RemovedCharger, stop))
                        .Charger,
                    stop)),
                ChargerControlJson.Default.RemovedCharger)).Needs(StaffRole.Operate);
    }

    private static async Task<T> ReadAsync<T>(
        HttpRequest request, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type,
        CancellationToken stop)
        where T : class
    {
        try
        {
            return await JsonSerializer.DeserializeAsync(request.Body, type, stop)
                ?? throw new UserException(ExitCodes.Usage, "the body is null");
        }
        catch (Exception wrong) when (wrong is JsonException or BadHttpRequestException)
        {
            throw new UserException(ExitCodes.Usage, wrong.Message);
        }
    }

    /// <summary>What ends a command with a code is a problem with a status here.</summary>
    private static async Task<IResult> AnswerAsync<T>(
        Func<Task<T>> answer, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type)
    {
        try
        {
            return TypedResults.Json(await answer(), type);
        }
        catch (UserException refused)
        {
            return TypedResults.Problem(refused.Message, statusCode: refused.ExitCode switch
            {
                ExitCodes.Usage => StatusCodes.Status400BadRequest,
                ExitCodes.Unreachable => StatusCodes.Status503ServiceUnavailable,
                ExitCodes.Failed => StatusCodes.Status409Conflict,
                _ => StatusCodes.Status500InternalServerError,
            });
        }
    }
}

/// <summary>A charger that is put out.</summary>
internal sealed record RemovedCharger(string Charger);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    AllowDuplicateProperties = false)]
[JsonSerializable(typeof(ChargerOrder))]
[JsonSerializable(typeof(ChargerAccess))]
[JsonSerializable(typeof(RemovedCharger))]
[JsonSerializable(typeof(KnownCharger[]))]
internal sealed partial class ChargerControlJson : JsonSerializerContext;
