// The fields of the self-assessment's forms.

import {hash} from 'node:crypto'
import {z} from 'zod'
import {type Message, sum} from '#lib'
import {optionalDecimal} from '#modules/performance'
import {field, type Input, type Option} from '#web'
import {optionalChoice, optionalText, problemAt} from '#web/fields'
import {type Profile, profileParts} from './pmqa.ts'
import {formatScore, highestScore} from './score.ts'
import {parseTypedTotals, type TypedTotals} from './score-basis.ts'
import type {Criterion, Standing} from './standing.ts'

export const profileFields = Object.fromEntries(
  profileParts.map((name) => [name, field.textarea(4000, {optional: name !== 'mission'})]),
) as Record<keyof Profile, field.Field<string | null>>

const numbersOf = (list: readonly unknown[]) => list.map((_, at) => String(at + 1))

/** Builds an owner field for each category, keyed by the category's number. */
export const ownerRows = (categories: readonly string[], options: readonly Option[]) =>
  field.rows({
    keys: numbersOf(categories),
    nameOf: (_, number) => `category-${number}`,
    fieldsOf(key) {
      const values = {number: Number(key), title: categories[Number(key) - 1] ?? ''}
      const widget = {kind: 'select', label: 'pmqa.categoryNamed', blank: 'pmqa.asItIs', options, values} as const
      return {ownerId: field.custom(widget, optionalChoice(options.map(({value}) => value)))}
    },
  })

/** Builds a score field for each item, in checklist order. */
export const scoreRows = (year?: Pick<Standing, 'marks' | 'computed'>) =>
  field.rows({
    keys: numbersOf(year?.marks.items ?? []),
    nameOf: (_, number) => `score-${number}`,
    fieldsOf(key) {
      const {code = '', title = ''} = year?.marks.items[Number(key) - 1] ?? {}
      const values = {code, title, score: formatScore(year?.computed?.items.get(code) ?? 0)}
      const widget = {
        kind: 'number',
        label: 'pmqa.itemNamed',
        ...(year?.computed && {help: 'pmqa.help.score'}),
        values,
        optional: true,
      } as const
      const max = year ? highestScore(year.marks.levels) : 0
      return {score: field.custom(widget, optionalDecimal({places: 2, min: 0, max}))}
    },
  })

/** The overall score and the categories' scores, as the system of ก.พ.ร. shows them. */
export function totalsFields(year?: Pick<Standing, 'marks'>) {
  const {categories = [], levels = []} = year?.marks ?? {}
  const schema = optionalDecimal({places: 2, min: 0, max: highestScore(levels)})
  const widget = {kind: 'number', optional: true} as const
  return {
    overall: field.custom({...widget, label: 'duty.field.overall', help: 'pmqa.help.overall'}, schema),
    categories: field.rows({
      keys: numbersOf(categories),
      nameOf: (_, number) => `category-${number}`,
      fieldsOf(key) {
        const values = {number: Number(key), title: categories[Number(key) - 1] ?? ''}
        return {score: field.custom({...widget, label: 'pmqa.categoryNamed', values}, schema)}
      },
    }),
  }
}
type TotalsInput = Input<ReturnType<typeof totalsFields>>

export const validateTotals = ({overall, categories}: Partial<TotalsInput>) =>
  overall === null && categories?.some(({score}) => score !== null) ? [problemAt('overall', 'form.required')] : []

/**
 * The accepted difference, in hundredths, between the overall score and the mean of the categories. Rounding to whole
 * points can cause this much.
 */
const roundingTolerance = 100

/** Returns a confirmation question if all category scores were entered and the overall score is not their mean. */
export function askAboutTotals({overall, categories}: TotalsInput): Message[] {
  const scores = categories.flatMap(({score}) => score ?? [])
  if (overall === null || scores.length === 0 || scores.length < categories.length) return []
  const mean = Math.round(sum(scores) / scores.length)
  if (Math.abs(overall - mean) <= roundingTolerance) return []
  return [{key: 'pmqa.otherMean', values: {overall: formatScore(overall), mean: formatScore(mean)}}]
}

export function toTypedTotals({overall, categories}: TotalsInput): TypedTotals | null {
  const scores = categories.flatMap(({key, score}) => (score === null ? [] : [[key, score]]))
  return overall === null ? null : {overall, categories: Object.fromEntries(scores)}
}

export function totalsValues(json: string | null | undefined) {
  const totals = parseTypedTotals(json)
  const categories = [...(totals?.categories ?? [])].map(([number, score]) => [
    `category-${number}`,
    formatScore(score),
  ])
  return {overall: totals && formatScore(totals.overall), ...Object.fromEntries(categories)}
}

export const assessorFields = {
  assessedOn: field.actDay(),
  ...totalsFields(),
  assessorNote: field.textarea(4000, {optional: true}),
  scores: scoreRows(),
}

const markOf = (point: string): string => hash('sha256', point).slice(0, 8)

/**
 * Derives a check point's field name from its text, so that a form submitted after a checklist change cannot affect a
 * different check point.
 */
export const pointField = (point: string): string => `point-${markOf(point)}`

/** Builds an evidence field for each check point, in level order. The action, not the field, validates the choice. */
export function claimRows(checks: Criterion['checks'], levels: Standing['levels']) {
  const points = checks.flatMap((level, at) => level.map(({point}) => ({point, level: levels[at]?.name ?? ''})))
  return field.rows({
    keys: points.map(({point}) => markOf(point)),
    nameOf: (_, mark) => `point-${mark}`,
    fieldsOf(mark) {
      const values = points.find(({point}) => markOf(point) === mark) ?? {}
      const widget = {kind: 'select', label: 'pmqa.check', values, blank: 'pmqa.point.unmet'} as const
      return {
        by: field.custom(
          widget,
          z.unknown().transform((by) => String(by ?? '')),
        ),
      }
    },
  })
}

/** Builds the text field for one part of an answer. It may stay empty until the item is marked as done. */
const answerPart = (name: string) =>
  field.parsedBy(
    field.textarea(8000, {label: `pmqa.part.${name}`, help: `pmqa.help.${name}`, rows: 7}),
    optionalText(8000),
  )

export const answerFields = {
  approach: answerPart('approach'),
  deployment: answerPart('deployment'),
  outcome: answerPart('outcome'),
  claims: claimRows([], []),
  ties: field.checkboxes(profileParts, 'duty.field', {optional: true}),
  done: field.checkbox({label: 'pmqa.done', optional: true}),
}
