using System.Diagnostics.CodeAnalysis;

namespace Tomada.Node.Common;

/// <summary>
/// A service that exists only once its feature has started. Ask for it in this form if you must
/// also work before then, as the status and health routes do. Otherwise ask for the service itself.
/// </summary>
internal sealed class Started<T>
    where T : class?
{
    private volatile T? _service;

    /// <summary>The service; null until it has started, and if it is switched off.</summary>
    public T? Current => _service;

    /// <exception cref="NotStartedException">The service has not started.</exception>
    [return: NotNull]
    public T Require() => _service ?? throw new NotStartedException(typeof(T).Name);

    /// <summary>Called only by the code that starts the features.</summary>
    public void Set(T service) => _service = service;
}

/// <summary>A service was needed before its feature had started.</summary>
internal sealed class NotStartedException(string service)
    : InvalidOperationException($"{service} has not started yet.");
