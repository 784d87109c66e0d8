// A finding has one deadline, its `dueOn`. The governor's order sets it, as a step of the follow-up.
import type {Tx} from '#core'
import type {Day} from '#thai'
import {findings, findingsOf} from '../finding/finding.store.ts'
import {saveFollowUp} from '../finding/follow-up/follow-up.actions.ts'
import {standingSteps} from '../finding/follow-up/follow-up.store.ts'
import {isFollowedUp, isOrderStep, settersOf} from '../finding/follow-up/follow-up.ts'
import {ordersOf, reportsOf} from './report.store.ts'
import {isAbout, isDecided} from './report.ts'

/** Brings the open findings in line with the edition that was decided on this day. */
export async function applyOrders(tx: Tx, engagementId: string, onDay: Day): Promise<void> {
  const report = (await reportsOf(tx.db, engagementId)).find(isDecided)
  const orders = report?.state === 'ordered' ? await ordersOf(tx.db, report.id) : []
  for (const {id} of (await findingsOf(tx.db, engagementId)).filter(isFollowedUp)) {
    const finding = await findings.locked(tx, id, null)
    const own = orders.filter((order) => isAbout(order, finding))
    const steps = await standingSteps(tx.db, id)
    if (own.length === 0 && steps.findLast(isOrderStep)?.kind !== 'ordered') continue
    const setter = settersOf(steps).dueOn
    const earlier = steps.filter((step) => isOrderStep(step) && step.newDueOn !== null)
    const unordered = settersOf(steps.filter((step) => !isOrderStep(step))).dueOn?.newDueOn ?? earlier[0]?.wasDueOn
    const days = own.flatMap(({byWhen}) => byWhen ?? []).sort()
    const day = days.at(-1) ?? (setter && isOrderStep(setter) ? unordered : null) ?? null
    // an extension outlasts an order that is only repeated, or that was signed before it and is recorded late
    const newDueOn = day === earlier.at(-1)?.newDueOn ? null : day
    const isExtended = setter && setter.onDay > onDay && (finding.dueOn ?? '') > (newDueOn ?? '')
    const words = own.length > 0 ? [...own.map(({what}) => what), report?.governorWords ?? ''].join('\n').trim() : ''
    const changes = newDueOn && !isExtended ? {dueOn: newDueOn} : {}
    await saveFollowUp(tx, finding, own.length > 0 ? 'ordered' : 'order-lifted', {onDay, words, newDueOn}, changes)
  }
}

/** Takes back what a wrongly recorded decision did to the findings. Ids ascend with time, so its steps have higher ones. */
export async function withdrawOrders(tx: Tx, engagementId: string, decisionId: string): Promise<void> {
  for (const {id} of await findingsOf(tx.db, engagementId)) {
    const finding = await findings.locked(tx, id, null)
    const steps = await standingSteps(tx.db, id)
    const step = steps.findLast((each) => isOrderStep(each) && each.id > decisionId)
    if (!step) continue
    const changes = step.wasDueOn && finding.dueOn === step.newDueOn ? {dueOn: step.wasDueOn} : {}
    await saveFollowUp(tx, finding, 'step-withdrawn', {onDay: tx.today, words: '', withdrawsId: step.id}, changes)
  }
}
