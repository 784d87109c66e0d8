// The fields of the self-assessment's forms.

import {hash} from 'node:crypto'
import {z} from 'zod'
import {type Message, sumCounts} from '#lib'
import {optionalScaledDecimalSchema} from '#modules/performance'
import {field, type Input, type Option} from '#web'
import {buildFieldError, optionalChoice, optionalText} from '#web/fields'
import type {PmqaCriterion, PmqaYear} from './evaluation.ts'
import {type PmqaProfile, pmqaProfileParts} from './pmqa.ts'
import {formatPmqaScore, maxPmqaScore} from './score.ts'
import {type ManualPmqaTotals, parseManualPmqaTotals} from './score-basis.ts'

export const pmqaProfileFields = Object.fromEntries(
  pmqaProfileParts.map((name) => [name, field.textarea(4000, {optional: name !== 'mission'})]),
) as Record<keyof PmqaProfile, field.Field<string | null>>

const oneBasedKeys = (list: readonly unknown[]) => list.map((_, at) => String(at + 1))

/** Builds an owner field for each category, keyed by the category's number. */
export const buildCategoryOwnerFields = (categories: readonly string[], options: readonly Option[]) =>
  field.rows({
    keys: oneBasedKeys(categories),
    nameOf: (_, number) => `category-${number}`,
    fieldsOf(key) {
      const values = {number: Number(key), title: categories[Number(key) - 1] ?? ''}
      const widget = {kind: 'select', label: 'pmqa.categoryNamed', blank: 'pmqa.asItIs', options, values} as const
      return {ownerId: field.custom(widget, optionalChoice(options.map(({value}) => value)))}
    },
  })

/** Builds a score field for each item, in checklist order. */
export const buildPmqaItemScoreFields = (year?: Pick<PmqaYear, 'marks' | 'computed'>) =>
  field.rows({
    keys: oneBasedKeys(year?.marks.items ?? []),
    nameOf: (_, number) => `score-${number}`,
    fieldsOf(key) {
      const {code = '', title = ''} = year?.marks.items[Number(key) - 1] ?? {}
      const values = {code, title, score: formatPmqaScore(year?.computed?.items.get(code) ?? 0)}
      const widget = {
        kind: 'number',
        label: 'pmqa.itemNamed',
        ...(year?.computed && {help: 'pmqa.help.score'}),
        values,
        optional: true,
      } as const
      const max = year ? maxPmqaScore(year.marks.levels) : 0
      return {score: field.custom(widget, optionalScaledDecimalSchema({places: 2, min: 0, max}))}
    },
  })

/**
 * Builds the fields for the overall and category scores that a user copies from the online PMQA system of ก.พ.ร.
 * (OPDC).
 */
export function pmqaTotalsFields(year?: Pick<PmqaYear, 'marks'>) {
  const {categories = [], levels = []} = year?.marks ?? {}
  const schema = optionalScaledDecimalSchema({places: 2, min: 0, max: maxPmqaScore(levels)})
  const widget = {kind: 'number', optional: true} as const
  return {
    overall: field.custom({...widget, label: 'duty.field.overall', help: 'pmqa.help.overall'}, schema),
    categories: field.rows({
      keys: oneBasedKeys(categories),
      nameOf: (_, number) => `category-${number}`,
      fieldsOf(key) {
        const values = {number: Number(key), title: categories[Number(key) - 1] ?? ''}
        return {score: field.custom({...widget, label: 'pmqa.categoryNamed', values}, schema)}
      },
    }),
  }
}
type TotalsInput = Input<ReturnType<typeof pmqaTotalsFields>>

export const validatePmqaTotals = ({overall, categories}: Partial<TotalsInput>) =>
  overall === null && categories?.some(({score}) => score !== null) ? [buildFieldError('overall', 'form.required')] : []

/**
 * The accepted difference, in hundredths, between the overall score and the mean of the categories. Rounding to whole
 * points can cause this much.
 */
const roundingTolerance = 100

/** Returns a confirmation question if all category scores were entered and the overall score is not their mean. */
export function buildPmqaTotalsConfirmations({overall, categories}: TotalsInput): Message[] {
  const scores = categories.flatMap(({score}) => score ?? [])
  if (overall === null || scores.length === 0 || scores.length < categories.length) return []
  const mean = Math.round(sumCounts(scores) / scores.length)
  if (Math.abs(overall - mean) <= roundingTolerance) return []
  return [{key: 'pmqa.otherMean', values: {overall: formatPmqaScore(overall), mean: formatPmqaScore(mean)}}]
}

export function toManualPmqaTotals({overall, categories}: TotalsInput): ManualPmqaTotals | null {
  const scores = categories.flatMap(({key, score}) => (score === null ? [] : [[key, score]]))
  return overall === null ? null : {overall, categories: Object.fromEntries(scores)}
}

export function pmqaTotalsFormValues(json: string | null | undefined) {
  const totals = parseManualPmqaTotals(json)
  const categories = [...(totals?.categories ?? [])].map(([number, score]) => [
    `category-${number}`,
    formatPmqaScore(score),
  ])
  return {overall: totals && formatPmqaScore(totals.overall), ...Object.fromEntries(categories)}
}

export const pmqaAssessorFields = {
  assessedOn: field.actDay(),
  ...pmqaTotalsFields(),
  assessorNote: field.textarea(4000, {optional: true}),
  scores: buildPmqaItemScoreFields(),
}

const hashCheckPoint = (point: string): string => hash('sha256', point).slice(0, 8)

/**
 * Builds the form field name for a check point (one requirement of a PMQA criterion) from a hash of its text. If the
 * checklist changes while the form is open, the submitted value then cannot land on a different check point.
 */
export const checkPointFieldName = (point: string): string => `point-${hashCheckPoint(point)}`

/** Builds an evidence field for each check point, in level order. The action, not the field, validates the choice. */
export function buildCheckPointEvidenceFields(checks: PmqaCriterion['checks'], levels: PmqaYear['levels']) {
  const points = checks.flatMap((level, at) => level.map(({point}) => ({point, level: levels[at]?.name ?? ''})))
  return field.rows({
    keys: points.map(({point}) => hashCheckPoint(point)),
    nameOf: (_, mark) => `point-${mark}`,
    fieldsOf(mark) {
      const values = points.find(({point}) => hashCheckPoint(point) === mark) ?? {}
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
  field.withSchema(
    field.textarea(8000, {label: `pmqa.part.${name}`, help: `pmqa.help.${name}`, rows: 7}),
    optionalText(8000),
  )

export const pmqaAnswerFields = {
  approach: answerPart('approach'),
  deployment: answerPart('deployment'),
  outcome: answerPart('outcome'),
  claims: buildCheckPointEvidenceFields([], []),
  ties: field.checkboxes(pmqaProfileParts, 'duty.field', {optional: true}),
  done: field.checkbox({label: 'pmqa.done', optional: true}),
}
