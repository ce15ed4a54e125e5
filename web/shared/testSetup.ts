// Runs before each file of unit tests. It keeps real timers and sockets out of them.
import { Server, Socket } from 'node:net';
import { afterAll, afterEach, vi } from 'vitest';

// The files share a process, but not the state of our modules, such as the language.
vi.resetModules();

vi.useFakeTimers({ now: Date.UTC(2027, 0, 1) });
// The fake timers do not cover this one.
vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => {
  const controller = new AbortController();
  setTimeout(() => controller.abort(new DOMException('Timed out.', 'TimeoutError')), ms);
  return controller.signal;
});

const attempts: Error[] = [];

function rejectSocket(): never {
  const error = new Error('A unit test must not use a socket. Pass a fake, or write a browser test.');
  attempts.push(error);
  throw error;
}

vi.spyOn(globalThis, 'fetch').mockImplementation(rejectSocket);
vi.spyOn(Socket.prototype, 'connect').mockImplementation(rejectSocket);
vi.spyOn(Server.prototype, 'listen').mockImplementation(rejectSocket);

afterEach(() => {
  vi.clearAllTimers();
  // The apps catch network errors, so the test might pass otherwise.
  const [attempt] = attempts.splice(0);
  if (attempt) {
    throw attempt;
  }
});

afterAll(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});
