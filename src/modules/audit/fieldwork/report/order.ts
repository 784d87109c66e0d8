// Calculates how the governor's orders affect the due dates of findings. The follow-up record, the report and the
// covering letter all use this calculation.

import {type Reader, translator} from '#core'
import type {Day} from '#thai'
import {calculateFindingBalance} from '../../follow-up/finding/balance.ts'
import type {FindingRow} from '../../follow-up/finding/finding.store.ts'
import {listEffectiveFollowUps} from '../../follow-up/finding/follow-up/follow-up.store.ts'
import {
  findLatestDueDateEntry,
  isFindingInFollowUp,
  isGovernorOrderEntry,
} from '../../follow-up/finding/follow-up/follow-up.ts'
import type {FindingTable, FollowUpTable, ProposedAgencyOrderTable} from '../../follow-up/finding/tables.ts'
import {isReportForSeveralAgencies} from './agency-letter.ts'
import {listEngagementReports, type ReportOrderRow} from './report.store.ts'
import {isOrderAboutFinding} from './report.ts'

export const effectiveOrderDueDate = ({writtenDay, byWhen}: ProposedAgencyOrderTable): Day | null =>
  writtenDay ?? byWhen

/**
 * The governor's orders on an audit report can set a new due date for a finding's corrective action. Calculates that
 * change, or returns null if the orders do not affect the finding. `onDay` is the date of signing, or null for a draft
 * report.
 */
export async function calculateOrderEffectOnFinding(
  db: Reader,
  finding: FindingTable,
  orders: readonly ReportOrderRow[],
  onDay: Day | null,
) {
  const own = orders.filter((order) => isOrderAboutFinding(order, finding))
  const steps = await listEffectiveFollowUps(db, finding.id)
  if (!isFindingInFollowUp(finding) || (own.length === 0 && steps.findLast(isGovernorOrderEntry)?.kind !== 'ordered'))
    return null
  const setter = findLatestDueDateEntry(steps)
  const earlier = steps.filter((step) => isGovernorOrderEntry(step) && step.newDueOn !== null)
  const unordered =
    findLatestDueDateEntry(steps.filter((step) => !isGovernorOrderEntry(step)))?.newDueOn ?? earlier[0]?.wasDueOn
  const days = own.flatMap((order) => effectiveOrderDueDate(order) ?? []).sort()
  const day = days.at(-1) ?? (setter && isGovernorOrderEntry(setter) ? unordered : null) ?? null
  // Ignore a due date that had already passed when the order was signed.
  const hasPassed = days.length > 0 && days.every((each) => each < (onDay ?? ''))
  // An order must not cancel a deadline extension by accident. The extension stays in force if the order only repeats
  // an earlier order's date, or if the order was signed before the extension was granted but entered in Mukda
  // afterwards.
  const isRepeated = day === earlier.at(-1)?.newDueOn && !own.some(({writtenDay}) => writtenDay === day)
  const newDueOn = hasPassed || isRepeated ? null : day
  const isOvertaken = onDay && setter && setter.onDay > onDay && (finding.dueOn ?? '') > (newDueOn ?? '')
  const extendedTo = isOvertaken && setter.kind === 'extension-granted' ? finding.dueOn : null
  return {own, newDueOn, extendedTo, dueOn: isOvertaken ? null : newDueOn}
}

/**
 * Removes the governor's comment from a finding's follow-up if the report concerns several agencies. An entry ends with
 * the comment if an earlier release wrote it, or if the report concerned only one agency at the time.
 */
export async function omitSharedComment(db: Reader, {engagementId}: FindingTable, steps: FollowUpTable[]) {
  if (!engagementId || !steps.some(isGovernorOrderEntry) || !(await isReportForSeveralAgencies(db, engagementId)))
    return steps
  const endings = (await listEngagementReports(db, engagementId))
    .flatMap(({governorWords}) => (governorWords ? `\n${governorWords.trimEnd()}` : []))
    .sort((one, other) => other.length - one.length)
  return steps.map((step) => {
    const ending = isGovernorOrderEntry(step) && endings.find((each) => step.words.endsWith(each))
    return ending ? {...step, words: step.words.slice(0, -ending.length)} : step
  })
}

/**
 * Adds to each of the governor's orders the current status of the findings that it concerns.
 * - `about` describes those findings.
 * - `day` is the order's due date, or null if it no longer applies because every finding is closed or has a different
 * due date.
 * - `isDone` is true if all the findings were closed or withdrawn after the order was given.
 */
export function addFindingStatusToOrders(
  db: Reader,
  orders: readonly ReportOrderRow[],
  findings: FindingRow[],
  t = translator('th'),
) {
  return Array.fromAsync(orders, async (order) => {
    const wasGiven = (steps: FollowUpTable[]) =>
      steps.some(({kind, words}) => kind === 'ordered' && words.includes(order.what))
    const named = findings.filter(({id}) => order.findings.includes(id))
    const own = await Array.fromAsync(named, async (finding) => {
      const {id, number, dueOn, closedOn} = finding
      const steps = await listEffectiveFollowUps(db, id)
      const isExtended = steps.some((step) => step.kind === 'extension-granted' && step.newDueOn === dueOn)
      const amount = calculateFindingBalance(finding).outstanding
      const day = closedOn ?? (dueOn === effectiveOrderDueDate(order) ? null : dueOn)
      const key = closedOn ? 'report.finding.closed' : isExtended ? 'report.finding.extended' : 'report.finding.due'
      const state = day && t(key, {day})
      const owed = closedOn && amount && t('report.finding.owes', {amount})
      return {
        text: [t('report.finding.one', {number}), state, owed].filter(Boolean).join(' '),
        isMoved:
          !closedOn &&
          !orders.some((each) => isOrderAboutFinding(each, finding) && effectiveOrderDueDate(each) === dueOn),
        isDone: Boolean(closedOn) && wasGiven(steps),
      }
    })
    for (const {id, number} of order.withdrawnFindings)
      if (wasGiven(await listEffectiveFollowUps(db, id)))
        own.push({text: t('report.finding.withdrawn', {number}), isMoved: false, isDone: true})
    const all = (has: (it: (typeof own)[0]) => unknown) => own.length > 0 && own.every(has)
    const day = all((it) => it.isMoved || it.isDone) ? null : effectiveOrderDueDate(order)
    return {
      ...order,

      day,
      about: own.map(({text}) => text).join(', '),
      isDone: all((it) => it.isDone),
    }
  })
}

/** Whether an order concerns only findings that have been withdrawn. */
export const hasLapsed = ({findings, withdrawnFindings}: ReportOrderRow): boolean =>
  findings.length === 0 && withdrawnFindings.length > 0
