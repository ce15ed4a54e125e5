using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Node.Control.Staff;

namespace Tomada.Node.Control.Chargers;

/// <summary>The routes behind <c>tomada ocpp list</c>, <c>add</c> and <c>remove</c>.</summary>
internal static class ChargerEndpoints
{
    /// <summary>A mistyped field must not add a charging station with the wrong settings.</summary>
    private static readonly JsonSerializerOptions s_strict = new(ControlJson.Default.Options)
    {
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        AllowDuplicateProperties = false,
    };

    public static void MapChargers(
        this IEndpointRouteBuilder control, NodeStatus status, string dataDirectory)
    {
        ChargerAdmission chargers = new(dataDirectory, status);
        control.MapGet("/ocpp/chargers", () => AnswerAsync(
            () => Task.FromResult(ChargerList.Read(dataDirectory)),
            ControlJson.Default.ChargerAnswerArray)).Needs(StaffRole.Look);
        control.MapPost("/ocpp/chargers", (HttpRequest request, CancellationToken stop) =>
            AnswerAsync(
                async () => await chargers.AddAsync(
                    await ReadAsync<AddChargerRequest>(request, stop), stop),
                ControlJson.Default.ChargerAccessAnswer)).Needs(StaffRole.Operate);
        control.MapPost("/ocpp/removed", (HttpRequest request, CancellationToken stop) =>
            AnswerAsync(
                async () => await chargers.RemoveAsync(
                    (await ReadAsync<RemoveChargerRequest>(request, stop)).Charger, stop),
                ControlJson.Default.RemovedChargerAnswer)).Needs(StaffRole.Operate);
    }

    private static async Task<T> ReadAsync<T>(HttpRequest request, CancellationToken stop)
        where T : class
    {
        try
        {
            JsonTypeInfo<T> type = (JsonTypeInfo<T>)s_strict.GetTypeInfo(typeof(T));
            return await JsonSerializer.DeserializeAsync(request.Body, type, stop)
                ?? throw new JsonException("It is null.");
        }
        catch (Exception invalid) when (invalid is JsonException or BadHttpRequestException)
        {
            throw new UserException(
                ExitCodes.Usage, $"The request body is invalid. {invalid.Message}");
        }
    }

    private static async Task<IResult> AnswerAsync<T>(Func<Task<T>> answer, JsonTypeInfo<T> type)
    {
        try
        {
            return TypedResults.Json(await answer(), type);
        }
        catch (UserException error)
        {
            return ControlApi.Problem(
                (int)ChargerStatus.FromExitCode(error.ExitCode), error.Message);
        }
    }
}
