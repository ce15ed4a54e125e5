using System.Text.Json.Serialization;
using Microsoft.OpenApi;

namespace Tomada.Api.Tests.Contract;

/// <summary>What differs between the OpenAPI documents of the node's APIs.</summary>
/// <param name="Title">The document's title.</param>
/// <param name="Description">Its introduction.</param>
/// <param name="Json">The serializer of the API's records.</param>
/// <param name="Problem">The type of its error responses.</param>
internal sealed record ApiContract(
    string Title, string Description, JsonSerializerContext Json, Type Problem)
{
    /// <summary>Types that need a schema although no route returns them on success.</summary>
    public Type[] OtherTypes { get; init; } = [];

    /// <summary>
    /// Whether a transaction's schema pairs each kind with its body. Otherwise it also allows the
    /// kinds of later releases.
    /// </summary>
    public bool ListsTransactionKinds { get; init; }

    /// <summary>Adds to an operation, given its endpoint's metadata.</summary>
    public Action<OpenApiOperation, IList<object>, OpenApiDocument>? FinishOperation { get; init; }

    public Action<OpenApiDocument>? FinishDocument { get; init; }
}
