using System.Net.Http.Headers;
using Tomada.Primitives;

namespace Tomada.Import.Ocpi;

/// <summary>Configures an <see cref="OcpiClient"/>.</summary>
public sealed record OcpiClientOptions
{
    /// <summary>The Authorization header. It is sent only to the feed's own origin.</summary>
    public AuthenticationHeaderValue? Token { get; init; }

    /// <summary>The sender for a hub's OCPI-from-* headers; null omits them.</summary>
    public CompanyId? From { get; init; }

    /// <summary>The receiver for a hub's OCPI-to-* headers; null omits them.</summary>
    public CompanyId? To { get; init; }

    /// <summary>Whether fewer records than X-Total-Count is a warning, not an error.</summary>
    public bool AllowsPartial { get; init; }

    /// <summary>The clock for the delay before a retry.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Receives progress messages.</summary>
    public Action<string>? Progress { get; init; }
}
