// The result of an indicator for a period: a number, yes or no, or the reason why there is no data.
import {z} from 'zod'
import {answer, optionalText} from '#web/fields'
import {oneUnit, valuePlaces} from '../decimal.ts'
import {optionalDecimal} from '../decimal-field.ts'
import type {Direction} from '../tables.ts'

export const resultSubject = 'IndicatorResult'
export const indicatorSubject = 'Indicator'
export const indicatorsPath = '/indicators'
export const indicatorPath = (id: string): string => `${indicatorsPath}/${id}`
export const resultPath = (id: string, period: string | number): string => `${indicatorPath(id)}/results/${period}`

const version = z.coerce.number().int().catch(0)
const rest = {note: optionalText(8000), version}

const measured = z.object({value: optionalDecimal({places: valuePlaces}), ...rest})
const answered = z.object({
  value: answer().transform((yes) => (yes === null ? null : yes ? oneUnit : 0)),
  ...rest,
})

export const resultForm = (direction: Direction): typeof measured | typeof answered =>
  direction === 'yes-no' ? answered : measured

export type ResultInput = {value: number | null; note: string | null; version: number}
