// The grid in which an auditor scores all auditable areas of a year. Its fields are named `<areaId>.<factor>`,
// `<areaId>.reason` and `<areaId>.was`. The last holds a hash of the row as it was displayed, which distinguishes the
// user's changes from changes made in another tab.

import {hash} from 'node:crypto'
import {z} from 'zod'
import {idPattern, invalidField, type Problem} from '#lib'
import {arabicDigits} from '#thai'
import type {RequestState} from '#web'
import {withQuery} from '#web'
import {choiceFilter, idFilter, optionalText, readFilters, zodErrorToFieldErrors} from '#web/fields'
import type {RiskOpinionTable} from '../../tables.ts'
import {type RiskFactorKey, riskFactorKeys} from '../plan/planning-basis.ts'
import {parseRiskScores, riskGridPath} from './risk-assessment.ts'

export const riskGridPageSize = 100
const maxSubmittedRows = 500

/**
 * The grid's filters. `mine` shows areas that the user has not scored, `none` areas without any score, and `differs`
 * areas on which the auditors disagree.
 */
export const riskGridViews = ['all', 'mine', 'none', 'differs'] as const

/**
 * The grid's query parameters. `thing` limits the grid to one auditable area, and `after` is the ID of the previous
 * page's last row.
 */
export type RiskGridFilter = {show: (typeof riskGridViews)[number]; q: string; thing: string; after: string}

export function parseRiskGridFilter({q = '', after = '', ...query}: Record<string, string>): RiskGridFilter {
  const {show = 'all', thing = ''} = readFilters(query, {show: choiceFilter(riskGridViews), thing: idFilter})
  return {show, q: q.trim().slice(0, 255), thing, after: idPattern.test(after) ? after : ''}
}

export const filteredRiskGridPath = (year: number, filter: Partial<RiskGridFilter> = {}): string =>
  withQuery(riskGridPath, [
    ['year', String(year)],
    ...Object.entries(filter).filter(([name, value]) => !(name === 'show' && value === 'all')),
  ])

type RiskGridPayload = Record<RiskFactorKey, number> & {reason: string | null}

const hashScores = (payload: RiskGridPayload): string =>
  hash(
    'sha256',
    JSON.stringify([...riskFactorKeys.map((key) => payload[key]), payload.reason ?? '']),
    'base64url',
  ).slice(0, 16)

export const hashRiskOpinion = (opinion: RiskOpinionTable | undefined): string =>
  opinion ? hashScores({...parseRiskScores(opinion), reason: opinion.reason}) : ''

/** Lists the risk factors that the auditors scored differently. */
export function listDifferentlyScoredRiskFactors(opinions: readonly RiskOpinionTable[]): RiskFactorKey[] {
  const all = opinions.length > 1 ? opinions.map(parseRiskScores) : []
  return riskFactorKeys.filter((key) => new Set(all.map((scores) => scores[key])).size > 1)
}

function rowSchema(scale: number) {
  const score = optionalText(20).transform((text, context) => {
    const digit = arabicDigits(text ?? '')
    if (/^[1-9]$/.test(digit) && Number(digit) <= scale) return Number(digit)
    context.addIssue({code: 'custom', message: text ? 'risk.problem.score' : 'risk.problem.whole', params: {scale}})
    return z.NEVER
  })
  const scores = Object.fromEntries(riskFactorKeys.map((key) => [key, score])) as Record<RiskFactorKey, typeof score>
  return z.object({...scores, reason: optionalText(4000)})
}

/** Lists the IDs of the auditable areas that have rows in a submitted grid. */
export const listSubmittedAreaIds = (body: RequestState['body']): string[] => [
  ...new Set(
    Object.keys(body)
      .map((name) => name.slice(0, Math.max(0, name.indexOf('.'))))
      .filter((id) => idPattern.test(id)),
  ),
]

export type ChangedRiskGridRow = {id: string; was: string; mark: string; payload: RiskGridPayload}

/**
 * Parses a submitted grid into its changed rows and validation errors.
 * @throws Refusal invalid: too many rows
 */
export function parseRiskGrid(
  body: RequestState['body'],
  scale: number,
): {rows: ChangedRiskGridRow[]; problems: Problem[]} {
  const ids = listSubmittedAreaIds(body)
  if (ids.length > maxSubmittedRows) throw invalidField('', 'risk.problem.tooMany', {most: maxSubmittedRows})
  const schema = rowSchema(scale)
  const rows: ChangedRiskGridRow[] = []
  const problems: Problem[] = []
  for (const id of ids) {
    const was = String(body[`${id}.was`] ?? '')
    const typed = Object.fromEntries([...riskFactorKeys, 'reason'].map((key) => [key, body[`${id}.${key}`]]))
    if (was === '' && Object.values(typed).every((text) => String(text ?? '').trim() === '')) continue
    const {data, error} = schema.safeParse(typed)
    if (error)
      problems.push(...zodErrorToFieldErrors(error).map(({field, message}) => ({field: `${id}.${field}`, message})))
    else if (hashScores(data) !== was) rows.push({id, was, mark: hashScores(data), payload: data})
  }
  return {rows, problems}
}
