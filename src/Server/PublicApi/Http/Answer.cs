using Tomada.Api.Public;

namespace Tomada.Node.PublicApi.Http;

/// <summary>What a route answers, and how long that may be kept.</summary>
/// <param name="Body">The record; null while it is not there yet.</param>
/// <param name="Caching">The value of Cache-Control.</param>
internal sealed record Answer<T>(T? Body, string Caching)
    where T : class
{
    /// <summary>What is said instead, with 202, of something that will be there.</summary>
    public PendingAnswer? Pending { get; private init; }

    /// <summary>What is asked for again each time.</summary>
    public static implicit operator Answer<T>(T body) => new(body, ApiJson.NoCache);

    public static implicit operator Answer<T>(PendingAnswer pending) =>
        new(null, ApiJson.NoStore) { Pending = pending };

    /// <summary>What never changes once it is there.</summary>
    public static Answer<T> Immutable(T body) => new(body, ApiJson.Immutable);
}
