// The parameters that people choose for a test or a sample: their fields, and how they are read.
import {z} from 'zod'
import {formatBaht, formatDay, readBaht} from '#thai'
import type {FieldKind} from '#web'
import {baht, choice, optionalText, problemAt, thaiDate, wholeNumber, withCrossChecks} from '#web/fields'
import {madeSeed, mostInSample} from '../paper/sample.ts'
import {type AnalysisQuery, type SampleKind, sampleKinds, type Terms} from './analysis.ts'

const whole = (min: number, max: number) => ({kind: 'number', read: wholeNumber(min, max)}) as const
const money = {kind: 'money', read: baht()} as const
const day = {kind: 'date', read: thaiDate()} as const

const termFields = {
  from: day,
  to: day,
  asOf: day,
  limit: money,
  least: money,
  unit: money,
  days: whole(0, 3650),
  percent: whole(1, 50),
  times: whole(2, 1000),
  longest: whole(1, 1_000_000),
} satisfies Partial<Record<keyof Terms, {kind: FieldKind; read: z.ZodType}>>

type Typed = keyof typeof termFields

/** Those of these parameters that a person types, each with its value as he would type it. */
export const typedTerms = (terms: Partial<Terms>) =>
  (Object.keys(termFields) as Typed[]).flatMap((name) => {
    const {kind} = termFields[name]
    const value = terms[name]
    if (value === undefined) return []
    if (typeof value === 'string') return {name, kind, typed: formatDay(value, 'th', 'numeric')}
    return {name, kind, typed: kind === 'money' ? formatBaht(value) : String(value)}
  })

/** The form of a test that has these parameters. */
export const termsInput = (defaults: Partial<Terms>) =>
  withCrossChecks(
    z.object(Object.fromEntries(typedTerms(defaults).map(({name}) => [name, termFields[name].read]))) as z.ZodType<
      Partial<Terms>
    >,
    ({from, to, least, limit}) => [
      ...(from && to && to < from ? [problemAt('to', 'setting.problem.endsBeforeBegin')] : []),
      ...(least && limit && least > limit ? [problemAt('least', 'analysis.problem.leastAboveLimit')] : []),
    ],
  )

const mostBounds = 9

/** Amounts, one on each line, in ascending order; null if they cannot be read. */
function boundsIn(text: string | null): number[] | null {
  const read = (text ?? '').split('\n').map((line) => readBaht(line))
  const bounds = [...new Set(read.flatMap((each) => (each.ok ? (each.satang ?? []) : [])))].sort((a, b) => a - b)
  return read.every(({ok}) => ok) && bounds.length > 0 && bounds.length <= mostBounds ? bounds : null
}

/** Makes a seed if none was given. */
export const sampleInput = (count: number) =>
  withCrossChecks(
    z.object({
      kind: choice(sampleKinds),
      size: wholeNumber(1, mostInSample),
      bounds: optionalText(400),
      seed: optionalText(60),
    }),
    ({kind, size = 0, bounds = null}) => [
      ...(size > count ? [problemAt('size', 'paper.problem.sampleTooLarge', {count})] : []),
      ...(kind === 'strata' && !boundsIn(bounds)
        ? [problemAt('bounds', 'analysis.problem.bounds', {most: mostBounds})]
        : []),
    ],
  ).transform(
    ({kind, size, bounds, seed}): AnalysisQuery<SampleKind> => ({
      kind,
      parameters: {size, seed: seed ?? madeSeed(), ...(kind === 'strata' && {bounds: boundsIn(bounds) ?? []})},
    }),
  )
