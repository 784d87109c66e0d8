// Reads what the pages of an annual plan need, with the same few queries however large the plan is.

import {type Caller, can, type Deps, translator} from '#core'
import {notFound, orNotFound, pluckIds, readJson} from '#lib'
import {loadTimeline} from '#services/history'
import {holidayCalendar} from '#services/settings'
import {fiscalYearOf, type Lang} from '#thai'
import {type Ctx, idParam, loadRecordPanels} from '#web'
import {listApprovalRequestSummaries} from '../../paper-refs.ts'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../../tables.ts'
import {loadAuditorNames} from '../auditor/auditor.store.ts'
import {listLongTermPlansCoveringYear, longTermPlanById} from '../long-term-plan/long-term-audit-plan.store.ts'
import {longTermPlanPath} from '../long-term-plan/long-term-audit-plan.ts'
import {findRiskAssessment} from '../risk/risk-assessment.store.ts'
import {type AnnualPlanPageData, buildPlanWarningNotice} from './annual-audit-plan.page.ts'
import {annualAuditPlans, findAnnualPlanByYear, listAnnualPlanEditions} from './annual-audit-plan.store.ts'
import {
  listDroppedAudits,
  listEngagementsByLineage,
  listUnfinishedAudits,
  loadCarryOverOutcomes,
} from './carry-over.store.ts'
import {listOmittedHighRisks, listPlanEditionItems, loadPlanItemAreas, type PlanItemRow} from './plan-item.store.ts'
import type {MatchablePlanItem} from './plan-matching.ts'
import {
  listDepartingAuditors,
  listPlanStaffWarnings,
  parsePlanItemMonthsAndAuditors,
  withCurrentAuditorCount,
} from './plan-staff.store.ts'
import {loadPlanningBasis} from './planning-basis.store.ts'
import type {PlanningBasis} from './planning-basis.ts'
import {countFiscalYearWorkingDays} from './working-days.ts'

