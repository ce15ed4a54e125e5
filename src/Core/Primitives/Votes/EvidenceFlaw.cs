namespace Tomada.Primitives;

/// <summary>Why evidence proves nothing.</summary>
public enum EvidenceFlaw
{
    /// <summary>What was signed is of another network.</summary>
    OtherNetwork = 1,

    /// <summary>Both may have been said honestly.</summary>
    InHarmony = 2,

    /// <summary>The key did not sign the first.</summary>
    FirstNotSigned = 3,

    /// <summary>The key did not sign the second.</summary>
    SecondNotSigned = 4,
}

/// <summary>The flaws as people read them.</summary>
public static class EvidenceFlaws
{
    /// <param name="flaw">What is wrong; null when the evidence holds.</param>
    /// <param name="what">What was signed: votes or heads.</param>
    public static string? Tell(this EvidenceFlaw? flaw, string what) => flaw switch
    {
        null => null,
        EvidenceFlaw.OtherNetwork => $"network: the {what} are of another network",
        EvidenceFlaw.InHarmony => $"{what}: they do not contradict each other",
        EvidenceFlaw.FirstNotSigned => "first: not signed by this key",
        EvidenceFlaw.SecondNotSigned => "second: not signed by this key",
        _ => throw new System.Diagnostics.UnreachableException(flaw.ToString()),
    };
}
