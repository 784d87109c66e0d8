// Detects values that are possible but probably mistyped. Workbook imports show them as warnings, and forms ask for
// confirmation.
import type {Message, Problem} from '#lib'
import type {Day} from '#thai'
import {type FormModel, type FormState, field} from '#web'
import {checkboxFlag} from '#web/fields'
import {type PositionLevel, type PositionType, salaryCeiling} from '../position/position-level.ts'
import {splitLevelFromPositionTitle, splitTitleAndLevel} from '../workbook/position-vocabulary.ts'
import {buildWorkbookImportMessage} from '../workbook/read-cell.ts'
import {checkSalaryPlausibility} from './implausible-salary.ts'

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
 * Lists the probably mistyped values among an official's changed fields.
 * @param knowsBefore false for a workbook row that is not matched to an official yet. Its salary is then compared only
 * with the ceiling, because it may not be a first salary.
 */
export function findUnusualOfficialValues(
  before: Values | null,
  after: Values,
  day: Day,
  knowsBefore = true,
): Unusual[] {
  const changes = (...fields: (keyof Values)[]) => fields.some((field) => before?.[field] !== after[field])
  const gross =
    changes('salary', 'positionType', 'positionLevel') && (aboveCeiling(after, day) ?? checkSalaryJump(before, after))
  const pay = gross || (knowsBefore && changes('salary') && checkSalaryPlausibility(after.salary, before?.salary))
  const title = changes('positionTitle', 'positionLevel') && checkLevelInTitle(after)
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
  return ceiling !== null && salary > ceiling
    ? buildWorkbookImportMessage('salary.aboveCeiling', {salary, ceiling, type, level})
    : null
}

/**
 * A salary that changes by this factor is suspect. This is not a legal limit: it catches a missing or extra digit, even
 * in pay that has no ceiling.
 */
const suspectFactor = 2

function checkSalaryJump(before: Values | null, {salary}: Values): Message | null {
  if (!before?.salary || !salary) return null
  const isFar = salary >= before.salary * suspectFactor || salary * suspectFactor <= before.salary
  return isFar ? buildWorkbookImportMessage('salary.farFromBefore', {salary, before: before.salary}) : null
}

function checkLevelInTitle({positionTitle: title, positionLevel: level}: Values): Message | null {
  if (!title || !level) return null
  const inTitle = splitTitleAndLevel(title)
  return inTitle && !splitLevelFromPositionTitle(title, level)
    ? buildWorkbookImportMessage('positionTitle.otherLevel', {level: inTitle.level})
    : null
}

function formerName(before: Values | null, {firstName, surname}: Values): Message | null {
  const name = `${firstName} ${surname}`
  return before?.formerNames?.split(' · ').includes(name) ? buildWorkbookImportMessage('surname.former', {name}) : null
}

/** The name of the checkbox with which a user confirms unusual values. */
export const unusualConfirmationField = 'unusualConfirmed'

const confirmationSchema = checkboxFlag().catch(false)

export const areUnusualValuesConfirmed = (body: Record<string, unknown>): boolean =>
  confirmationSchema.parse(body[unusualConfirmationField])

/**
 * Returns the warnings about unusual values plus a request to confirm them, or an empty list if there are no warnings.
 */
export const appendUnusualValuesConfirmation = (unusual: readonly Problem[]): Problem[] =>
  unusual.length === 0
    ? []
    : [
        ...unusual.map((problem) => ({...problem, confirmedBy: unusualConfirmationField})),
        {field: unusualConfirmationField, message: {key: 'official.form.confirmUnusual'}},
      ]

export const unusualValueConfirmationFields = {
  [unusualConfirmationField]: field.custom(
    {kind: 'checkbox', label: 'official.form.unusualConfirmed'},
    confirmationSchema,
  ),
}

/** Hides the confirmation checkbox until the form has asked for confirmation, so that no one ticks it out of habit. */
export function hideUnusedConfirmationCheckbox(form: FormModel, {values, problems}: FormState): FormModel {
  if (areUnusualValuesConfirmed(values ?? {}) || problems.some(({field}) => field === unusualConfirmationField))
    return form
  const {[unusualConfirmationField]: box, ...fields} = form.fields
  return {...form, list: form.list.filter((each) => each !== box), fields}
}
