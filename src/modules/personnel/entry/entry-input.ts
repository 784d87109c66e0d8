// Validates the input for a personnel file entry, and normalises it for storage.
import type {Problem} from '#lib'
import {addYears, type Day, readPersonName, readTitle} from '#thai'
import {buildFieldError} from '#web/fields'
import type {EntryFormInput} from './entry.fields.ts'
import {entryDateOrder} from './entry.invariants.ts'
import type {EntryDetails} from './entry.ts'
import type {EntryKind} from './entry-kind.ts'

/** The values of an entry as the form gives them. */
export type EntryInput = {validFrom: Day | null; validTo: Day | null; details: EntryDetails}

/** The dates that limit a personnel file entry's own dates: the official's birth date and today. */
type DateBounds = {birthDate: Day; today: Day}

/** The maximum number of years by which an end date may lie in the future. It allows for a four-year contract. */
export const maxEntryYearsAhead = 6

const byName = (details: EntryFormInput['details'] = []) =>
  Object.fromEntries(details.map(({key, value}) => [key, value]))

export const toEntryInput = (kind: EntryKind, {validFrom, validTo, details}: EntryFormInput): EntryInput => ({
  validFrom,
  validTo,
  details: normaliseNames(kind, byName(details) as EntryDetails),
})

export function validateFileEntry(
  kind: EntryKind,
  {validFrom, validTo, details}: Partial<EntryFormInput>,
  {birthDate, today}: DateBounds,
): Problem[] {
  const entry = {entryId: '', kind: kind.name, validFrom: validFrom ?? null, validTo: validTo ?? null}
  const problems = entryDateOrder.listProblems(today, {birthDate, entries: [entry]})
  const input = byName(details)
  if (validFrom && validFrom > (kind.ahead ? addYears(today, 1) : today))
    problems.push(
      buildFieldError('validFrom', kind.ahead ? 'official.file.sinceAhead' : 'official.form.notYet', {day: validFrom}),
    )
  if (validTo && validTo > addYears(today, maxEntryYearsAhead))
    problems.push(buildFieldError('validTo', 'entry.problem.farAhead', {day: validTo}))
  if (kind.name === 'name') problems.push(...validateNameChange(input))
  if (typeof input.appraisalScore === 'string' && !isScore(input.appraisalScore))
    problems.push(buildFieldError('appraisalScore', 'entry.problem.notScore'))
  if (kind.name === 'belonging' && kind.fields.every(({name}) => input[name] === null))
    problems.push(buildFieldError('', 'entry.problem.nothingSaid'))
  return problems
}

/** A score out of a hundred with at most two decimals. */
const isScore = (text: string): boolean => /^(100(\.0{1,2})?|\d{1,2}(\.\d{1,2})?)$/.test(text)

function validateNameChange(input: Record<string, unknown>): Problem[] {
  const problems: Problem[] = []
  for (const field of ['formerTitle', 'newTitle'])
    if (typeof input[field] === 'string') {
      const parsed = readTitle(input[field])
      if (!parsed.ok) problems.push({field, message: parsed.problem})
    }
  for (const field of ['formerFirstName', 'formerSurname', 'newFirstName', 'newSurname'])
    if (typeof input[field] === 'string') {
      const parsed = readPersonName(input[field])
      if (!parsed.ok) problems.push({field, message: parsed.problem})
    }
  const parts = ['Title', 'FirstName', 'Surname']
  const isSame = parts.every(
    (part) => input[`new${part}`] !== undefined && input[`new${part}`] === input[`former${part}`],
  )
  if (isSame) problems.push(buildFieldError('newFirstName', 'entry.problem.sameName'))
  return problems
}

/** Puts titles and names into the form in which they are stored. */
function normaliseNames(kind: EntryKind, details: EntryDetails): EntryDetails {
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
