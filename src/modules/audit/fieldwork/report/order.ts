// What the governor's orders mean for their findings. The record, the report and the letter all ask here.
import {type Reader, translator} from '#core'
import type {Day} from '#thai'
import {balanceOf} from '../../follow-up/finding/balance.ts'
import type {FindingRow} from '../../follow-up/finding/finding.store.ts'
import {standingSteps} from '../../follow-up/finding/follow-up/follow-up.store.ts'
import {isFollowedUp, isOrderStep, settersOf} from '../../follow-up/finding/follow-up/follow-up.ts'
import type {FindingTable, ReportOrderTable} from '../../follow-up/finding/tables.ts'
import type {OrderRow} from './report.store.ts'
import {isAbout} from './report.ts'

export const orderedDay = ({writtenDay, byWhen}: ReportOrderTable): Day | null => writtenDay ?? byWhen

/** What signing these orders on a day does to a finding; null if nothing. A draft has no day yet. */
export async function effectOf(db: Reader, finding: FindingTable, orders: readonly OrderRow[], onDay: Day | null) {
  const own = orders.filter((order) => isAbout(order, finding))
  const steps = await standingSteps(db, finding.id)
  if (!isFollowedUp(finding) || (own.length === 0 && steps.findLast(isOrderStep)?.kind !== 'ordered')) return null
  const setter = settersOf(steps).dueOn
  const earlier = steps.filter((step) => isOrderStep(step) && step.newDueOn !== null)
  const unordered = settersOf(steps.filter((step) => !isOrderStep(step))).dueOn?.newDueOn ?? earlier[0]?.wasDueOn
  const days = own.flatMap((order) => orderedDay(order) ?? []).sort()
  const day = days.at(-1) ?? (setter && isOrderStep(setter) ? unordered : null) ?? null
  // nobody can meet a day that had passed when it was ordered
  const hasPassed = days.length > 0 && days.every((each) => each < (onDay ?? ''))
  // an extension outlasts an order that is only repeated, or that was signed before it and is recorded late
  const isRepeated = day === earlier.at(-1)?.newDueOn && !own.some(({writtenDay}) => writtenDay === day)
  const newDueOn = hasPassed || isRepeated ? null : day
  const isOvertaken = onDay && setter && setter.onDay > onDay && (finding.dueOn ?? '') > (newDueOn ?? '')
  const extendedTo = isOvertaken && setter.kind === 'extension-granted' ? finding.dueOn : null
  return {own, newDueOn, extendedTo, dueOn: isOvertaken ? null : newDueOn}
}

/**
 * Each order beside these findings. `day` is null where all its findings have another deadline, which `about` gives.
 * `isDone`: its findings were closed after it was given.
 */
export function ordersWithFindings(
  db: Reader,
  orders: readonly OrderRow[],
  findings: FindingRow[],
  t = translator('th'),
) {
  return Array.fromAsync(orders, async (order, at) => {
    const named = findings.filter(({id}) => order.findings.includes(id))
    const own = await Array.fromAsync(named, async (finding) => {
      const {id, number, dueOn, closedOn} = finding
      const steps = await standingSteps(db, id)
      const isExtended = steps.some((step) => step.kind === 'extension-granted' && step.newDueOn === dueOn)
      const amount = balanceOf(finding).outstanding
      const day = closedOn ?? (dueOn === orderedDay(order) ? null : dueOn)
      const key = closedOn ? 'report.finding.closed' : isExtended ? 'report.finding.extended' : 'report.finding.due'
      const state = day && t(key, {day})
      const owed = closedOn && amount && t('report.finding.owes', {amount})
      return {
        text: [t('report.finding.one', {number}), state, owed].filter(Boolean).join(' '),
        isMoved: !closedOn && !orders.some((each) => isAbout(each, finding) && orderedDay(each) === dueOn),
        isDone: closedOn && steps.some(({kind, words}) => kind === 'ordered' && words.includes(order.what)),
      }
    })
    const all = (has: (it: (typeof own)[0]) => unknown) => own.length > 0 && own.every(has)
    const day = all((it) => it.isMoved || it.isDone) ? null : orderedDay(order)
    return {...order, number: at + 1, day, about: own.map(({text}) => text).join(', '), isDone: all((it) => it.isDone)}
  })
}
