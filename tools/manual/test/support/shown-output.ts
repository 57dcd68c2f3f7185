const isoTime = /\d{4}-\d\d-\d\dT[\d:.]+Z/g;

/** Parses JSON that a page shows or a service sent. Its times and the named fields differ from run to run. */
export const comparable = (json: string, varyingFields: readonly string[] = []): unknown =>
  JSON.parse(json.replaceAll(isoTime, '(a time)'), (name, value: unknown) =>
    varyingFields.includes(name) ? `(a ${typeof value})` : value,
  );
