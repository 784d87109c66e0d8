// Reads the form of an official with the same rules as a row of the workbook. All problems are returned at once, each
// at its field.
import {z} from 'zod'
import type {Message, Problem} from '#lib'
import {cleanCell} from '#lib/tables'
import type {Day} from '#thai'
import {optionalChoice, optionalThaiDate, optionalWholeNumber, zodErrorToFieldErrors} from '#web/fields'
import {readCivilServantPosition} from '../../workbook/civil-position.ts'
import type {PersonnelColumnField} from '../../workbook/columns.ts'
import type {CellParseResult} from '../../workbook/read-cell.ts'
import {readNationalIdCell} from '../../workbook/read-person.ts'
import {readBirthAndEntryDates, readNameCells, readRemainingOfficialCells} from '../../workbook/read-row.ts'
import type {ParsedOfficial} from '../../workbook/reading.ts'
import type {OfficialFieldReader} from '../../workbook/row-cells.ts'
import {type OfficialDates, officialDateOrder} from '../official.invariants.ts'
import {civilServant} from '../official.ts'
import type {OfficialRow} from '../official-row.ts'
import {type Sex, sexes} from '../sex.ts'

/**
 * The fields of an official that can be entered in the web form, but have no column in the personnel import workbook.
 */
type Circumstances = Pick<
  OfficialRow,
  | 'retiresOn'
  | 'onProbationSince'
  | 'probationEvaluations'
  | 'probationExtended'
  | 'probationExtendedAgain'
  | 'absentSince'
  | 'absenceExcused'
  | 'disciplinaryCaseOpenedOn'
  | 'noDisciplinaryCase'
>

/**
 * The parsed form of an official. A null `nationalId` keeps the stored ID, and a null `retiresOn` is calculated from
 * the birth date.
 */
export type ParsedOfficialForm = Omit<ParsedOfficial, 'nationalId'> &
  Circumstances & {nationalId: string | null; sex?: Sex | null}

export type OfficialFormBody = Record<string, string | string[]>

/** The result of parsing the form. `values` is complete only if `problems` is empty. */
type FormReading = {values: ParsedOfficialForm; problems: Problem[]}

const sexSchema = z.object({sex: optionalChoice(sexes)})
const yesNoSchema = optionalChoice(['yes', 'no'])

const circumstances = z.object({
  retiresOn: optionalThaiDate(),
  onProbationSince: optionalThaiDate(),
  probationEvaluations: optionalWholeNumber(0, 20),
  probationExtended: yesNoSchema,
  probationExtendedAgain: yesNoSchema,
  absentSince: optionalThaiDate(),
  absenceExcused: yesNoSchema,
  disciplinaryCaseOpenedOn: optionalThaiDate(),
  noDisciplinaryCase: yesNoSchema,
})

/**
 * Parses and validates the form of an official. The national ID is required if `isNew`; otherwise an empty field keeps
 * the stored ID. Dates that are already out of order in `stored` are accepted.
 */
export function readOfficialForm(
  body: OfficialFormBody,
  today: Day,
  isNew: boolean,
  stored?: OfficialDates,
): FormReading {
  const cells = formCells(body)
  const {cell, take} = cells
  const keepsId = !isNew && cell('nationalId') === ''
  const values = {
    nationalId: keepsId ? null : take('nationalId', readNationalIdCell(cell('nationalId'))),
    ...readNameCells(cells),
    ...readSex(body, cells.problems),
    ...readBirthAndEntryDates(cells, today),
    ...readCivilServantPosition(cells).fields,
    unitId: readTextField(body, 'unitId'),
    ...readRemainingOfficialCells(cells),
  }
  if (values.unitId === '') cells.problems.push({field: 'unitId', message: {key: 'form.choiceRequired'}})
  const rest = readCircumstances(body, values, today)
  const all = {...values, ...rest.values}
  const problems = [...cells.problems, ...rest.problems, ...officialDateOrder.listProblems(today, all, stored)]
  return {values: all as ParsedOfficialForm, problems}
}

