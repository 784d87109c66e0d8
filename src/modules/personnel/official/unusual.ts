// Detects values that are possible but probably mistyped. Workbook imports show them as warnings, and forms ask for
// confirmation.
import type {Message, Problem} from '#lib'
import type {Day} from '#thai'
import {type FormModel, type FormState, field} from '#web'
import {flag} from '#web/fields'
import {type PositionLevel, type PositionType, salaryCeiling} from '../position/position-level.ts'
import {levelOffTitle, titleAndLevel} from '../workbook/position-words.ts'
import {message} from '../workbook/read-cell.ts'
import {implausibleSalary} from './implausible-salary.ts'

type Values = {
  positionTitle: string | null
  positionType: PositionType | null
  positionLevel: PositionLevel | null
  salary: number | null
  firstName?: string
  surname?: string
  formerNames?: string | null
}

type Unusual = {field: 'salary' | 'positionTitle' | 'surname'; message: Message}

/**
 * Lists the probably mistyped values among an official's changed fields. For an API client (`byPerson` is false), which
 * cannot recheck the source document, a salary is flagged only if grossly wrong.
 */
export function unusualValues(before: Values | null, after: Values, day: Day, byPerson = true): Unusual[] {
  const changes = (...fields: (keyof Values)[]) => fields.some((field) => before?.[field] !== after[field])
  const gross =
    changes('salary', 'positionType', 'positionLevel') && (aboveCeiling(after, day) ?? farFrom(before, after))
  const pay = gross || (byPerson && changes('salary') && implausibleSalary(after.salary, before?.salary))
  const title = changes('positionTitle', 'positionLevel') && otherLevel(after)
  const name = changes('firstName', 'surname') && formerName(before, after)
  const found: Unusual[] = []
  if (pay) found.push({field: 'salary', message: pay})
  if (title) found.push({field: 'positionTitle', message: title})
  if (name) found.push({field: 'surname', message: name})
  return found
}

function aboveCeiling({positionType: type, positionLevel: level, salary}: Values, day: Day): Message | null {
  if (!type || !level || !salary) return null
  const ceiling = salaryCeiling(type, level, day)
  return ceiling !== null && salary > ceiling ? message('salary.aboveCeiling', {salary, ceiling, type, level}) : null
}

/**
 * A salary that changes by this factor is suspect. This is not a legal limit: it catches a missing or extra digit, even
 * in pay that has no ceiling.
 */
const suspectFactor = 2

function farFrom(before: Values | null, {salary}: Values): Message | null {
  if (!before?.salary || !salary) return null
  const isFar = salary >= before.salary * suspectFactor || salary * suspectFactor <= before.salary
  return isFar ? message('salary.farFromBefore', {salary, before: before.salary}) : null
}

function otherLevel({positionTitle: title, positionLevel: level}: Values): Message | null {
  if (!title || !level) return null
  const inTitle = titleAndLevel(title)
  return inTitle && !levelOffTitle(title, level) ? message('positionTitle.otherLevel', {level: inTitle.level}) : null
}

function formerName(before: Values | null, {firstName, surname}: Values): Message | null {
  const name = `${firstName} ${surname}`
  return before?.formerNames?.split(' · ').includes(name) ? message('surname.former', {name}) : null
}

/** The name of the checkbox with which a user confirms unusual values. */
export const confirmation = 'unusualConfirmed'

export const isConfirmed = (body: Record<string, unknown>): boolean => flag().catch(false).parse(body[confirmation])

/** Whether a request comes from a browser form rather than an API client. Only browser forms send `submission`. */
export const isByPerson = (body: Record<string, unknown>): boolean => body.submission !== undefined

/**
 * Returns the warnings about unusual values plus a request to confirm them, or an empty list if there are no warnings.
 */
export const askBack = (unusual: readonly Problem[]): Problem[] =>
  unusual.length === 0 ? [] : [...unusual, {field: confirmation, message: {key: 'official.form.confirmUnusual'}}]

export const confirmationFields = {
  [confirmation]: field.custom({kind: 'checkbox', label: 'official.form.unusualConfirmed'}, flag().catch(false)),
}

/** Hides the confirmation checkbox until the form has asked for confirmation, so that no one ticks it out of habit. */
export function confirmingIfAsked(form: FormModel, {values, problems}: FormState): FormModel {
  if (isConfirmed(values ?? {}) || problems.some(({field}) => field === confirmation)) return form
  const {[confirmation]: box, ...fields} = form.fields
  return {...form, list: form.list.filter((each) => each !== box), fields}
}
