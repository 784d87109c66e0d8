// Decides which paths API tokens may access at all. The account's permissions then decide what a token may do there.
import {unescape as decoded} from 'node:querystring'
import type {Module} from '#core'
import {once, readText} from '#lib'

export const openApiPath = '/api/openapi.json'

export const listTokenAreas = (modules: readonly Module[]): string[] => [
  ...new Set(modules.flatMap(({api: programs}) => programs?.area ?? [])),
]

const readAllowlist = once(() => {
  const lines = readText(new URL('./open-to-tokens.txt', import.meta.url)).split('\n')
  return new Map(lines.map((line) => line.split(' ')).map(([route, ...methods]) => [route, methods]))
})

/** Whether `open-to-tokens.txt` lists this route pattern and method. Routes are closed to API tokens by default. */
export const isRouteOpenToTokens = (method: string, route: string): boolean =>
  readAllowlist().get(route)?.includes(method) ?? false

/** Matches the paths where a POST counts as a signature, in any module. API tokens may never post to them. */
const signaturePathPattern =
  /\/(signatures?|signed|proposal|confirmation|acknowledgement|certification|agreement|review|submission|issue|paper)\/?$/

/**
 * Returns the scope area that a token needs for a path or route pattern. Returns null if no token may access the path,
 * even if it is on the allowlist.
 */
export function findRequiredTokenArea(modules: readonly Module[], method: string, path: string): string | null {
  const plain = decoded(path).toLowerCase()
  if (method === 'POST' && signaturePathPattern.test(plain)) return null
  if (modules.some(({api: programs}) => programs?.closed?.test(plain))) return null
  const [, word = ''] = plain.split('/', 2)
  return modules.find(({pages, api: programs}) => programs && pages?.under.includes(word))?.api?.area ?? null
}
