using System.Net;

namespace Tomada.Node.Ocpi.Tests.Feed;

/// <summary>An eMSP backend in memory that stores the locations and tariffs it is sent.</summary>
internal sealed class FeedBackend : HttpMessageHandler
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, JsonObject> _objects = [];
    private readonly List<string> _requests = [];

    public bool IsDown { get; set; }

    /// <summary>The ID of an object whose requests are rejected.</summary>
    public string? Rejected { get; set; }

    /// <summary>The pushes so far, such as PUT locations/BR/TOM/BRBBB-site.</summary>
    public IReadOnlyList<string> Requests
    {
        get
        {
            lock (_gate)
            {
                return [.. _requests];
            }
        }
    }

    public JsonObject? Find(string module, string id)
    {
        lock (_gate)
        {
            return _objects.GetValueOrDefault($"{module}/{id}")?.DeepClone().AsObject();
        }
    }

    public string? StatusOf(string location, string uid) =>
        (string?)EvseOf(Find("locations", location), uid)?["status"];

    public void Lose(string location)
    {
        lock (_gate)
        {
            _objects.Remove($"locations/{location}");
        }
    }

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (IsDown)
        {
            throw new HttpRequestException("The backend is down.");
        }

        string[] path = request.RequestUri!.AbsolutePath.Trim('/').Split('/');
        JsonNode? body = request.Content is null
            ? null
            : JsonNode.Parse(await request.Content.ReadAsStringAsync(cancellationToken));
        int code = path is ["versions"] ? 1000 : Apply(request.Method, path, body?.AsObject());
        return new HttpResponseMessage(code == 2003 ? HttpStatusCode.NotFound : HttpStatusCode.OK)
        {
            Content = new StringContent($$"""{"status_code":{{code}},"data":[]}"""),
        };
    }

    private static JsonNode? EvseOf(JsonObject? location, string uid) =>
        location?["evses"]!.AsArray().FirstOrDefault(each => (string?)each!["uid"] == uid);

    private int Apply(HttpMethod method, string[] path, JsonObject? body)
    {
        lock (_gate)
        {
            _requests.Add($"{method} {string.Join('/', path)}");
            string key = $"{path[0]}/{path[3]}";
            if (path[3] == Rejected)
            {
                return 2001;
            }

            if (method == HttpMethod.Put)
            {
                _objects[key] = body!;
                return 1000;
            }

            if (method == HttpMethod.Delete)
            {
                return _objects.Remove(key) ? 1000 : 2003;
            }

            if (EvseOf(_objects.GetValueOrDefault(key), path[4]) is not { } evse)
            {
                return 2003;
            }

            evse["status"] = (string?)body!["status"];
            evse["last_updated"] = (string?)body["last_updated"];
            _objects[key]["last_updated"] = (string?)body["last_updated"];
            return 1000;
        }
    }
}
