// Helpers for the scripts that run npm. They also run on Windows, so they do not use Bash.
import { spawnSync } from 'node:child_process';
import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns a file's modification time, or 0 if it is missing.
 * @param {string} path
 */
export const modifiedMs = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/**
 * Runs npm, and exits if it fails.
 * @param {string} folder
 * @param {string} command
 */
export function npm(folder, command) {
  // With NODE_ENV=development, Vite would build the web apps without their service workers.
  const env = { ...process.env, NODE_ENV: undefined };
  // On Windows, npm is a batch file, which only a shell can start.
  const { status } = spawnSync(`npm ${command}`, {
    cwd: folder, env, shell: true, stdio: 'inherit',
  });
  if (status !== 0) {
    console.error(`error: 'npm ${command}' failed in ${folder}`);
    process.exit(1);
  }
}

/**
 * Installs the packages of a folder, unless they are up to date.
 * @param {string} folder
 * @param {'--include=dev' | '--omit=dev'} option
 */
export function install(folder, option) {
  const stamp = join(folder, 'node_modules', '.installed');
  // A complete installation also serves a caller that needs no development packages.
  const installedMs = Math.max(modifiedMs(stamp + option), modifiedMs(`${stamp}--include=dev`));
  if (installedMs <= modifiedMs(join(folder, 'package-lock.json'))) {
    console.log('step: Downloading the npm packages');
    // Vite's native code is an optional package, which a user's settings may omit.
    const options = `--include=optional ${option}`;
    npm(folder, `ci --no-audit --no-fund --prefer-offline --loglevel=error ${options}`);
    writeFileSync(stamp + option, '');
  }
}
