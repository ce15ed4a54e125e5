namespace Tomada.Import.Ocpi;

/// <summary>Limits on reading an OCPI list, in an import or a pull from a backend.</summary>
public static class PagingLimits
{
    /// <summary>Objects in one list. A longer one fails.</summary>
    public const int ObjectsMax = 10_000_000;

    /// <summary>Pages in a row without a new object, while a list changes. More fail.</summary>
    public const int StallsMax = 20;

    /// <summary>Pages in one import, which keeps all of them in memory. More fail.</summary>
    public const int ImportPagesMax = 10_000;
}
