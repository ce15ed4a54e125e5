using System.Net.Http.Headers;
using MQTTnet;
using MQTTnet.Exceptions;
using Tomada.Api.Control;
using Tomada.Common;

namespace Tomada.Faults.Workloads;

/// <summary>Creates, revokes and tries one company's cars, API tokens and cards.</summary>
internal sealed class CredentialClerk(WorkloadSite site, Journal journal)
{
    private const string Car = "car";
    private const string Token = "token";
    private const string Card = "card";

    /// <summary>Some outlive a backup, so that a restore brings revoked ones back.</summary>
    private const int ValidPerKind = 2;

    private readonly List<Credential> _valid = [];
    private readonly List<Credential> _revoked = [];
    private int _count;

    /// <summary>Lists the credentials that the node has, including suspended ones.</summary>
    public static async Task<HashSet<string>> ListAsync(
        ControlClient control, CancellationToken stop)
    {
        HashSet<string> names =
        [
            .. (await control.DevicesAsync(stop)).Select(each => $"{each.Kind}/{each.Id}"),
            .. (await new StaffClient(control).TokensAsync(stop)).Select(x => $"{Token}/{x.Name}"),
        ];
        for (long? after = 0; after is not null;)
        {
            CardPageAnswer page = await control.CardsAsync(new(After: after.Value), stop);
            names.UnionWith(
                page.Cards.Where(each => each.Status == "VALID").Select(x => $"{Card}/{x.Label}"));
            after = page.After;
        }

        return names;
    }

    /// <summary>Creates credentials of each kind, and revokes the oldest that the node has.
    /// </summary>
    public async Task RotateAsync(ControlClient control, CancellationToken stop)
    {
        HashSet<string> listed = await ListAsync(control, stop);
        foreach (string kind in (string[])[Car, Token, Card])
        {
            List<Credential> valid = _valid.FindAll(x => x.Kind == kind && listed.Contains(x.Name));
            do
            {
                valid.Add(await CreateAsync(control, kind, stop));
            }
            while (valid.Count <= ValidPerKind);

            foreach (Credential each in valid[..^ValidPerKind])
            {
                await RevokeAsync(control, each, stop);
            }
        }
    }

    /// <summary>Tries the newest revoked credentials, and all that the node lists again.</summary>
    public async Task TryRevokedAsync(ControlClient control, CancellationToken stop)
    {
        HashSet<string> listed = await ListAsync(control, stop);
        foreach (Credential each in _revoked.TakeLast(WorkloadLimits.RevokedTriedMin)
            .Union(_revoked.Where(each => listed.Contains(each.Name))))
        {
            DateTimeOffset from = Journal.Now;
            bool works = await WorksAsync(control, each, listed, stop);
            journal.Add(
                new CredentialUse(site.Id, each.Name, listed.Contains(each.Name)), from,
                works ? Response.Accepted : Response.Declined, null);
        }
    }

    /// <summary>Repeats the lost revocations, and confirms the rest, as restore.md says.</summary>
    /// <exception cref="UserException">A valid credential does not work afterwards.</exception>
    public async Task ConfirmAsync(ControlClient control, CancellationToken stop)
    {
        HashSet<string> listed = await ListAsync(control, stop);
        foreach (Credential each in _revoked.FindAll(each => listed.Contains(each.Name)))
        {
            await RevokeAsync(control, each, stop);
        }

        await control.ConfirmRestoreAsync(new(Stations: true, Cars: true, Cards: true), stop);
        await new StaffClient(control).ConfirmAsync(stop);

        // This also shows that the attempts with revoked credentials could have succeeded.
        foreach (Credential each in _valid.Where(each => listed.Contains(each.Name)))
        {
            if (!await WorksAsync(control, each, listed, stop))
            {
                throw UserException.Failed($"{each.Name} is rejected after its confirmation.");
            }
        }
    }

    private async Task<Credential> CreateAsync(
        ControlClient control, string kind, CancellationToken stop)
    {
        DateTimeOffset from = Journal.Now;
        string id = $"office-{++_count}";
        string card = $"{site.Id.PartyId}{_count:X8}";
        string secret = kind switch
        {
            Car => (await control.EnrolAsync(Car, id, stop)).Secret,
            Token => (await new StaffClient(control).CreateTokenAsync(new(id), stop)).Secret,
            _ => (await control.AddCardAsync(new(card, Label: id), stop)).Id,
        };
        Credential created = new(kind, id, secret);
        _valid.Add(created);
        journal.Add(
            new CredentialChange(site.Id, created.Name, IsRevocation: false), from,
            Response.Accepted, null);
        return created;
    }

    private async Task RevokeAsync(
        ControlClient control, Credential credential, CancellationToken stop)
    {
        DateTimeOffset from = Journal.Now;
        Response response = Response.None;
        try
        {
            await (credential.Kind switch
            {
                Car => control.RevokeAsync(Car, credential.Id, stop),
                Token => new StaffClient(control).RevokeTokenAsync(credential.Id, stop),
                _ => control.BlockCardsAsync(new(Label: credential.Id), stop),
            });
            response = Response.Accepted;
        }
        finally
        {
            journal.Add(
                new CredentialChange(site.Id, credential.Name, IsRevocation: true), from, response,
                null);
        }

        if (_valid.Remove(credential))
        {
            _revoked.Add(credential);
        }
    }

    private async Task<bool> WorksAsync(
        ControlClient control, Credential credential, HashSet<string> listed,
        CancellationToken stop) => credential.Kind switch
        {
            Car => await LogsInAsync(credential, stop),
            Token => await SignsInAsync(credential, stop),
            _ => listed.Contains(credential.Name)
                && !(await control.RestoreAsync(stop)).AreCardsSuspended,
        };

    private async Task<bool> LogsInAsync(Credential car, CancellationToken stop)
    {
        using IMqttClient client = new MqttClientFactory().CreateMqttClient();
        MqttClientOptions options = new MqttClientOptionsBuilder()
            .WithEndPoint(site.Broker)
            .WithClientId(car.Name)
            .WithCredentials(car.Name, car.Secret)
            .Build();
        try
        {
            return (await client.ConnectAsync(options, stop)).ResultCode
                == MqttClientConnectResultCode.Success;
        }
        catch (MqttCommunicationException failure)
        {
            throw UserException.Unreachable($"The broker does not respond: {failure.Message}");
        }
    }

    private async Task<bool> SignsInAsync(Credential token, CancellationToken stop)
    {
        using HttpClient http = new();
        http.DefaultRequestHeaders.Authorization =
            new AuthenticationHeaderValue("Bearer", token.Secret);
        using HttpResponseMessage response = await http.GetAsync(
            new Uri($"http://{site.Site.Active.Control}/control/v1/sign-in"), stop);
        return response.IsSuccessStatusCode;
    }

    private sealed record Credential(string Kind, string Id, string Secret)
    {
        public string Name => $"{Kind}/{Id}";
    }
}
