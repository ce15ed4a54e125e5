# Makes the ledger tests of a release sign with Ed25519 and record every block.
s/new(Digest.Tagged("stand-in key", .*/Recorder.CreateKey(name);/
/byte\[\] half = /d
s/return \[.. half, .. half\];/return Recorder.Sign(key, message);/
s/Blocks.Add(repeated);/& Recorder.Append(this, repeated);/
s/signature.SequenceEqual(Sign(key, message));/Node.Keys.Ed25519.Verify(key, message, signature);/
s/new PublicKey(turn.Dice.Digest())/Recorder.CreateKey($"{turn.Dice.Digest()}")/
