/** Whether two values say the same; a field that is null is as good as none. */
export function equal(one: unknown, other: unknown): boolean {
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) {
    return one === other;
  }
  const [these, those] = [one, other].map((each) => Object.entries(each)
    .filter(([, value]) => value !== undefined && value !== null));
  const named = other as Record<string, unknown>;
  return these?.length === those?.length && Array.isArray(one) === Array.isArray(other)
    && (these ?? []).every(([name, value]) => equal(value, named[name]));
}
