using System.Text.Json;
using System.Text.Json.Nodes;
using Tomada.DeviceApi;
using Tomada.Primitives.Encoding;

namespace Tomada.Demo.Cars;

/// <summary>The result of a car shell command.</summary>
/// <param name="Ok">Whether it succeeded.</param>
/// <param name="Code">OK, the company's reply code, FAILED, or USAGE.</param>
/// <param name="Why">The reason for a failure, for people.</param>
/// <param name="Body">The data for programs.</param>
public sealed record CarResult(bool Ok, string Code, string? Why = null, JsonElement? Body = null)
{
    public const string Failed = "FAILED";
    public const string Usage = "USAGE";

    public static CarResult Done { get; } = new(true, "OK");

    /// <summary>Returns a success with a body.</summary>
    public static CarResult Of(JsonObject body) =>
        Done with { Body = JsonElement.Parse(body.ToJsonString()) };

    public static CarResult Of(Reply reply) => new(
        reply.Ok, EnumNames.UpperSnake(reply.Code.ToString()), reply.Why, reply.Body);

    public static CarResult Fail(string why) => new(false, Failed, why);

    public static CarResult Misused(string why) => new(false, Usage, why);

    /// <summary>What the driver can do next; null if the reason already includes it.</summary>
    public string? Advice
    {
        get => field ?? General;
        init;
    }

    private string? General => Code switch
    {
        "OCCUPIED" => "That time is already reserved. Run 'plan' again to avoid it.",
        "EXPIRED" => "Nothing is reserved. Try again, or use 'plan --avoid' to skip the operator "
            + "that did not respond.",
        "UNAVAILABLE" => "Nothing is reserved. Run 'plan' again, or try later.",
        "BUSY" => "Try again in a moment. A repeated request is never carried out twice.",
        "UNAUTHORIZED" => "The company rejected this car's credential. Enroll the car again.",
        _ => null,
    };
}

/// <summary>Ends a command that is not possible in the car's current state.</summary>
public sealed class CarRefusedException(CarResult result) : Exception(result.Why)
{
    public CarResult Result => result;
}
