using System.Collections.Concurrent;
using System.Net;
using Google.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Tomada.Scenario.Tests.Outside;

/// <summary>One exported span.</summary>
internal sealed record OtlpSpan(
    string TraceId, string Id, string ParentId, string Name, ulong StartNs, ulong EndNs,
    Dictionary<string, string> Attributes, Dictionary<string, string> Resource);

/// <summary>Receives OTLP over HTTP. The field numbers are those of OTLP's trace.proto.</summary>
internal sealed class OtlpReceiver : IAsyncDisposable
{
    private readonly ConcurrentQueue<(string Path, string Key, byte[] Body)> _requests = [];
    private readonly WebApplication _app;

    public OtlpReceiver()
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _app = builder.Build();
        _app.Run(ReceiveAsync);
    }

    public string Url => _app.Urls.Single();

    /// <summary>The values of the header x-api-key.</summary>
    public IEnumerable<string> Keys => _requests.Select(each => each.Key).Distinct();

    public IEnumerable<string> Paths => _requests.Select(each => each.Path).Distinct().Order();

    public IEnumerable<OtlpSpan> Spans =>
        from request in _requests
        where request.Path == "/v1/traces"
        from byResource in Parts(Read(ByteString.CopyFrom(request.Body)), 1)
        let resource = AttributesOf(Parts(byResource, 1).Single(), 1)
        from byScope in Parts(byResource, 2)
        from span in Parts(byScope, 2)
        select new OtlpSpan(
            Hex(span, 1), Hex(span, 2), Hex(span, 4), Text(span, 5), (ulong)span[7].Single(),
            (ulong)span[8].Single(), AttributesOf(span, 9), resource);

    public Task StartAsync(CancellationToken stop) => _app.StartAsync(stop);

    /// <summary>Returns all bytes of one signal as text, in which strings can be found.</summary>
    public string TextOf(string signal) => string.Concat(_requests
        .Where(each => each.Path == $"/v1/{signal}")
        .Select(each => System.Text.Encoding.Latin1.GetString(each.Body)));

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private static ILookup<int, object> Read(ByteString message)
    {
        using CodedInputStream input = message.CreateCodedInput();
        List<(int Field, object Value)> fields = [];
        while (input.ReadTag() is not 0 and var tag)
        {
            object value = WireFormat.GetTagWireType(tag) switch
            {
                WireFormat.WireType.LengthDelimited => input.ReadBytes(),
                WireFormat.WireType.Fixed64 => input.ReadFixed64(),
                WireFormat.WireType.Fixed32 => input.ReadFixed32(),
                _ => input.ReadUInt64(),
            };
            fields.Add((WireFormat.GetTagFieldNumber(tag), value));
        }

        return fields.ToLookup(each => each.Field, each => each.Value);
    }

    private static IEnumerable<ILookup<int, object>> Parts(ILookup<int, object> of, int field) =>
        of[field].Cast<ByteString>().Select(Read);

    private static ByteString Bytes(ILookup<int, object> of, int field) =>
        (ByteString?)of[field].SingleOrDefault() ?? ByteString.Empty;

    private static string Hex(ILookup<int, object> of, int field) =>
        Convert.ToHexStringLower(Bytes(of, field).Span);

    private static string Text(ILookup<int, object> of, int field) =>
        Bytes(of, field).ToStringUtf8();

    private static Dictionary<string, string> AttributesOf(ILookup<int, object> of, int field) =>
        Parts(of, field).ToDictionary(
            pair => Text(pair, 1), pair => Text(Parts(pair, 2).Single(), 1));

    private async Task ReceiveAsync(HttpContext http)
    {
        using MemoryStream body = new();
        await http.Request.Body.CopyToAsync(body, http.RequestAborted);
        _requests.Enqueue(
            (http.Request.Path, http.Request.Headers["x-api-key"].ToString(), body.ToArray()));
        http.Response.ContentType = "application/x-protobuf";
    }
}
