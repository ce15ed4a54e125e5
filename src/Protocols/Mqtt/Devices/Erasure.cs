namespace Tomada.Node.Devices;

/// <summary>What came of the wish to forget a car.</summary>
public enum Erasure
{
    Done = 1,

    /// <summary>Nothing of that name is kept.</summary>
    Unknown = 2,

    /// <summary>It could still connect, and would leave new rows.</summary>
    NotRevoked = 3,

    /// <summary>A request or a trip of it has not ended.</summary>
    UnderWay = 4,
}
