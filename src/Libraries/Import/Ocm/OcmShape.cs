namespace Tomada.Import.Ocm;

/// <summary>The fields of OpenChargeMap's objects, as its API and its exports name them.</summary>
internal static class OcmShape
{
    public static readonly RecordShape Point = new(
        "point",
        "ID OperatorID OperatorInfo UsageTypeID UsageType StatusTypeID StatusType "
            + "SubmissionStatusTypeID SubmissionStatus AddressInfo Connections "
            + "DateLastStatusUpdate DateCreated",
        "UUID ParentChargePointID DataProviderID DataProvidersReference DataProvider "
            + "OperatorsReference UsageCost NumberOfPoints GeneralComments DatePlanned "
            + "DateLastConfirmed DateLastVerified IsRecentlyVerified MetadataValues "
            + "DataQualityLevel UserComments MediaItems");

    public static readonly RecordShape Address = new(
        "address",
        "ID Title AddressLine1 AddressLine2 Town StateOrProvince Postcode CountryID Country "
            + "Latitude Longitude",
        "AccessComments RelatedURL ContactTelephone1 ContactTelephone2 ContactEmail Distance "
            + "DistanceUnit");

    public static readonly RecordShape Connection = new(
        "connection",
        "ID ConnectionTypeID ConnectionType StatusTypeID StatusType LevelID Level Amps Voltage "
            + "PowerKW CurrentTypeID CurrentType Quantity",
        "Reference Comments");

    /// <summary>Of an object that a number names too.</summary>
    public static readonly RecordShape Named = new(
        "reference",
        "ID Title ISOCode IsLive IsPrivateIndividual",
        "");
}
