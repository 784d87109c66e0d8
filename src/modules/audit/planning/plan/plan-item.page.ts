import type {Translate} from '#core'
import {formatBaht} from '#thai'
import {confirmButton} from '#web'
import {riskBadge} from '../universe/auditable.page.ts'
import {auditablePath} from '../universe/auditable.ts'
import {fiscalMonths} from './annual-audit-plan.ts'
import type {LeftOut, PlanItemRow} from './plan-item.store.ts'
import type {PlanningBasis} from './planning-basis.ts'

/** One audit of the plan, on the plan's page. */
export function itemOf(
  item: PlanItemRow,
  at: number,
  {names, basis, inner}: {names: ReadonlyMap<string, string>; basis: PlanningBasis; inner: object | null},
  path: string,
  edits: boolean,
  t: Translate,
) {
  const months = JSON.parse(item.months) as number[]
  return {
    number: at + 1,
    what: item.what,
    agency: item.agencyName,
    closed: item.agencyClosedOn === null ? null : t('audit.agencyClosed'),
    kind: t(`audit.kind.${item.kind}`),
    objective: item.objective,
    why: inner ? item.why : null,
    months: fiscalMonths.map((month) => ({on: months.includes(month), label: t(`audit.month.${month}`)})),
    monthWords: months.map((month) => t(`audit.month.${month}`)).join(' '),
    times: item.times,
    auditors: (JSON.parse(item.auditors) as string[])
      .map((id) => names.get(id) ?? t('audit.plan.formerAuditor'))
      .join(', '),
    personDays: item.personDays,
    budget: formatBaht(item.budget),
    risk: inner ? riskBadge(item.risk, basis, t) : null,
    ordered: item.orderedBy ? t('audit.plan.orderedBy', {name: item.orderedBy, letter: item.orderLetter ?? ''}) : null,
    edit: edits ? `${path}/items/${item.id}/edit` : null,
    removal: edits
      ? confirmButton(
          {
            action: `${path}/items/${item.id}/removal`,
            label: t('audit.plan.removeItem'),
            what: t('audit.plan.removeItemWhat', {what: item.what}),
            danger: true,
          },
          t,
        )
      : null,
  }
}

/** A high-risk item that is not in the plan. */
export const leftOutOf = (each: LeftOut, basis: PlanningBasis, path: string, edits: boolean, t: Translate) => ({
  name: each.name,
  href: auditablePath(each.id),
  agency: each.agencyName,
  risk: riskBadge(each.risk, basis, t),
  reason: each.reason,
  plan: edits ? `${path}/items/new?thing=${each.id}` : null,
  explain: edits ? `${path}/omissions/${each.id}` : null,
})
