// Publishes the names of officials graded ดีเด่น and ดีมาก, with the percentage of the calculation base by which
// salaries rise (AP-06).
import {z} from 'zod'
import {problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import {weightPlaces, wholeWeight} from '../../decimal.ts'
import {optionalDecimal} from '../../decimal-field.ts'
import {roundPath} from '../../round/round.ts'
import type {Band} from '../../round/scheme.ts'
import type {AppraisalHonoursTable} from '../tables.ts'

export const publishedGrades = ['ดีเด่น', 'ดีมาก'] as const

export const publicationPath = (roundId: string): string => `${roundPath(roundId)}/honours`
export const honoursPaper = (roundId: string): string => `${publicationPath(roundId)}/print`

export const percentField = (at: number): string => `percent${at}`

const percent = () => optionalDecimal({places: weightPlaces, min: 0, max: wholeWeight})

/** `percents`: the rise for each grade; grades without one are left out. */
export const honoursForm = (bands: readonly Band[]) =>
  withCrossChecks(
    z.object({
      publishedOn: thaiDate(),
      number: requiredText(120),
      version: z.coerce.number().int().catch(0),
      ...Object.fromEntries(bands.map((_band, at) => [percentField(at), percent()])),
    }),
    (input) =>
      publishedGrades.flatMap((grade) => {
        const field = percentField(bands.findIndex((band) => band.grade === grade))
        return (input as Record<string, unknown>)[field] === null ? [problemAt(field, 'form.required')] : []
      }),
  ).transform((typed) => {
    const {publishedOn, number, version, ...percents} = typed as Record<string, unknown>
    return {
      publishedOn: publishedOn as string,
      number: number as string,
      version: Number(version),
      percents: bands.flatMap(({grade}, at) => {
        const of = percents[percentField(at)]
        return typeof of === 'number' ? [{grade, percent: of}] : []
      }),
    }
  })
export type HonoursInput = z.output<ReturnType<typeof honoursForm>>

export const percentsOf = ({percents}: Pick<AppraisalHonoursTable, 'percents'>): {grade: string; percent: number}[] =>
  JSON.parse(percents)
