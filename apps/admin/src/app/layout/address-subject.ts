/** The parameters that choose a page's subject or its panel. The others filter a list or zoom a chart. */
const subjectParameters = [
  'threadId',
  'part',
  'open',
  'create',
  'edit',
  'enqueue',
  'silence',
  'kind',
  'action',
];

/** What an address shows. Forms stay open for as long as this stays the same. */
export const subjectOf = ({ href }: { readonly href: string }): string => {
  const { pathname, searchParams } = new URL(href, globalThis.location.origin);
  return JSON.stringify([pathname, ...subjectParameters.map((name) => searchParams.get(name))]);
};
