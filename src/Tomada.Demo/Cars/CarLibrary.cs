using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Routing;

namespace Tomada.Demo.Cars;

/// <summary>
/// The car models that the program knows, each with the source of its figures, and those that a
/// person has in files.
/// </summary>
public static class CarLibrary
{
    private static readonly Lazy<ImmutableArray<VehicleModel>> s_all = new(() =>
    [
        .. RegionData.DemoCars
            .Concat(RegionData.CarModels)
            .OrderBy(each => each.Id, StringComparer.Ordinal),
    ]);

    public static ImmutableArray<VehicleModel> All => s_all.Value;

    /// <summary>A file with a model, or one of the library by its id.</summary>
    /// <param name="option">Where it was named, for the refusal.</param>
    /// <param name="named">The path or id.</param>
    /// <exception cref="UserException">There is none.</exception>
    public static VehicleModel Find(string option, string named) => File.Exists(named)
        ? Texts.Read(named, VehicleModel.Codec)
        : All.FirstOrDefault(each => each.Id == named) ?? throw new UserException(
            ExitCodes.Usage,
            $"{option}: '{named}'; allowed are a file with a car model, or "
            + string.Join(", ", All.Select(each => each.Id)));
}
