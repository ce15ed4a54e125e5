using System.Security.Authentication;
using MQTTnet;
using MQTTnet.Exceptions;
using MQTTnet.Packets;

namespace Tomada.Devices;

/// <summary>How a connection begins: the broker has let the device in, and it hears all.</summary>
internal static class MqttSignIn
{
    /// <exception cref="MqttCommunicationException">The broker refused one of both.</exception>
    /// <exception cref="OperationCanceledException">It was stopped, or the broker said nothing
    /// for <see cref="ClientLimits.MqttTimeout"/>.</exception>
    public static async Task SignInAsync(
        this IMqttClient client, MqttClientOptions options, MqttTopicFilter all, TimeProvider wall,
        CancellationToken stop)
    {
        // The library keeps to its own limit only for callers that cannot be stopped.
        using CancellationTokenSource late = new(ClientLimits.MqttTimeout, wall);
        using CancellationTokenSource either =
            CancellationTokenSource.CreateLinkedTokenSource(stop, late.Token);
        MqttClientConnectResult result =
            await client.ConnectAsync(options, either.Token).ConfigureAwait(false);
        if (result.ResultCode != MqttClientConnectResultCode.Success)
        {
            throw new MqttCommunicationException(
                $"refused: {result.ResultCode} {result.ReasonString}");
        }

        MqttClientSubscribeResult subscribed =
            await client.SubscribeAsync(all, either.Token).ConfigureAwait(false);
        if (subscribed.Items.Any(
            each => each.ResultCode > MqttClientSubscribeResultCode.GrantedQoS2))
        {
            throw new MqttCommunicationException($"the broker rejected the topic {all.Topic}");
        }
    }

    /// <summary>The library's own text for a failed handshake sounds like a wrong secret.</summary>
    public static string Describe(Exception failed) =>
        failed is AuthenticationException || failed.InnerException is AuthenticationException
            ? "the TLS handshake failed, or the broker's certificate is not trusted. Save the "
                + "output of 'tomada device authority' to a file, and name it in 'authority'"
            : failed.Message;
}
