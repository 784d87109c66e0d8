// The filter of the trail, as it appears in the URL.
import {z} from 'zod'
import {idPattern, type Problem} from '#lib'
import {addDays, bangkokInstant, type Day} from '#thai'
import {withQuery} from '#web'
import {optionalText, optionalThaiDate, zodErrorToFieldErrors} from '#web/fields'
import type {EventFilter} from './trail-list.store.ts'

export type TrailFilter = {
  subject: string | null
  id: string | null
  type: string | null
  account: string | null
  who: string | null
  fromDay: Day | null
  toDay: Day | null
}

const names = ['subject', 'id', 'type', 'account', 'who', 'fromDay', 'toDay'] as const

const schema = z.object({
  subject: optionalText(255),
  id: optionalText(255),
  type: optionalText(255),
  account: optionalText(26),
  who: optionalText(200),
  fromDay: optionalThaiDate(),
  toDay: optionalThaiDate(),
})

/** Reads the filter from a query string. Parts that cannot be read are left out and reported. */
export function parseTrailFilter(query: Record<string, unknown>): {
  filter: TrailFilter
  problems: Problem[]
} {
  const input = Object.fromEntries(names.map((name) => [name, typeof query[name] === 'string' ? query[name] : '']))
  const parsed = schema.safeParse(input)
  if (parsed.success) return {filter: parsed.data, problems: []}
  const problems = zodErrorToFieldErrors(parsed.error)
  for (const {field} of problems) input[field] = ''
  const filter = schema.safeParse(input)
  return {filter: filter.data ?? schema.parse({}), problems}
}

/** Converts the filter to query parameters, omitting empty values. */
export const trailFilterParameters = (filter: TrailFilter): [string, string][] =>
  names.flatMap((name): [string, string][] => {
    const value = filter[name]
    return value === null ? [] : [[name, value]]
  })

export const trailPath = (fields: [string, string][]): string => withQuery('/trail', fields)

export const toEventFilter = ({type, account, who, fromDay, toDay}: TrailFilter): EventFilter => ({
  type: type ?? undefined,
  accountId: account ?? undefined,
  actorName: who ?? undefined,
  from: fromDay ? bangkokInstant(fromDay) : undefined,
  until: toDay ? bangkokInstant(addDays(toDay, 1)) : undefined,
})

export const parseBeforeCursor = (input: unknown): string | null =>
  typeof input === 'string' && idPattern.test(input) ? input : null
