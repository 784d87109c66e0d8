// Checks the rows of the grid of paper leave forms, each as the single form would after the earlier ones were saved.
import {type Deps, translator} from '#core'
import type {Problem} from '#lib'
import {identifySigner, signerWidget} from '#services/signatures'
import type {Day} from '#thai'
import {type Ctx, listDistantDateQuestions, parseFormInput, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {loadLeaveSigningAuthority} from '../approver-signature.ts'
import {assessLeaveRequest, formatLeaveSpan} from '../count.page.ts'
import {countLeaveDaysIfKnown, firstHalfDayIndex, isConflictingLeave, withLeaveInterruptions} from '../days.ts'
import {listLeaveQuestions, withApprovedLeave} from '../effects.ts'
import {type LeaveLaw, loadLeaveLaw} from '../law.ts'
import {
  type PaperLeaveInput,
  paperLeaveFields,
  toLeaveColumns,
  toLeaveSpan,
  validateDecisionDate,
  validateLeaveForm,
} from '../leave.fields.ts'
import type {LeaveApprover} from '../leave.ts'
import {loadOfficialLeaveProfiles} from '../person.store.ts'
import {findLastServiceBreak, findUnitAtLeaveDecision, type OfficialLeaveProfile} from '../person.ts'
import {type Applicant, findApplicants} from './applicants.ts'
import {listTypedRows, type RowCells, readCellText} from './grid.fields.ts'
import {readCellDate, readRowCells} from './read-cells.ts'

/** A row of the grid. Its `problems` are at the fields of the single form, or at `name`. */
export type LeaveGridRow = Applicant & {
  key: string
  cells: RowCells
  input: Partial<PaperLeaveInput>
  problems: Problem[]
  /** Whether the person, the type and the dates are known, so that the leave can be counted. */
  isCounted: boolean
  hasReturned?: boolean
  /** Who takes which leave, its days and the remaining balance. */
  summary: string[]
  warnings: string[]
  questions: string[]
  /** The approver whom the row proposes, because none is typed. */
  proposed?: string | undefined
}

type TypedRow = ReturnType<typeof listTypedRows>[number]
type Context = {deps: Deps; ctx: Ctx; law: LeaveLaw; today: Day}

const isHeading = ({cells}: TypedRow) =>
  /^(ชื่อ|ผู้ลา|เลข|name|applicant)/i.test(cells.name) && /^(ประเภท|การลา|(leave )?type|kind)/i.test(cells.kind)

const spanFields = ['kind', 'from', 'to', 'endsAtNoon']

function readRow({key, cells, details}: TypedRow, applicant: Applicant, {ctx, today}: Context): LeaveGridRow {
  const {values, problems: unread} = readRowCells(cells, today)
  const day = cells.decidedOn || readCellText(ctx.state.body, 'decidedOn')
  const decidedByName = cells.decidedByName || readCellText(ctx.state.body, 'decidedByName')
  const body = {...details, ...values, decidedOn: readCellDate(day, today) ?? day, decidedByName}
  const {partial: input, problemsWith} = parseFormInput<PaperLeaveInput>(paperLeaveFields, {body})
  const isNew = ({field}: Problem) =>
    !unread.some((each) => each.field === field) && (field !== 'decidedByName' || decidedByName !== '')
  const problems = [
    ...(applicant.problem ? [{field: 'name', message: applicant.problem}] : []),
    ...unread,
    ...problemsWith([...validateLeaveForm(input), ...validateDecisionDate(input.decidedOn, today)]).filter(isNew),
  ]
  const isCounted = !problems.some(({field}) => field === 'name' || spanFields.includes(field))
  return {...applicant, key, cells, input, problems, isCounted, summary: [], warnings: [], questions: []}
}

/** Fills the optional fields that could not be read, whose errors are already reported, with null. */
const withoutUnread = (input: LeaveGridRow['input']) =>
  Object.fromEntries(Object.entries(input).map(([name, value]) => [name, value ?? null])) as PaperLeaveInput

/** Proposes the row's approver if none is typed, and checks the approver as saving will. */
async function checkApprover(
  row: LeaveGridRow,
  person: OfficialLeaveProfile,
  {approver, approverTitle}: {approver: LeaveApprover; approverTitle: string},
  {deps, ctx, today}: Context,
) {
  const {decidedOn = today, signedAs = null} = row.input
  const typing = {...deps, actor: ctx.state.caller.actor}
  const power = await loadLeaveSigningAuthority(typing, {
    officialId: person.id,
    unitId: person.unitId,
    approver,
    signedAs,
  })
  if (row.problems.some(({field}) => field === 'decidedByName')) return
  if (!row.input.decidedByName) row.proposed = (await signerWidget(typing, power, decidedOn)).initial
  const name = row.input.decidedByName ?? row.proposed
  if (!name)
    return void row.problems.push(
      buildFieldError('decidedByName', 'leaveGrid.problem.noApprover', {title: approverTitle}),
    )
  row.input.decidedByName = name
  const {problem} = await identifySigner(typing, power, name, decidedOn)
  if (problem) row.problems.push({field: 'decidedByName', message: problem})
  // A proposal that the page has not shown, as without JavaScript, must be confirmed.
  if (row.proposed && ctx.state.body[`basis:${rowField('decidedByName', row.key)}`] !== row.proposed)
    row.questions.push(translator(ctx.state.lang)('leaveGrid.proposed', {approver: name, name: person.name}))
}

/** Completes a row with its figures, errors and questions. Returns the profile that the person's next row starts from. */
async function countRow(
  row: LeaveGridRow,
  before: OfficialLeaveProfile,
  context: Context,
): Promise<OfficialLeaveProfile> {
  const {deps, ctx, law, today} = context
  const {lang} = ctx.state
  const t = translator(lang)
  const {decidedOn = null} = row.input
  const person = {...before, unitId: findUnitAtLeaveDecision(before, decidedOn)}
  const request = {...toLeaveColumns(withoutUnread(row.input)), askedOn: decidedOn ?? today}
  const assessed = await assessLeaveRequest(deps, person, request, law, lang)
  const isValid = assessed.problems.length === 0
  const days = countLeaveDaysIfKnown(withLeaveInterruptions(request, person.leaves), law.calendar)
  row.summary.push(`${t(`leave.kind.${request.kind}`)} ${formatLeaveSpan(request, lang, t)}`)
  if (days !== null) row.summary.push(t('leaveGrid.days', {days}))
  row.problems.push(...assessed.problems)
  await checkApprover(row, person, assessed, context)
  if (!isValid) return before
  row.summary.push(...assessed.balances)
  row.warnings = assessed.warnings
  const questions = listLeaveQuestions(person, request, law, {lang, isApproved: true})
  row.questions.push(...questions.map(({key, values}) => t(key, values)))
  return withApprovedLeave(before, request, law, `row ${row.key}`)
}

/** Reports an overlap between two rows at both, by the row's number, in place of the error about stored leave. */
function nameOverlappingRows(rows: LeaveGridRow[]): void {
  const spanOf = ({input}: LeaveGridRow) => toLeaveSpan(withoutUnread(input))
  for (const ofPerson of Map.groupBy(rows, ({id}) => id).values())
    for (const row of ofPerson) {
      const other = ofPerson.find((each) => each !== row && isConflictingLeave(spanOf(each), spanOf(row)))
      if (!other) continue
      const rest = row.problems.filter(({message}) => message.key !== 'leave.problem.overlap')
      row.problems = [buildFieldError('from', 'leaveGrid.problem.overlap', {row: other.key}), ...rest]
    }
}

/** Finds the field of the grid at which a row's problem is shown. A value that all rows share has a field of its own. */
export function toGridProblem({key, cells}: LeaveGridRow, {field, message}: Problem): Problem {
  if (field === 'decidedOn' && cells.decidedOn === '') return {field, message}
  const column = {endsAtNoon: 'from', to: cells.to === '' ? 'from' : 'to'}[field] ?? field
  return {field: rowField(column, key), message}
}

export type CheckedGrid = Awaited<ReturnType<typeof checkLeaveGrid>>

/**
 * Checks the submitted grid, and saves nothing. `rows` are in the order of their dates, in which they count towards the
 * balances and are saved.
 */
export async function checkLeaveGrid(deps: Deps, ctx: Ctx) {
  const t = translator(ctx.state.lang)
  const today = deps.clock.today()
  const context = {deps, ctx, today, law: await loadLeaveLaw(deps, deps.db)}
  const {headings = [], typed = []} = Object.groupBy(listTypedRows(ctx.state.body), (row) =>
    isHeading(row) ? 'headings' : 'typed',
  )
  const applicants = await findApplicants(
    deps,
    ctx.state.caller,
    typed.map(({cells}) => cells.name),
  )
  const entered = typed.map((row) => readRow(row, applicants.get(row.cells.name) ?? {}, context))
  const people = await loadOfficialLeaveProfiles(
    deps.db,
    entered.flatMap(({id}) => id ?? []),
  )
  const startOf = ({isCounted, input}: LeaveGridRow) =>
    isCounted ? firstHalfDayIndex(toLeaveSpan(withoutUnread(input))) : 0
  const rows = entered.toSorted((one, other) => startOf(one) - startOf(other))
  for (const row of rows) {
    const person = people.get(row.id ?? '')
    if (!person) continue
    row.summary.push(person.name)
    row.hasReturned = findLastServiceBreak(person) !== undefined
    if (row.isCounted) people.set(person.id, await countRow(row, person, context))
  }
  nameOverlappingRows(rows.filter(({isCounted}) => isCounted))
  const askAboutDates = (input: object) =>
    listDistantDateQuestions({fields: paperLeaveFields, input, stored: null, messages: 'leave', today}, t)
  const questions = entered.flatMap(({key, cells, input: {from, decidedOn}, questions}) => [
    ...(cells.decidedOn === '' ? askAboutDates({decidedOn}) : []),
    ...[...askAboutDates(cells.decidedOn === '' ? {from} : {from, decidedOn}), ...questions].map((text) =>
      t('leaveGrid.inRow', {row: key, text}),
    ),
  ])
  const problems = entered.flatMap((row) => row.problems.map((problem) => toGridProblem(row, problem)))
  return {
    rows,
    headingKeys: headings.map(({key}) => key),
    problems: [...new Map(problems.map((each) => [`${each.field} ${each.message.key}`, each])).values()],
    questions: [...new Set(questions)],
  }
}
