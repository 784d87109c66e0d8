// Which addresses a token can reach at all. What it may do there is for its account's ability to say.
import {unescape as decoded} from 'node:querystring'
import type {Slice} from '#core'

export const descriptionAddress = '/api/openapi.json'

export const areasOf = (slices: readonly Slice[]): string[] => [
  ...new Set(slices.flatMap(({programs}) => programs?.area ?? [])),
]

/** In every department, what is sent to these addresses stands for a signature. */
const signing =
  /\/(signatures?|signed|proposal|confirmation|acknowledgement|certification|agreement|review|submission|issue|paper)\/?$/

/** The area that a token needs for an address or its pattern; null where no token is let in. */
export function areaOf(slices: readonly Slice[], method: string, path: string): string | null {
  const plain = decoded(path).toLowerCase()
  if (method === 'POST' && signing.test(plain)) return null
  if (slices.some(({programs}) => programs?.closed?.test(plain))) return null
  const [, word = ''] = plain.split('/', 2)
  return slices.find(({pages, programs}) => programs && pages?.under.includes(word))?.programs?.area ?? null
}
