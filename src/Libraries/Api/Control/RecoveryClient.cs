using Tomada.Primitives;
using Tomada.Replication;

namespace Tomada.Api.Control;

/// <summary>Calls the routes that recover from a lost quorum. Each returns the progress.</summary>
public sealed class RecoveryClient(ControlClient control)
{
    private const string Path = "network/recovery";

    public Task<RecoveryAnswer> GetAsync(CancellationToken stop) =>
        control.GetAsync<RecoveryAnswer>(Path, stop);

    public Task<RecoveryAnswer> StartAsync(StartRecoveryRequest request, CancellationToken stop) =>
        PostAsync("", request, stop);

    public Task<RecoveryAnswer> SignAsync(Digest plan, CancellationToken stop) =>
        PostAsync("/signed", new RecoveryBlockRequest($"{plan}"), stop);

    public Task<RecoveryAnswer> CancelAsync(CancellationToken stop) =>
        PostAsync("/canceled", new EmptyRequest(), stop);

    public Task<RecoveryAnswer> AcceptAsync(Digest block, CancellationToken stop) =>
        PostAsync("/accepted", new RecoveryBlockRequest($"{block}"), stop);

    public Task<RecoveryAnswer> ImportAsync(PeerMessage.BlockAnswer blocks, CancellationToken stop)
    {
        string text = Convert.ToBase64String(PeerMessage.BlockAnswer.Codec.Encode(blocks));
        return PostAsync("/blocks", new ImportBlocksRequest(text), stop);
    }

    private Task<RecoveryAnswer> PostAsync<T>(string step, T request, CancellationToken stop) =>
        control.PostAsync<RecoveryAnswer>(Path + step, ControlClient.Json(request), stop);
}
