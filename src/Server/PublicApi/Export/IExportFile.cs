using System.IO.Pipelines;
using Tomada.Api.Public;

namespace Tomada.Node.PublicApi.Export;

/// <summary>The form of an export. It gathers transactions, and sends many at once.</summary>
internal interface IExportFile
{
    /// <summary>Whether so much was gathered that it is to be sent.</summary>
    bool IsFull { get; }

    /// <summary>Takes the next transaction.</summary>
    void Add(TransactionAnswer transaction);

    /// <summary>Sends what was gathered.</summary>
    ValueTask SendAsync(PipeWriter reader, CancellationToken stop);

    /// <summary>Sends what is left, and what ends the file.</summary>
    ValueTask EndAsync(PipeWriter reader, CancellationToken stop);
}