/** Loads the plan whose ID is in the URL, if the user may see it. */
export async function loadRequestedAnnualPlan(ctx: Ctx, deps: Deps): Promise<AnnualAuditPlanTable> {
  return orNotFound(await annualAuditPlans.one(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

export async function loadAnnualPlanPageData(
  deps: Deps,
  caller: Caller,
  plan: AnnualAuditPlanTable,
  {lang, number}: {lang: Lang; number: number | null},
): Promise<AnnualPlanPageData> {
  const {db} = deps
  const inspects = can(caller.ability, 'inspect', 'AnnualAuditPlan', plan)
  const all = await listAnnualPlanEditions(db, [plan.id])
  const editions = inspects ? all : all.filter(({state}) => state === 'approved')
  const edition = editions.find((each) => each.number === number) ?? editions[0]
  if (!edition) throw notFound()
  const planned = await listPlanEditionItems(db, edition.id)
  const items = inspects ? planned : await withoutUnplannedAudits(deps, plan, planned)
  const people = [...new Set(items.flatMap(({auditors}) => readJson(auditors)))]
  const basis = await loadPlanningBasis(db, plan.unitId, plan.fiscalYear)
  return {
    plan,
    edition: await withCurrentAuditorCount(db, plan, edition),
    editions,
    items,
    names: people.length > 0 ? await loadAuditorNames(db, people, edition.approvedOn) : new Map(),
    workingDays: countFiscalYearWorkingDays(plan.fiscalYear, await holidayCalendar(db)),
    basis,
    inner: inspects
      ? {
          ...(await loadInternalDetails(deps, plan, edition, {basis, lang})),
          panels: await loadRecordPanels(deps, caller, {subject: 'AnnualAuditPlan', id: plan.id}, lang),
        }
      : null,
    history: await loadTimeline(deps, caller, 'AnnualAuditPlan', plan.id, lang),
  }
}

/**
 * Removes carried-over audits that were originally ordered outside the plan, so that the published plan does not reveal
 * them to the agencies.
 */
async function withoutUnplannedAudits({db}: Deps, {unitId}: AnnualAuditPlanTable, items: PlanItemRow[]) {
  const lineageIds = items.map(({lineageId}) => lineageId)
  const engagementIds = pluckIds(await listEngagementsByLineage(db, unitId, lineageIds))
  return items.filter(({lineageId}) => !engagementIds.includes(lineageId))
}

async function loadInternalDetails(
  deps: Deps,
  plan: AnnualAuditPlanTable,
  edition: PlanEditionTable,
  {basis, lang}: {basis: PlanningBasis; lang: Lang},
) {
  const {db} = deps
  const {unitId, fiscalYear: year} = plan
  const today = deps.clock.today()
  const longTerm = await listLongTermPlansCoveringYear(db, unitId, year)
  const cited = edition.longTermPlanId ? await longTermPlanById(db, edition.longTermPlanId) : undefined
  return {
    assessment: await findRiskAssessment(db, unitId, year),
    longTerm: cited
      ? {
          href: longTermPlanPath(cited.id),
          name: translator(lang)('audit.plan.longTermOf', {from: cited.fromYear, to: cited.toYear}),
        }
      : null,
    staffWarnings: (await listPlanStaffWarnings(db, plan, edition, today)).map(({key, values}) =>
      translator(lang)(key, values),
    ),
    longTermThere: longTerm.length > 0,
    leftOut: await listOmittedHighRisks(db, edition.id, {unitId, year, highFrom: basis.highFrom}),
    drops: await listDroppedAudits(db, edition.id),
    fates: await loadCarryOverOutcomes(db, unitId, year + 1),
    unfinished: year < fiscalYearOf(today) ? [] : await listUnfinishedAudits(db, unitId, year, today),
    papers: await listApprovalRequestSummaries(db, 'AnnualAuditPlan', plan.id),
  }
}

/**
 * Lists the warnings about the latest edition of an annual audit plan. They are shown on the plan's page and on its
 * submission form.
 */
export async function listAnnualPlanWarnings(deps: Deps, plan: AnnualAuditPlanTable, lang: Lang): Promise<string[]> {
  const {db} = deps
  const t = translator(lang)
  const [edition] = await listAnnualPlanEditions(db, [plan.id])
  if (!edition) return []
  const items = await listPlanEditionItems(db, edition.id)
  const workingDays = countFiscalYearWorkingDays(plan.fiscalYear, await holidayCalendar(db))
  const inner = await loadInternalDetails(deps, plan, edition, {
    basis: await loadPlanningBasis(db, plan.unitId, plan.fiscalYear),
    lang,
  })
  const staffed = items.map((item) => ({...item, ...parsePlanItemMonthsAndAuditors(item)}))
  const objections = buildPlanWarningNotice(
    {plan, edition: await withCurrentAuditorCount(db, plan, edition), items, workingDays, inner},
    await loadPlanItemAreas(db, edition.id),
    await listDepartingAuditors(db, plan, staffed),
    t,
  )
  return [
    ...(objections?.items ?? []).map(({text}) => text),
    ...(workingDays.certain ? [] : [t('audit.plan.holidaysUnknown')]),
  ]
}

type ComparedItem = PlanItemRow & MatchablePlanItem
export type ComparedPlan = {plan: AnnualAuditPlanTable; items: ComparedItem[]} | null

/** Loads the items of this plan and of the previous year's plan for comparison. */
export async function loadCurrentAndPreviousPlans(
  {db}: Deps,
  plan: AnnualAuditPlanTable,
): Promise<{now: NonNullable<ComparedPlan>; before: ComparedPlan}> {
  const itemsFor = async (of: AnnualAuditPlanTable) => {
    const editions = await listAnnualPlanEditions(db, [of.id])
    const shown = editions.find(({state}) => state === 'approved') ?? editions[0]
    if (!shown) return []
    const areasByItem = await loadPlanItemAreas(db, shown.id)
    return (await listPlanEditionItems(db, shown.id)).map((item) => ({
      ...item,
      thing: areasByItem.get(item.id) ?? null,
    }))
  }
  const last = await findAnnualPlanByYear(db, plan.unitId, plan.fiscalYear - 1)
  return {
    now: {plan, items: await itemsFor(plan)},
    before: last ? {plan: last, items: await itemsFor(last)} : null,
  }
}
