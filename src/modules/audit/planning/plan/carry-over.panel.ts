import {can, translator} from '#core'
import {callout, type PanelsFor} from '#web'
import {nameOf} from '../../fieldwork/engagement/engagement.page.ts'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import {plans} from './annual-audit-plan.store.ts'
import {unfinishedAudits} from './carry-over.store.ts'

/**
 * Builds a panel of links to unfinished audits, shown with a plan and its approval request. The memorandum itself
 * identifies unplanned audits only by number.
 */
export const carryOverPanels: PanelsFor = async ({db, clock}, {ability}, {subject, id}, lang) => {
  const plan = subject === 'AnnualAuditPlan' ? await plans.one(db, ability, id) : undefined
  if (!plan || !can(ability, 'inspect', 'AnnualAuditPlan', plan)) return []
  const t = translator(lang)
  const audits = await unfinishedAudits(db, plan.unitId, plan.fiscalYear, clock.today())
  const items = audits.flatMap(({engagement: row}) =>
    row && can(ability, 'read', 'Engagement', row)
      ? {text: `${nameOf(row, t)} · ${row.title} · ${t(`engagement.state.${row.state}`)}`, href: engagementPath(row.id)}
      : [],
  )
  return items.length > 0
    ? [{view: 'partials/callout', model: {...callout('info', t('carryOver.all'), null), items}}]
    : []
}
