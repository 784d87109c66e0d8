// Reads the form of an entry by the definition of its kind, and checks its fields and days.
import {z} from 'zod'
import type {Problem} from '#lib'
import {addYears, type Day, readPersonName, readTitle} from '#thai'
import {
  baht,
  choice,
  optionalBaht,
  optionalChoice,
  optionalText,
  optionalThaiDate,
  optionalWholeNumber,
  problemAt,
  readForm,
  requiredText,
  thaiDate,
  wholeNumber,
  withCrossChecks,
} from '#web/fields'
import type {Details} from './entry.ts'
import type {EntryField, EntryKind} from './entry-kind.ts'

export type Body = Record<string, string | string[]>

/** The values of an entry as the form gives them. */
export type EntryInput = {validFrom: Day | null; validTo: Day | null; details: Details}

/** The days that an entry is checked against. */
export type Days = {birthDate: Day; today: Day}

const mostHours = 5000
/** How many years ahead a day may be: a contract may end in four years. */
export const yearsAhead = 6

function schemaOf({kind, optional, values = [], max = 255}: EntryField): z.ZodType<string | number | null> {
  if (kind === 'select') return optional ? optionalChoice(values) : choice(values)
  if (kind === 'number') return optional ? optionalWholeNumber(1, mostHours) : wholeNumber(1, mostHours)
  if (kind === 'money') return optional ? optionalBaht() : baht()
  return optional ? optionalText(max) : requiredText(max)
}

const dayOf = (rule: 'required' | 'optional' | 'none') =>
  rule === 'required'
    ? thaiDate()
    : rule === 'optional'
      ? optionalThaiDate()
      : z
          .unknown()
          .optional()
          .transform(() => null)

/** @throws Refusal invalid with all problems of the form */
export function readEntry(kind: EntryKind, body: Body, days: Days, more: Problem[] = []): EntryInput {
  const fields = Object.fromEntries(kind.fields.map((field) => [field.name, schemaOf(field)]))
  const schema = z.object({...fields, validFrom: dayOf(kind.from), validTo: dayOf(kind.to)})
  const input: Record<string, string | number | null> = readForm(
    withCrossChecks(schema, (values) => problemsBetween(kind, values, days)),
    body,
    more,
  )
  const {validFrom, validTo, ...details} = input
  return {validFrom: validFrom as Day | null, validTo: validTo as Day | null, details: tidy(kind, details)}
}

function problemsBetween(kind: EntryKind, input: Record<string, unknown>, {birthDate, today}: Days): Problem[] {
  const problems: Problem[] = []
  const {validFrom, validTo} = input as {validFrom?: Day | null; validTo?: Day | null}
  if (validFrom) {
    if (kind.name !== 'family' && validFrom < birthDate)
      problems.push(problemAt('validFrom', 'official.form.beforeBirth', {day: birthDate}))
    if (validFrom > (kind.ahead ? addYears(today, 1) : today))
      problems.push(
        problemAt('validFrom', kind.ahead ? 'official.file.sinceAhead' : 'official.form.notYet', {day: validFrom}),
      )
  }
  if (validTo && validFrom && validTo < validFrom) problems.push(problemAt('validTo', 'entry.problem.backward'))
  if (validTo && validTo > addYears(today, yearsAhead))
    problems.push(problemAt('validTo', 'entry.problem.farAhead', {day: validTo}))
  if (kind.name === 'name') problems.push(...nameProblems(input))
  if (typeof input.appraisalScore === 'string' && !isScore(input.appraisalScore))
    problems.push(problemAt('appraisalScore', 'entry.problem.notScore'))
  if (kind.name === 'belonging' && kind.fields.every(({name}) => name in input && input[name] === null))
    problems.push(problemAt('', 'entry.problem.nothingSaid'))
  return problems
}

/** A score out of a hundred with at most two decimals. */
const isScore = (text: string): boolean => /^(100(\.0{1,2})?|\d{1,2}(\.\d{1,2})?)$/.test(text)

function nameProblems(input: Record<string, unknown>): Problem[] {
  const problems: Problem[] = []
  for (const field of ['formerTitle', 'newTitle'])
    if (typeof input[field] === 'string') {
      const read = readTitle(input[field])
      if (!read.ok) problems.push({field, message: read.problem})
    }
  for (const field of ['formerFirstName', 'formerSurname', 'newFirstName', 'newSurname'])
    if (typeof input[field] === 'string') {
      const read = readPersonName(input[field])
      if (!read.ok) problems.push({field, message: read.problem})
    }
  const parts = ['Title', 'FirstName', 'Surname']
  const isSame = parts.every(
    (part) => input[`new${part}`] !== undefined && input[`new${part}`] === input[`former${part}`],
  )
  if (isSame) problems.push(problemAt('newFirstName', 'entry.problem.sameName'))
  return problems
}

/** Puts titles and names into the form in which they are stored. */
function tidy(kind: EntryKind, details: Details): Details {
  if (kind.name !== 'name') return details
  return Object.fromEntries(
    Object.entries(details).map(([field, value]) => {
      if (typeof value !== 'string') return [field, value]
      const title = field.endsWith('Title') ? readTitle(value) : null
      if (title?.ok) return [field, title.title]
      const name = /Name$|Surname$/.test(field) ? readPersonName(value) : null
      return [field, name?.ok ? name.name : value]
    }),
  )
}
