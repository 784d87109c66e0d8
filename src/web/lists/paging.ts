// The addresses of a list's pages, and the links between them (partial `list/pager`).

type Query = Readonly<Record<string, string | number | null | undefined>> | readonly (readonly [string, string])[]

/** Appends a query string to a path, omitting parameters that have no value. */
export function withQuery(path: string, query: Query): string {
  const pairs = Array.isArray(query) ? query : Object.entries(query)
  const filled = pairs.flatMap(([name, value]): [string, string][] =>
    (value ?? '') === '' ? [] : [[name, `${value}`]],
  )
  return filled.length === 0 ? path : `${path}?${new URLSearchParams(filled)}`
}

/** Builds the view model of a list's page links. `first` is null on the first page, and `next` on the last. */
export const buildPager = (first: string | null, next: string | null) => ({
  more: first !== null || next !== null,
  first,
  next,
})
