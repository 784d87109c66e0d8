// Maps URLs to route names that are the same in every run.

export type OpenApiPaths = {paths: Record<string, Record<string, unknown>>}

export const idPattern = /0[0-9A-HJKMNP-TV-Z]{25}(?![0-9A-Z])/g

/**
 * Returns a URL's shape: the URL without its IDs, numbers, tokens and query values. Literal segments, such as the name
 * of a step, are kept.
 */
export function maskUrlVariables(address: string): string {
  const [path = '', query] = address.split('?')
  const shape = path
    .replace(idPattern, '{id}')
    .replace(/\/[\d-]+(?=\/|$)/g, '/{n}')
    .replace(/\/[\w-]{40,43}(?=[/.]|$)/g, '/{token}')
    .replace(/^(\/assets\/.*)[.-][0-9a-f]{8,}(?=\.)/, '$1')
  return query ? `${shape}?${[...new Set(new URLSearchParams(query).keys())].sort().join('&')}` : shape
}

export const listOpenApiRoutes = ({paths}: OpenApiPaths, method: string): string[] =>
  Object.keys(paths).filter((route) => paths[route]?.[method.toLowerCase()])

export const routeToRegexSource = (route: string): string => route.replaceAll('.', '\\.').replace(/\{\w+\}/g, '[^/?]+')

/** Builds a function that returns the route of a URL, or the URL's shape if no route matches. */
export function createRouteMatcher(routes: string[]): (address: string) => string {
  // Sorting puts a literal segment before a parameter, so that `/orders/new` is not matched as `/orders/{id}`.
  const patterns = routes
    .toSorted((a, b) => (a < b ? -1 : 1))
    .map((route) => ({route, pattern: new RegExp(`^${routeToRegexSource(route)}$`)}))
  const known = new Map<string, string>()
  return (address) =>
    known.getOrInsertComputed(
      address.split('?')[0] ?? '',
      (path) => patterns.find(({pattern}) => pattern.test(path))?.route ?? maskUrlVariables(path),
    )
}
