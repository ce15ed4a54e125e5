// Signs the start and end of a session with @road-labs/ocmf, once for each curve of OCMF.
// Prints one line of JSON for each: the curve, the public key in PEM, and the records.
import { generateKeyPairSync, sign } from "node:crypto";
import { createRequire } from "node:module";

const { Signer } = createRequire(import.meta.url)("@road-labs/ocmf");

const opensslNames = {
  secp192k1: "secp192k1",
  secp256k1: "secp256k1",
  secp192r1: "prime192v1",
  secp256r1: "prime256v1",
  brainpool256r1: "brainpoolP256r1",
  secp384r1: "secp384r1",
  brainpool384r1: "brainpoolP384r1",
};

const signer = new Signer({ sign: (data, { key }) => sign("sha256", data, key) });

const payload = (page, type, kwh) => ({
  FV: "1.0", PG: `T${page}`, MS: "M-1", IS: true, IT: "ISO14443", ID: "04A1B2C3",
  RD: [{
    TM: "2026-05-04T12:00:00,000+0000 S", TX: type, RV: kwh, RI: "1-b:1.8.0", RU: "kWh", ST: "G",
  }],
});

for (const [curve, namedCurve] of Object.entries(opensslNames)) {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve });
  const key = { key: privateKey, getCurve: () => curve };
  const method = `ECDSA-${curve}-SHA256`;
  console.log(JSON.stringify({
    curve,
    key: publicKey.export({ type: "spki", format: "pem" }),
    records: [
      await signer.sign(payload(7, "B", 70.125), key, method),
      await signer.sign(payload(8, "E", 82.5), key, method),
    ],
  }));
}
