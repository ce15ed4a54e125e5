using Tomada.Common;
using Tomada.Devices;
using Tomada.Routing;

namespace Tomada.Demo.Cars;

/// <summary>Finds the car model that a command names.</summary>
public static class CarLibrary
{
    /// <summary>Reads a model from a file, or finds a built-in one by its id.</summary>
    /// <param name="option">The option, for the error message.</param>
    /// <param name="named">The path or id.</param>
    /// <exception cref="UserException">There is none.</exception>
    public static VehicleModel Find(string option, string named) => File.Exists(named)
        ? Texts.Read(named, VehicleModel.Codec)
        : VehicleModels.Find(named) ?? throw UserException.Usage(
            $"{option}: '{named}' is not a car model. Use a model file, or one of: "
            + string.Join(", ", VehicleModels.All.Select(each => each.Id)));
}
