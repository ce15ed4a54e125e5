using Tomada.Common;
using Tomada.Primitives;
using Tomada.Settlement.Banks;

namespace Tomada.Node.Roaming.Emsp;

/// <summary>
/// Finds where a company is established, as its invoices state it. An eMSP often has a party ID in
/// each country that it serves, so the ID counts only if its details name no country. Thread-safe.
/// </summary>
internal sealed class CompanyCountries(string dataDirectory)
{
    private readonly Lock _gate = new();
    private DateTime _writtenAt;
    private PaymentAccounts _details = new([]);

    public string Of(CompanyId company)
    {
        lock (_gate)
        {
            DateTime writtenAt =
                File.GetLastWriteTimeUtc(Path.Combine(dataDirectory, PaymentAccounts.FileName));
            try
            {
                _details =
                    writtenAt == _writtenAt ? _details : PaymentAccounts.LoadFrom(dataDirectory);
            }
            catch (UserException)
            {
                // A broken file must not stop a session. The invoices report it.
            }

            _writtenAt = writtenAt;
            return _details.CountryOf(company);
        }
    }
}
