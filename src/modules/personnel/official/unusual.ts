// Values that can be true but are more often mistyped. Workbooks warn of them and forms ask back, all by this code.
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
 * What is unusual in an official's values from a day on. Values that stay as they were are not looked at again.
 * A program cannot look at the paper again, so only grossly wrong pay stops it.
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

/** This is no number of the law. It catches a digit too many or too few, also in pay that has no ceiling. */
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

/** The box with which a form says that its unusual values are meant. */
export const confirmation = 'unusualConfirmed'

export const isConfirmed = (body: Record<string, unknown>): boolean => flag().catch(false).parse(body[confirmation])

/** Only the page sends `submission`. */
export const isByPerson = (body: Record<string, unknown>): boolean => body.submission !== undefined

/** The problems with which a form asks back; none if nothing is unusual. */
export const askBack = (unusual: readonly Problem[]): Problem[] =>
  unusual.length === 0 ? [] : [...unusual, {field: confirmation, message: {key: 'official.form.confirmUnusual'}}]

export const confirmationFields = {
  [confirmation]: field.custom({kind: 'checkbox', label: 'official.form.unusualConfirmed'}, flag().catch(false)),
}

/** The box appears only after the question, so that nobody ticks it out of habit. */
export function confirmingIfAsked(form: FormModel, {values, problems}: FormState): FormModel {
  if (isConfirmed(values ?? {}) || problems.some(({field}) => field === confirmation)) return form
  const {[confirmation]: box, ...fields} = form.fields
  return {...form, list: form.list.filter((each) => each !== box), fields}
}
