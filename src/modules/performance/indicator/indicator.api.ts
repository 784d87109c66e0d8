// The parts of API answers that describe an indicator and its results. Stored decimals become plain numbers here.
import {z} from 'zod'
import {output} from '#services/api'
import {rollUpMethods} from '../cascade/roll-up.ts'
import {indicatorValueScale, toPoints} from '../decimal.ts'
import type {IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {indicatorDirections} from './indicator.ts'
import {getTargetsForPeriod, parseIndicatorFraction, parseYearlyTargets} from './measurement.ts'

const {text} = output

export const toFigure = (value: number | null): number | null => (value === null ? null : value / indicatorValueScale)

export const period = z.int().describe('The reporting period, in months from the start of the fiscal year.')

const figure = z.number().nullable()

export const indicatorFields = {
  id: output.id,
  parentId: output.id.nullable().describe('The higher agreement’s indicator that it comes from; else null.'),
  number: z.int().describe('Its number in the agreement.'),
  name: text.describe('What it measures.'),
  measure: text.describe('Its unit of measure.'),
  weight: z.number().describe('Its weight, in percent.'),
  direction: z.enum(indicatorDirections).describe('Whether more or less is better, or it is answered with yes or no.'),
  targets: z
    .array(z.number())
    .describe('The target of each level, from the lowest: for the year, or a report’s period.'),
  fraction: z
    .object({
      numerator: text.describe('What the numerator counts.'),
      denominator: text.describe('What the denominator counts.'),
      multiplier: z.number().describe('The factor of the quotient, such as 100.'),
    })
    .nullable()
    .describe('The formula of its value; null without one.'),
  rollUp: z.enum(rollUpMethods).nullable().describe('The agreed way to combine lower agreements’ results; else null.'),
}

/** @param months the period whose targets are wanted; by default those of the year */
export function presentIndicator(row: IndicatorTable, months?: number): z.output<z.ZodObject<typeof indicatorFields>> {
  const {id, parentId, number, name, measure, direction, rollUp} = row
  const targets = months ? getTargetsForPeriod(row, months) : parseYearlyTargets(row)
  const parts = parseIndicatorFraction(row)
  return {
    ...{id, parentId, number, name, measure, weight: row.weight / 100, direction},
    targets: targets.map((target) => target / indicatorValueScale),
    fraction: parts && {numerator: parts.numerator, denominator: parts.denominator, multiplier: parts.multiplier},
    rollUp,
  }
}

export const indicatorResult = z
  .object({
    period,
    value: figure.describe('The reported value, with 1 for yes and 0 for no; null without data, or if it is not due.'),
    numerator: figure.describe('The numerator of the value; null if it has none.'),
    denominator: figure.describe('The denominator of the value; null if it has none.'),
    rollUp: z.enum(rollUpMethods).nullable().describe('How lower agreements’ results were combined; null if typed.'),
    notDue: z.boolean().describe('It is reported as not due yet.'),
    note: text.nullable().describe('The explanation; null without one.'),
    score: figure.describe('The points for the reported value; null if it is not due.'),
    assessedValue: figure.describe('The value that HR has assessed, which counts instead; else null.'),
    assessedScore: figure.describe('The points for that value; else null.'),
  })
  .meta({id: 'IndicatorResult'})

/** @param current the result as it is stored now, if `row` is the copy in a submitted report */
export const presentIndicatorResult = (row: IndicatorResultTable, current = row): z.output<typeof indicatorResult> => ({
  period: row.period,
  value: toFigure(row.value),
  numerator: toFigure(row.numerator),
  denominator: toFigure(row.denominator),
  rollUp: row.rollUp,
  notDue: row.score === null,
  note: row.note,
  score: toPoints(row.score),
  assessedValue: toFigure(current.assessedValue ?? null),
  assessedScore: toPoints(current.assessedScore ?? null),
})
