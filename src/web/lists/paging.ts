// The addresses of a list's pages, and the links between them (partial `list/pager`).

type Query = Readonly<Record<string, string | number | null | undefined>> | readonly (readonly [string, string])[]

/** Appends query parameters to an address, omitting parameters that have no value. */
export function withQuery(address: string, query: Query): string {
  const pairs = Array.isArray(query) ? query : Object.entries(query)
  const filled = pairs.flatMap(([name, value]): [string, string][] =>
    (value ?? '') === '' ? [] : [[name, `${value}`]],
  )
  if (filled.length === 0) return address
  return `${address}${address.includes('?') ? '&' : '?'}${new URLSearchParams(filled)}`
}

/** Builds the view model of a list's page links. `first` is null on the first page, and `next` on the last. */
export const buildPager = (first: string | null, next: string | null) => ({
  more: first !== null || next !== null,
  first,
  next,
})
