import {can, translator} from '#core'
import {callout, type PanelLoader} from '#web'
import {formatEngagementNumber} from '../../fieldwork/engagement/engagement.page.ts'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import {annualAuditPlans} from './annual-audit-plan.store.ts'
import {listUnfinishedAudits} from './carry-over.store.ts'

/**
 * Builds a panel of links to unfinished audits, shown with a plan and its approval request. The memorandum itself
 * identifies unplanned audits only by number.
 */
export const carryOverPanels: PanelLoader = async ({db, clock}, {ability}, {subject, id}, lang) => {
  const plan = subject === 'AnnualAuditPlan' ? await annualAuditPlans.one(db, ability, id) : undefined
  if (!plan || !can(ability, 'inspect', 'AnnualAuditPlan', plan)) return []
  const t = translator(lang)
  const audits = await listUnfinishedAudits(db, plan.unitId, plan.fiscalYear, clock.today())
  const items = audits.flatMap(({engagement: row}) =>
    row && can(ability, 'read', 'Engagement', row)
      ? {
          text: `${formatEngagementNumber(row, t)} · ${row.title} · ${t(`engagement.state.${row.state}`)}`,
          href: engagementPath(row.id),
        }
      : [],
  )
  return items.length > 0
    ? [{view: 'partials/callout', model: {...callout('info', t('carryOver.all'), null), items}}]
    : []
}
