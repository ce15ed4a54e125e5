// The control API's routes with their parameters and bodies, derived from its OpenAPI document.
import type { paths } from './api-types';

export const prefix = '/control/v1';

type Method = 'get' | 'post';
type WithoutPrefix<Path> = Path extends `${typeof prefix}${infer Rest}` ? Rest : never;

/** The paths that have a method, such as '/evses/{name}'. */
export type Route<M extends Method> = WithoutPrefix<{
  [Path in keyof paths]: paths[Path] extends Record<M, object> ? Path : never;
}[keyof paths]>;

type Operation<R extends string, M extends Method> =
  paths[`${typeof prefix}${R}` & keyof paths][M];

/** Lets a caller give an optional field one of the values that mean "not set". */
type Sent<T, Unset> = { [K in keyof T]: undefined extends T[K] ? T[K] | Unset : T[K] };

type Query<O> = O extends { parameters: { query?: infer Q extends object } }
  ? [Q] extends [never] ? unknown : Sent<Q, undefined> : unknown;

/** The values of a route's path and query parameters. They are required if its path has any. */
export type Values<R extends string, M extends Method> =
  Operation<R, M> extends { parameters: { path: infer Path } }
    ? [values: Path & Query<Operation<R, M>>]
    : [values?: Query<Operation<R, M>>];

/** The JSON body of a POST route, or a file if it takes no JSON. */
export type Body<R extends string> =
  Operation<R, 'post'> extends { requestBody: { content: { 'application/json': infer T } } }
    ? Sent<T, undefined | null> : Blob;

export type TransactionKind = Body<'/transactions'>['kind'];

export type Result<R extends string, M extends Method> =
  Operation<R, M> extends { responses: { 200: { content: { 'application/json': infer T } } } }
    ? T : null;

/** Puts each value into the path if that names it, and otherwise into the query. */
export function urlOf(route: string, values: unknown): string {
  let path = route;
  const query = new URLSearchParams();
  const given = (values ?? {}) as Record<string, string | number | boolean | undefined>;
  for (const [name, value] of Object.entries(given)) {
    if (value === undefined) {
      continue;
    }
    if (route.includes(`{${name}}`)) {
      path = path.replace(`{${name}}`, encodeURIComponent(value));
    } else {
      query.set(name, String(value));
    }
  }
  const search = query.toString();
  return `${prefix}${path}${search === '' ? '' : `?${search}`}`;
}
