// The .NET SDK can pull a base image only from a registry. This script serves one layer as a base
// image on loopback while a command runs. Usage: serve-base.mjs LAYER.tar.gz ARCH COMMAND...
import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { gunzipSync } from "node:zlib";

const [file, architecture, program, ...rest] = process.argv.slice(2);
const type = "application/vnd.docker.";
const blobs = new Map();

const digestOf = (bytes) => `sha256:${createHash("sha256").update(bytes).digest("hex")}`;

function add(mediaType, bytes) {
  const digest = digestOf(bytes);
  blobs.set(digest, { mediaType, bytes });
  return { mediaType, size: bytes.length, digest };
}

const layer = readFileSync(file);
const config = {
  architecture,
  os: "linux",
  config: {},
  rootfs: { type: "layers", diff_ids: [digestOf(gunzipSync(layer))] },
};
const manifest = add(`${type}distribution.manifest.v2+json`, Buffer.from(JSON.stringify({
  schemaVersion: 2,
  mediaType: `${type}distribution.manifest.v2+json`,
  config: add(`${type}container.image.v1+json`, Buffer.from(JSON.stringify(config))),
  layers: [add(`${type}image.rootfs.diff.tar.gzip`, layer)],
})));

const server = createServer((request, response) => {
  const [, kind, name] = request.url.match(/^\/v2\/base\/(manifests|blobs)\/([^/?]+)$/) ?? [];
  const blob = blobs.get(kind === "manifests" && name === "latest" ? manifest.digest : name);
  if (!blob) {
    response.writeHead(request.url === "/v2/" ? 200 : 404).end();
    return;
  }
  response.writeHead(200, {
    "Content-Type": blob.mediaType,
    "Content-Length": blob.bytes.length,
    "Docker-Content-Digest": digestOf(blob.bytes),
  });
  response.end(request.method === "HEAD" ? undefined : blob.bytes);
});

server.listen(0, "127.0.0.1", () => {
  const image = `localhost:${server.address().port}/base:latest`;
  const child = spawn(program, [...rest, `-p:ContainerBaseImage=${image}`], { stdio: "inherit" });
  child.on("exit", (code) => process.exit(code ?? 1));
});
