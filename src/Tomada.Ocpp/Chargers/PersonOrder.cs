using System.Text.Json;
using Tomada.Common;

namespace Tomada.Ocpp;

/// <summary>What a person can tell a charger to do.</summary>
public enum PersonOrderKind
{
    /// <summary>To start anew.</summary>
    Reset = 1,

    /// <summary>To let go of a cable.</summary>
    Unlock = 2,
}

/// <summary>An order of a person, as it lies in the charger's folder until it is done.</summary>
/// <param name="Id">Of this order alone.</param>
/// <param name="Kind">What.</param>
/// <param name="Connector">Which plug; 0 for the whole charger.</param>
/// <param name="IsForced">Whether it counts also while a car charges.</param>
public sealed record PersonOrder(Guid Id, PersonOrderKind Kind, int Connector, bool IsForced);

/// <summary>What became of it.</summary>
/// <param name="Id">Of the order.</param>
/// <param name="IsDone">Whether the charger does it.</param>
/// <param name="Why">What it answered, or why it was not told.</param>
public sealed record PersonAnswer(Guid Id, bool IsDone, string Why);

/// <summary>
/// Orders that people give by a command, whichever process the gateway runs in: a file each way.
/// </summary>
public static class PersonOrders
{
    private static readonly TimeSpan s_look = TimeSpan.FromMilliseconds(100);

    /// <summary>Gives an order and waits for what becomes of it; null when no gateway takes it.
    /// </summary>
    /// <param name="folder">The charger's.</param>
    /// <param name="order">What to do.</param>
    /// <param name="stop">Gives up.</param>
    public static async Task<PersonAnswer?> GiveAsync(
        string folder, PersonOrder order, CancellationToken stop)
    {
        Directory.CreateDirectory(folder);
        AtomicFile.WriteSynced(
            OrderOf(folder), JsonSerializer.Serialize(order, ChargerJson.Default.PersonOrder));
        long since = TimeProvider.System.GetTimestamp();
        using PeriodicTimer look = new(s_look);
        while (true)
        {
            await look.WaitForNextTickAsync(stop).ConfigureAwait(false);
            if (JsonFile.Read(AnswerOf(folder), ChargerJson.Default.PersonAnswer) is { } answer
                && answer.Id == order.Id)
            {
                return answer;
            }

            if (File.Exists(OrderOf(folder))
                && TimeProvider.System.GetElapsedTime(since) > OcppLimits.OrderTakenMax)
            {
                File.Delete(OrderOf(folder));
                return null;
            }
        }
    }

    /// <summary>Takes an order up, if there is one.</summary>
    internal static PersonOrder? Take(string folder)
    {
        if (!File.Exists(OrderOf(folder)))
        {
            return null;
        }

        PersonOrder? order = JsonFile.Read(OrderOf(folder), ChargerJson.Default.PersonOrder);
        File.Delete(OrderOf(folder));
        return order;
    }

    /// <summary>Tells what became of it.</summary>
    internal static void Answer(string folder, PersonAnswer answer) => AtomicFile.WriteSynced(
        AnswerOf(folder), JsonSerializer.Serialize(answer, ChargerJson.Default.PersonAnswer));

    private static string OrderOf(string folder) => Path.Combine(folder, "order.json");

    private static string AnswerOf(string folder) => Path.Combine(folder, "answer.json");
}
