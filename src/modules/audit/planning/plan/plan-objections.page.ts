// What speaks against a draft of the annual plan, each with the place where it is put right.
import type {Translate} from '#core'
import {notWhole, riskPath} from '../risk/risk-assessment.ts'
import {capacityBars, type PlanRead} from './annual-audit-plan.page.ts'
import {planPath} from './annual-audit-plan.ts'

/** `things`: the agency of the thing that each item was taken from, by the item's id. Null if nothing does. */
export function objectionsTo(read: PlanRead, things: ReadonlyMap<string, {agencyId: string}>, t: Translate) {
  const {plan, items, inner} = read
  const path = planPath(plan.id)
  const risk = `${riskPath}?year=${plan.fiscalYear}`
  const capacity = capacityBars(read, t)
  const unexplained = inner?.leftOut.filter(({reason}) => reason === null).length ?? 0
  const elsewhere = items.filter(({id, agencyId}) => (things.get(id)?.agencyId ?? agencyId) !== agencyId)
  const objections: [text: string | false | null | undefined, href: string][] = [
    [items.length === 0 && t('audit.problem.noItems'), `${path}#items`],
    [items.some(({agencyClosedOn}) => agencyClosedOn) && t('audit.problem.closedAgencies'), `${path}#items`],
    [capacity.tone === 'danger' && t('audit.against.capacity', {sentence: capacity.sentence}), `${path}#capacity`],
    [!inner?.assessment?.completedOn && t('audit.against.notConcluded'), risk],
    [notWhole(inner?.assessment, t), risk],
    [unexplained > 0 && t('audit.against.leftOut', {count: unexplained}), `${path}#left-out`],
    [inner?.longTermThere && !inner.longTerm && t('audit.plan.longTermNotCited'), `${path}#foundation`],
    ...elsewhere.map(({id, what}): [string, string] => [
      t('audit.against.otherAgency', {what}),
      `${path}/items/${id}/edit`,
    ]),
  ]
  const found = objections.flatMap(([text, href]) => (text ? [{text, href}] : []))
  return found.length === 0 ? null : {tone: 'attention', title: t('audit.against.title'), text: null, items: found}
}
