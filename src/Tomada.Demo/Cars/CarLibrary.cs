using System.Collections.Immutable;
using Tomada.Common;
using Tomada.Devices;
using Tomada.Routing;

namespace Tomada.Demo.Cars;

/// <summary>
/// The built-in car models, each with the source of its figures, and models from files.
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

    /// <summary>Reads a model from a file, or finds a built-in one by its id.</summary>
    /// <param name="option">The option, for the error message.</param>
    /// <param name="named">The path or id.</param>
    /// <exception cref="UserException">There is none.</exception>
    public static VehicleModel Find(string option, string named) => File.Exists(named)
        ? Texts.Read(named, VehicleModel.Codec)
        : All.FirstOrDefault(each => each.Id == named) ?? throw new UserException(
            ExitCodes.Usage,
            $"{option}: '{named}' is not a car model. Use a model file, or one of: "
            + string.Join(", ", All.Select(each => each.Id)));
}
