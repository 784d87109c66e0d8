// The audit universe: all auditable areas of a fiscal year, with their budget sources.

import {choiceFilter, idFilter, readFilters, wholeNumber} from '#web/fields'
import {budgetSources} from '../plan/planning-basis.ts'

export const auditableKinds = [
  'project',
  'fund',
  'finance',
  'procurement',
  'assets',
  'vehicles',
  'advances',
  'information-system',
  'duty',
] as const
export type AuditableKind = (typeof auditableKinds)[number]

export const universePath = '/audit/universe'
export const universeYearPath = (year: number): string => `${universePath}?year=${year}`
export const auditablePath = (id: string): string => `${universePath}/${id}`

/** Builds the schema for a fiscal year (Buddhist Era) that can be planned. */
export const plannableYearSchema = () => wholeNumber(2550, 2650)

export const removeWhitespace = (name: string): string => name.replace(/\s/g, '')

/** Returns the ID that an auditable area shares with all its copies in later years. */
export const auditableLineageId = ({id, originId}: {id: string; originId: string | null}): string => originId ?? id

/** Builds a key from an area's agency, type and name. Rows with equal keys count as the same auditable area. */
export const auditableIdentityKey = ({agencyId, kind, name}: {agencyId: string; kind: string; name: string}): string =>
  `${agencyId} ${kind} ${removeWhitespace(name)}`

export const riskLevels = ['high', 'medium', 'low', 'none'] as const

/** The filter of a list. The year is always set. */
export type UniverseFilter = {
  year: number
  text?: string
  agency?: string
  kind?: AuditableKind
  source?: string
  level?: (typeof riskLevels)[number]
}

type Query = Record<string, string | string[] | undefined>

const requestedYear = plannableYearSchema()
const plainYear = /^25[5-9]\d$/

const parseYear = (text: string): number | undefined =>
  plainYear.test(text) ? Number(text) : requestedYear.safeParse(text).data

const firstQueryValue = (value: string | string[] | undefined): string =>
  ((Array.isArray(value) ? value[0] : value) ?? '').trim().slice(0, 255)

/** Parses the list filter from the query string, ignoring invalid values. */
export function readUniverseFilter(query: Query, thisYear: number): UniverseFilter {
  const {year = thisYear, ...filters} = readFilters(query, {
    year: parseYear,
    agency: idFilter,
    kind: choiceFilter(auditableKinds),
    source: choiceFilter(budgetSources),
    level: choiceFilter(riskLevels),
  })
  const text = firstQueryValue(query.q)
  return {year, ...(text ? {text} : {}), ...filters}
}

/** A paging cursor in the list of auditable areas. */
export type UniverseCursor = {sortKey: string; id: string}

export const encodeUniverseCursor = ({sortKey, id}: UniverseCursor): string =>
  Buffer.from(`${id}${sortKey}`).toString('base64url')

export function parseUniverseCursor(query: Query): UniverseCursor | null {
  const text = Buffer.from(firstQueryValue(query.after), 'base64url').toString('latin1')
  const [, id, sortKey] = /^([0-9A-HJKMNP-TV-Z]{26})([\x20-\x7e]{1,255})$/.exec(text) ?? []
  return id && sortKey ? {id, sortKey} : null
}
