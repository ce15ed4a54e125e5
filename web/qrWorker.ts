// qr-scanner starts its decoder from a blob: address, which the content security policy forbids.
// This plugin serves the decoder as a file instead. Browsers without BarcodeDetector need it.
import { runInNewContext } from 'node:vm';
import type { Plugin } from 'vite';

export const qrWorker: Plugin = {
  name: 'qr-worker',
  apply: 'build',
  transform(code, id) {
    if (!id.endsWith('qr-scanner-worker.min.js')) {
      return null;
    }
    const literal = /new Blob\(\[(`.*`)\]\)/s.exec(code)?.[1];
    if (literal === undefined) {
      this.error('The worker of qr-scanner has a new format. Update qrWorker.ts.');
    }
    const source = String(runInNewContext(literal));
    const file = this.emitFile({ type: 'asset', name: 'qr-decoder.js', source });
    return `export const createWorker = () => new Worker(import.meta.ROLLUP_FILE_URL_${file});`;
  },
};
