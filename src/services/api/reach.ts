// Which paths a token can reach at all. Its account's permissions decide what it may do there.
import {unescape as decoded} from 'node:querystring'
import type {Module} from '#core'
import {once, readText} from '#lib'

export const descriptionPath = '/api/openapi.json'

export const areasOf = (modules: readonly Module[]): string[] => [
  ...new Set(modules.flatMap(({api: programs}) => programs?.area ?? [])),
]

const opened = once(() => {
  const lines = readText(new URL('./open-to-tokens.txt', import.meta.url)).split('\n')
  return new Map(lines.map((line) => line.split(' ')).map(([route, ...methods]) => [route, methods]))
})

/** A route is closed to tokens until somebody lists its pattern and method. */
export const isOpened = (method: string, route: string): boolean => opened().get(route)?.includes(method) ?? false

/** In every module, a POST to one of these paths counts as a signature. */
const signing =
  /\/(signatures?|signed|proposal|confirmation|acknowledgement|certification|agreement|review|submission|issue|paper)\/?$/

/** The area that a token needs for an address or its pattern; null where none is let in even if it is listed. */
export function areaOf(modules: readonly Module[], method: string, path: string): string | null {
  const plain = decoded(path).toLowerCase()
  if (method === 'POST' && signing.test(plain)) return null
  if (modules.some(({api: programs}) => programs?.closed?.test(plain))) return null
  const [, word = ''] = plain.split('/', 2)
  return modules.find(({pages, api: programs}) => programs && pages?.under.includes(word))?.api?.area ?? null
}
