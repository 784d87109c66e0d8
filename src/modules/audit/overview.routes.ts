import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {certain, deadlines} from '#modules/compliance'
import {fiscalYearOf, fiscalYearStart, monthOf} from '#thai'
import {type Ctx, type Routes, readerOf, show} from '#web'
import {auditPath} from './audit-tabs.ts'
import {auditYearOf, auditYears} from './audit-year.store.ts'
import {overviewPage} from './overview.page.ts'
import {ownAuditUnit} from './own-unit.ts'
import {chartersOf} from './planning/charter/audit-charter.store.ts'
import {longTermPlansFor} from './planning/long-term-plan/long-term-audit-plan.store.ts'
import {editionsOfPlans, planOfYear} from './planning/plan/annual-audit-plan.store.ts'
import {plansPath} from './planning/plan/annual-audit-plan.ts'
import {itemsOf} from './planning/plan/plan-item.store.ts'
import {readUniverseFilter} from './planning/universe/auditable.ts'

export function overviewRoutes(router: Routes, deps: Deps): void {
  router.get(auditPath, (ctx) => showOverview(ctx, deps))
}

/** From July on, the unit plans the coming fiscal year. */
const yearPlanned = (today: string): number =>
  fiscalYearOf(today) + (monthOf(today) >= 7 && monthOf(today) <= 9 ? 1 : 0)

async function showOverview(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'RiskAssessment')) {
    // people in audited agencies find here what was published to them
    if (!canSome(ability, 'read', 'AnnualAuditPlan')) throw notFound()
    ctx.status = 303
    return ctx.redirect(plansPath)
  }
  const unit = await ownAuditUnit(db, ability, 'read', 'RiskAssessment')
  const {year} = readUniverseFilter(ctx.query as Record<string, string>, yearPlanned(deps.clock.today()))
  const plan = await planOfYear(db, unit.id, year)
  const [edition] = plan ? await editionsOfPlans(db, [plan.id]) : []
  const years = await auditYears(db, unit.id)
  const current = auditYearOf(years, unit.id, year)
  const charters = await chartersOf(db, [unit.id])
  const [longTerm] = await longTermPlansFor(db, unit.id, year)
  const {dueOn} = await deadlines(deps, db, {plan: 'comptroller-general/annual-plan-approved-in-september'})
  const read = {
    year,
    due: certain(dueOn('plan', {fiscalYearStartsOn: fiscalYearStart(year)})),
    years: years.map(({fiscalYear}) => fiscalYear),
    things: current.things,
    assessed: current.assessed,
    assessment: current,
    longTerm,
    plan,
    edition,
    items: edition ? (await itemsOf(db, edition.id)).length : 0,
    charter: charters.find(({state}) => state === 'approved') ?? charters[0],
  }
  show(ctx, deps, 'audit/overview', overviewPage(read, readerOf(ctx, deps)))
}
