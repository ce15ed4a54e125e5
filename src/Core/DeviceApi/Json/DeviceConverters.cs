using Tomada.Primitives;
using Tomada.Primitives.Encoding;

namespace Tomada.DeviceApi.Json;

internal sealed class MessageIdConverter() : CodecConverter<MessageId>(MessageId.Codec);

/// <summary>A leg's secret: 32 bytes in hexadecimal.</summary>
internal sealed class SecretConverter() : CodecConverter<byte[]>(Codecs.Bytes(32, 32));

/// <summary>An Ed25519 signature: 64 bytes in hexadecimal.</summary>
internal sealed class SignatureConverter() : CodecConverter<byte[]>(Signing.SignatureCodec);
