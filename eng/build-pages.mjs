// Builds the web apps in web/ into src/Server/wwwroot, unless they are up to date.
// Usage: node eng/build-pages.mjs
import { spawnSync } from 'node:child_process';
import { mkdirSync, openSync, readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { install, modifiedMs, npm } from './npm.mjs';

const root = join(import.meta.dirname, '..');
const web = join(root, 'web');
const artifacts = join(root, 'artifacts');
const page = join(root, 'src/Server/wwwroot/index.html');

/**
 * Locks a file until this process exits, as lock_stdin in prerequisites.sh does. Node has no file
 * locks, but a child can lock a file that we keep open. Without flock and Perl, it does nothing.
 * @param {string} path
 */
function lock(path) {
  const options = { stdio: [openSync(path, 'w')] };
  if (spawnSync('flock', ['0'], options).error) {
    spawnSync('perl', ['-e', 'flock STDIN, 2'], options);
  }
}

/**
 * Lists the sources, and their folders, whose times reveal a deleted file.
 * @param {string} folder
 * @returns {string[]}
 */
function sourcesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.name === 'node_modules' || path === join(web, 'browser')) {
      return [];
    }
    return entry.isDirectory() ? [path, ...sourcesIn(path)] : [path];
  });
}

mkdirSync(artifacts, { recursive: true });
// Concurrent builds would write to the same folders. The second waits, then finds them up to date.
// ./check holds this lock while it installs the npm packages.
lock(join(artifacts, '.pages-lock'));

const builtMs = modifiedMs(page);
if ([import.meta.filename, ...sourcesIn(web)].some((path) => modifiedMs(path) > builtMs)) {
  install(web, '--omit=dev');
  console.log('step: Building the web apps');
  // The page gets the time at which the build began, so that an edit during it causes another.
  // That time comes from the file system, whose clock can differ from ours in a container.
  const begun = join(artifacts, '.pages-begun');
  writeFileSync(begun, '\n');
  npm(web, 'run --silent build');
  const seconds = modifiedMs(begun) / 1000;
  utimesSync(page, seconds, seconds);
}
