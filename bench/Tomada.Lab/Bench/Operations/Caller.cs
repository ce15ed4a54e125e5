using System.Diagnostics;
using System.Net;
using System.Reflection;
using System.Text;
using System.Text.Json;
using Tomada.Api.Control;
using Tomada.Common;
using Tomada.Demo.Scenario;
using Tomada.DeviceApi;
using Tomada.DeviceApi.Contract;
using Tomada.Devices;

namespace Tomada.Lab.Bench.Operations;

/// <summary>What a call returned.</summary>
/// <param name="Bytes">The body, or what a command printed.</param>
/// <param name="Failure">The status or exit code if it is not a success.</param>
/// <param name="MediaType">The type of an HTTP body.</param>
internal sealed record Response(byte[] Bytes, string? Failure, string? MediaType = null);

/// <summary>Makes a call as a user would: over HTTP, as a car over MQTT, or in a new process.
/// </summary>
internal sealed class Caller(MonthNetwork network, Facts facts) : IAsyncDisposable
{
    private readonly CancellationTokenSource _ending = new();
    private DeviceLink? _car;
    private Task _driving = Task.CompletedTask;

    private DemoCompany Company => network.Own.Company;

    public async Task ConnectAsync(CancellationToken stop)
    {
        network.Own.Http.ReaderToken = (await Company.Control.CreateReaderTokenAsync(
            (long)TimeSpan.FromDays(1).TotalMilliseconds, stop)).Token;
        string id = MonthSize.DriverOf(0);
        EnrolAnswer car = await Company.Control.EnrolAsync(new("car", id, SameDriver: true), stop);
        _car = new(Devices.LinkOptions.Of(
            new(Company.Id, DeviceKind.Car, id), car.Secret, Path.Combine(Company.Folder, id),
            Company.Endpoints.Mqtt!, authority: null));
        _driving = _car.RunAsync(_ending.Token);
        await _car.WaitForNetworkAsync(stop);
    }

    public Task<Response> CallAsync(Call call, CancellationToken stop) =>
        call.Operation.Interface switch
        {
            Interface.Command => RunAsync(call, stop),
            Interface.Mqtt => PublishAsync(call, stop),
            _ => RequestAsync(call, stop),
        };

    public async ValueTask DisposeAsync()
    {
        await _ending.CancelAsync();
        await _driving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await (_car?.DisposeAsync() ?? ValueTask.CompletedTask);
        _ending.Dispose();
    }

    private static Task<Reply> AskAsync<T>(
        DeviceLink car, RequestOp op, string body, CancellationToken stop)
        where T : class, IDeviceBody<T> =>
        car.RequestAsync(op, JsonSerializer.Deserialize(body, T.Json)!, stop);

    private async Task<Response> RequestAsync(Call call, CancellationToken stop)
    {
        string target = call.Operation.Path + "?";
        foreach (string[] argument in
            call.Arguments.Select(each => each.Split('=', 2)).Where(each => each[1].Length > 0))
        {
            (string slot, string value) = ($"{{{argument[0]}}}", facts.Fill(argument[1]));
            target = target.Contains(slot, StringComparison.Ordinal)
                ? target.Replace(slot, value, StringComparison.Ordinal)
                : $"{target}{argument[0]}={Uri.EscapeDataString(value)}&";
        }

        using HttpResponseMessage response = await network.Own.Http.SendAsync(
            new(call.Operation.Verb), target, call.Body is null ? null : facts.Fill(call.Body),
            stop);
        string? type = response.Content.Headers.ContentType?.MediaType;
        bool isFine = response.IsSuccessStatusCode
            || (call.IsFiltered && response.StatusCode == HttpStatusCode.NotFound);

        // A stream of events never ends, so its start is timed.
        return new(
            type == "text/event-stream" ? [] : await response.Content.ReadAsByteArrayAsync(stop),
            isFine ? null : $"HTTP {(int)response.StatusCode}", type);
    }

    private async Task<Response> PublishAsync(Call call, CancellationToken stop)
    {
        RequestOp op = Enum.GetValues<RequestOp>()
            .Single(x => DeviceContract.Of(new UpTopic.Request(x)).Name == call.Operation.Path);
        Type body = DeviceContract.Of(new UpTopic.Request(op)).GetType().GenericTypeArguments[0];
        Reply reply = await (Task<Reply>)typeof(Caller)
            .GetMethod(nameof(AskAsync), BindingFlags.NonPublic | BindingFlags.Static)!
            .MakeGenericMethod(body).Invoke(null, [_car, op, facts.Fill(call.Body!), stop])!;
        return new(
            JsonSerializer.SerializeToUtf8Bytes(reply, Reply.Json),
            reply.Code == ReplyCode.Ok ? null : $"{reply.Code}");
    }

    private async Task<Response> RunAsync(Call call, CancellationToken stop)
    {
        bool hasData = call.Operation.Parameters.Any(each => each.Name == "--data");
        ProcessStartInfo start = OwnProgram.Command(
            network.System.Program?.FullName,
            [
                .. call.Operation.Path.Split(' '), .. call.Arguments.Select(facts.Fill),
                .. hasData ? (string[])["--data", Company.DataDirectory] : [],
            ]);
        start.WorkingDirectory = Company.Folder;
        start.RedirectStandardInput = start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        using Process process = Process.Start(start)!;
        process.StandardInput.Close();
        string[] printed;
        await using (stop.Register(process.Kill))
        {
            printed = await Task.WhenAll(
                process.StandardOutput.ReadToEndAsync(CancellationToken.None),
                process.StandardError.ReadToEndAsync(CancellationToken.None));
            await process.WaitForExitAsync(CancellationToken.None);
        }

        stop.ThrowIfCancellationRequested();

        // Code 1 without an error is the result of a check, such as an open task.
        bool isFine = process.ExitCode == ExitCodes.Passed
            || (process.ExitCode == ExitCodes.Failed && printed[1].Length == 0);
        return new(
            Encoding.UTF8.GetBytes(printed[isFine ? 0 : 1]),
            isFine ? null : $"exit code {process.ExitCode}");
    }
}