function readSex({sex}: OfficialFormBody, problems: Problem[]): Pick<ParsedOfficialForm, 'sex'> {
  const read = sexSchema.safeParse({sex})
  if (!read.success) problems.push(...zodErrorToFieldErrors(read.error))
  return read.data ?? {}
}

const readTextField = (body: OfficialFormBody, field: string): string => {
  const value = body[field]
  return typeof value === 'string' ? value : ''
}

/**
 * The form reuses the workbook import's validation, whose errors come with hints. These are the message keys of the
 * hints that also make sense in a web form.
 */
const formHintKeys = new Set(['workbook.choices', 'workbook.title.split', 'workbook.positionType.ofLevel'])

function formCells(body: OfficialFormBody): OfficialFieldReader & {problems: Problem[]} {
  const problems: Problem[] = []
  return {
    problems,
    has: () => true,
    cell: (field) => cleanCell(readTextField(body, field)),
    take<Value>(field: PersonnelColumnField, read: CellParseResult<Value>) {
      if (read.ok) return read.value
      problems.push({field, message: messageOf(read.problem, read.hint)})
    },
    // No warning is needed: the form itself explains that civil service fields are dropped for other staff categories.
    warn() {},
  }
}

function messageOf(problem: Message, hint: Message | null): Message {
  if (problem.key === 'workbook.cell.missing') return {key: 'form.required'}
  if (!hint || !formHintKeys.has(hint.key)) return problem
  return {
    key: 'official.form.withHint',
    values: {...problem.values, ...hint.values, problem: problem.key, hint: hint.key},
  }
}

type BasicDetails = {personnelType: ParsedOfficial['personnelType'] | undefined}

/** Probation, absence and similar fields apply only to civil servants, and are dropped for others. */
function readCircumstances(
  body: OfficialFormBody,
  known: BasicDetails,
  today: Day,
): {values: Circumstances; problems: Problem[]} {
  const read = circumstances.safeParse({...body})
  if (!read.success) return {values: emptyCircumstances, problems: zodErrorToFieldErrors(read.error)}
  const {probationEvaluations, probationExtended, probationExtendedAgain, absenceExcused, noDisciplinaryCase, ...days} =
    read.data
  if (known.personnelType !== civilServant) {
    const values = {...emptyCircumstances, retiresOn: days.retiresOn}
    return {values, problems: validateDates(values, today)}
  }
  const values = {
    ...days,
    probationEvaluations: probationEvaluations ?? 0,
    probationExtended: probationExtended === 'yes' ? 1 : 0,
    probationExtendedAgain: probationExtendedAgain === 'yes' ? 1 : 0,
    absenceExcused: absenceExcused === null ? null : Number(absenceExcused === 'yes'),
    noDisciplinaryCase: noDisciplinaryCase === 'yes' && days.absentSince && !days.disciplinaryCaseOpenedOn ? 1 : null,
  }
  return {values, problems: validateDates(values, today)}
}

const emptyCircumstances: Circumstances = {
  retiresOn: null,
  onProbationSince: null,
  probationEvaluations: 0,
  probationExtended: 0,
  probationExtendedAgain: 0,
  absentSince: null,
  absenceExcused: null,
  disciplinaryCaseOpenedOn: null,
  noDisciplinaryCase: null,
}

/** An absence and a disciplinary case cannot start in the future. */
function validateDates(values: Circumstances, today: Day): Problem[] {
  const problems: Problem[] = []
  for (const field of ['absentSince', 'disciplinaryCaseOpenedOn'] as const)
    if ((values[field] ?? '') > today) problems.push({field, message: {key: 'official.form.notYet'}})
  if (values.probationExtendedAgain > values.probationExtended)
    problems.push({field: 'probationExtendedAgain', message: {key: 'official.form.notExtended'}})
  return problems
}
