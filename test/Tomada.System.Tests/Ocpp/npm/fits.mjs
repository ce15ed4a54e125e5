// Reads {version, schema, payload} from each line, and checks it against the official schemas.
import { createInterface } from "node:readline";
import { createRequire } from "node:module";

const require = createRequire(import.meta.url);
const validators = new Map(
  require("ocpp-rpc/lib/standard-validators").map(each => [each.subprotocol, each]));
let count = 0;
for await (const line of createInterface({ input: process.stdin })) {
  const { version, schema, payload } = JSON.parse(line);
  try {
    validators.get(version).validate(schema, payload);
    count++;
  } catch (wrong) {
    console.log(`${schema} ${JSON.stringify(payload)}: ${wrong.message}`);
  }
}
console.log(`${count} fit`);
