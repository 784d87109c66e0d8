import {defineInvariant, type Reader, type Violation} from '#core'
import type {Problem} from '#lib'
import type {Day} from '#thai'
import {rowField} from '#web'
import {type FindingHistory, loadFindingHistories} from './finding-history.store.ts'
import {restartsCorrectiveAction} from './follow-up/follow-up.ts'
import {calculateRepaidAsOf} from './receipt/receipt.ts'

const notYet = {key: 'audit.problem.notYet'}

/** Reports only the earliest act that precedes the issue, and counts the others in its size. */
function checkActDates({issuedOn, acts}: FindingHistory, today: Day): Violation[] {
  const future = acts.filter(({day}) => day > today).map(({id, field}) => ({field, key: id, message: notYet}))
  const early = acts.filter(({day}) => issuedOn !== null && day < issuedOn)
  const first = early.toSorted((a, b) => a.day.localeCompare(b.day))[0]
  if (!first || issuedOn === null) return future
  const message = {key: 'followUp.problem.beforeIssue', values: {day: issuedOn, actDay: first.day}}
  return [...future, {field: ['onDay', 'sentOn', 'doneOn', 'issuedOn'], message, size: early.length}]
}

/** A corrective action that had to start again is not completed or verified before that date. */
const checkRestartDates = ({steps}: FindingHistory): Violation[] =>
  steps.flatMap(({id: key, kind, percent, day: doneOn}, at) => {
    if (kind !== 'verified' && !(kind === 'progress' && percent === 100)) return []
    const day = steps.slice(0, at).findLast(restartsCorrectiveAction)?.day ?? ''
    const message = {key: 'followUp.problem.beforeRestart', values: {day}}
    return doneOn < day ? {field: ['onDay', 'doneOn'], key, message} : []
  })

function checkUrgentReportDate({seriousNotedOn: day, seriousReportedOn}: FindingHistory, today: Day): Violation[] {
  if (seriousReportedOn === null) return []
  if (seriousReportedOn > today) return [{field: 'reportedOn', message: notYet}]
  const message = {key: 'finding.problem.beforeNoted', values: {day: day ?? ''}}
  return day && seriousReportedOn < day ? [{field: 'reportedOn', message}] : []
}

function checkRepaidTotal(finding: Pick<FindingHistory, 'id' | 'toReturn' | 'returned' | 'receipts'>): Violation[] {
  const {id, toReturn, returned, receipts} = finding
  const field = ['returned', 'repaidTotal', rowField('returned', id), 'amount', 'toReturn']
  const totals = [returned ?? 0, ...receipts.map(({receivedOn}) => calculateRepaidAsOf(finding, receipts, receivedOn))]
  const excess = Math.max(...totals) - (toReturn ?? 0)
  const shortfall = -Math.min(...totals)
  return [
    ...(excess > 0 ? [{field, message: {key: 'finding.problem.returnedMore'}, size: excess}] : []),
    ...(shortfall > 0 ? [{field, message: {key: 'receipt.problem.negativeTotal'}, size: shortfall}] : []),
  ]
}

function checkReceipts({id, state, issuedOn, receipts}: FindingHistory, today: Day): Violation[] {
  const field = ['receiptOn', rowField('receiptOn', id), 'receivedOn']
  return receipts.flatMap(({id: key, receivedOn, amount, reference}, at): Violation[] => {
    const isRepeated = reference !== null && receipts.slice(0, at).some((each) => each.reference === reference)
    const beforeIssue = {key: 'receipt.question.beforeIssue', values: {day: receivedOn}}
    const repeated = {key: 'receipt.problem.repeated'}
    const negative = {key: 'receipt.problem.negative', values: {day: receivedOn, amount: -amount}}
    return [
      // The API may state a lower total. The receipts of a withdrawn finding can no longer be corrected.
      ...(amount < 0 && state !== 'withdrawn' ? [{key, message: negative, isTolerated: true as const}] : []),
      ...(receivedOn > today ? [{field, key, message: notYet}] : []),
      ...(receivedOn < (issuedOn ?? '') ? [{field, key, message: beforeIssue, asks: true as const}] : []),
      ...(isRepeated ? [{field: 'reference', key: reference, message: repeated, isDuplicate: true as const}] : []),
    ]
  })
}

/**
 * A finding's responses, follow-up steps and replies lie between its issue and today, and its urgent report follows the
 * day on which it was noted. Its total repaid is always between zero and the amount due, and each receipt is positive and
 * entered once.
 */
export const findingInvariant = defineInvariant({
  name: 'audit.finding',
  record: 'Finding',
  table: 'finding',
  correctedBy: 'follow-up',
  load: loadFindingHistories,
  check: (finding: FindingHistory, today) => [
    ...checkActDates(finding, today),
    ...checkRestartDates(finding),
    ...checkUrgentReportDate(finding, today),
    ...checkRepaidTotal(finding),
    ...checkReceipts(finding, today),
  ],
})

/** Lists the errors that a change of a stored finding would cause, for a form's `check`. */
export async function listFindingProblems(
  {db, today}: {db: Reader; today: Day},
  id: string,
  change: (stored: FindingHistory) => Partial<FindingHistory>,
): Promise<Problem[]> {
  const [stored] = await loadFindingHistories(db, [id])
  return stored ? findingInvariant.listProblems(today, {...stored, ...change(stored)}, stored) : []
}

/** Lists the error, at `field`, of a new date for the letter that issued these findings. */
export async function listIssueDateProblems(
  {db, today}: {db: Reader; today: Day},
  ids: string[],
  issuedOn: Day,
  field: string,
): Promise<Problem[]> {
  const stored = ids.length > 0 ? await loadFindingHistories(db, ids) : []
  const problems = stored.flatMap((finding) => findingInvariant.listProblems(today, {...finding, issuedOn}, finding))
  return problems.slice(0, 1).map((problem) => ({...problem, field}))
}

/** Lists the errors in the amounts of a finding that has no receipts yet. */
export const listDraftAmountProblems = (amounts: Pick<FindingHistory, 'toReturn' | 'returned'>): Problem[] =>
  checkRepaidTotal({...amounts, id: '', receipts: []}).map(({message}) => ({
    field: 'returned',
    message,
  }))
