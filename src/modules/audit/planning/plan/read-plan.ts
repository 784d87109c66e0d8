// Reads what the pages of an annual plan need, with the same few queries however large the plan is.

import {type Caller, can, type Deps, translator} from '#core'
import {idsOf, notFound, orNotFound, readJson} from '#lib'
import {timelineFor} from '#services/history'
import {holidayCalendar} from '#services/settings'
import {fiscalYearOf, type Lang} from '#thai'
import {type Ctx, idParam, panelsOf} from '#web'
import {approvalRefs} from '../../paper-refs.ts'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../../tables.ts'
import {auditorNames} from '../auditor/auditor.store.ts'
import {longTermPlanById, longTermPlansFor} from '../long-term-plan/long-term-audit-plan.store.ts'
import {longTermPlanPath} from '../long-term-plan/long-term-audit-plan.ts'
import {assessmentOf} from '../risk/risk-assessment.store.ts'
import {objectionsTo, type PlanRead} from './annual-audit-plan.page.ts'
import {editionsOfPlans, planOfYear, plans} from './annual-audit-plan.store.ts'
import {dropsOf, engagementsOfLineages, fatesIn, unfinishedAudits} from './carry-over.store.ts'
import {itemsOf, leftOutOf, type PlanItemRow, thingsOfItems} from './plan-item.store.ts'
import type {Matched} from './plan-matching.ts'
import {leaversOf, listsOf, staffWarnings, withHeadcount} from './plan-staff.store.ts'
import {basisOfYear} from './planning-basis.store.ts'
import type {PlanningBasis} from './planning-basis.ts'
import {workingDaysOf} from './working-days.ts'

/** Loads the plan whose ID is in the URL, if the user may see it. */
export async function planOf(ctx: Ctx, deps: Deps): Promise<AnnualAuditPlanTable> {
  return orNotFound(await plans.one(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

export async function readPlan(
  deps: Deps,
  caller: Caller,
  plan: AnnualAuditPlanTable,
  {lang, number}: {lang: Lang; number: number | null},
): Promise<PlanRead> {
  const {db} = deps
  const inspects = can(caller.ability, 'inspect', 'AnnualAuditPlan', plan)
  const all = await editionsOfPlans(db, [plan.id])
  const editions = inspects ? all : all.filter(({state}) => state === 'approved')
  const edition = editions.find((each) => each.number === number) ?? editions[0]
  if (!edition) throw notFound()
  const planned = await itemsOf(db, edition.id)
  const items = inspects ? planned : await withoutSpecial(deps, plan, planned)
  const people = [...new Set(items.flatMap(({auditors}) => readJson(auditors)))]
  const basis = await basisOfYear(db, plan.unitId, plan.fiscalYear)
  return {
    plan,
    edition: await withHeadcount(db, plan, edition),
    editions,
    items,
    names: people.length > 0 ? await auditorNames(db, people, edition.approvedOn) : new Map(),
    workingDays: workingDaysOf(plan.fiscalYear, await holidayCalendar(db)),
    basis,
    inner: inspects
      ? {
          ...(await innerOf(deps, plan, edition, {basis, lang})),
          panels: await panelsOf(deps, caller, {subject: 'AnnualAuditPlan', id: plan.id}, lang),
        }
      : null,
    history: await timelineFor(deps, caller, 'AnnualAuditPlan', plan.id, lang),
  }
}

/**
 * Removes carried-over audits that were originally ordered outside the plan, so that the published plan does not reveal
 * them to the agencies.
 */
async function withoutSpecial({db}: Deps, {unitId}: AnnualAuditPlanTable, items: PlanItemRow[]) {
  const lineageIds = items.map(({lineageId}) => lineageId)
  const engagementIds = idsOf(await engagementsOfLineages(db, unitId, lineageIds))
  return items.filter(({lineageId}) => !engagementIds.includes(lineageId))
}

async function innerOf(
  deps: Deps,
  plan: AnnualAuditPlanTable,
  edition: PlanEditionTable,
  {basis, lang}: {basis: PlanningBasis; lang: Lang},
) {
  const {db} = deps
  const {unitId, fiscalYear: year} = plan
  const today = deps.clock.today()
  const longTerm = await longTermPlansFor(db, unitId, year)
  const cited = edition.longTermPlanId ? await longTermPlanById(db, edition.longTermPlanId) : undefined
  return {
    assessment: await assessmentOf(db, unitId, year),
    longTerm: cited
      ? {
          href: longTermPlanPath(cited.id),
          name: translator(lang)('audit.plan.longTermOf', {from: cited.fromYear, to: cited.toYear}),
        }
      : null,
    staffWarnings: (await staffWarnings(db, plan, edition, today)).map(({key, values}) =>
      translator(lang)(key, values),
    ),
    longTermThere: longTerm.length > 0,
    leftOut: await leftOutOf(db, edition.id, {unitId, year, highFrom: basis.highFrom}),
    drops: await dropsOf(db, edition.id),
    fates: await fatesIn(db, unitId, year + 1),
    unfinished: year < fiscalYearOf(today) ? [] : await unfinishedAudits(db, unitId, year, today),
    papers: await approvalRefs(db, 'AnnualAuditPlan', plan.id),
  }
}

/** Lists the warnings about the latest edition that the plan's page and its submission form show. */
export async function planWarnings(deps: Deps, plan: AnnualAuditPlanTable, lang: Lang): Promise<string[]> {
  const {db} = deps
  const t = translator(lang)
  const [edition] = await editionsOfPlans(db, [plan.id])
  if (!edition) return []
  const items = await itemsOf(db, edition.id)
  const workingDays = workingDaysOf(plan.fiscalYear, await holidayCalendar(db))
  const inner = await innerOf(deps, plan, edition, {basis: await basisOfYear(db, plan.unitId, plan.fiscalYear), lang})
  const staffed = items.map((item) => ({...item, ...listsOf(item)}))
  const objections = objectionsTo(
    {plan, edition: await withHeadcount(db, plan, edition), items, workingDays, inner},
    await thingsOfItems(db, edition.id),
    await leaversOf(db, plan, staffed),
    t,
  )
  return [
    ...(objections?.items ?? []).map(({text}) => text),
    ...(workingDays.certain ? [] : [t('audit.plan.holidaysUnknown')]),
  ]
}

type ComparedItem = PlanItemRow & Matched
export type Compared = {plan: AnnualAuditPlanTable; items: ComparedItem[]} | null

/** Loads the items of this plan and of the previous year's plan for comparison. */
export async function readComparison(
  {db}: Deps,
  plan: AnnualAuditPlanTable,
): Promise<{now: NonNullable<Compared>; before: Compared}> {
  const itemsFor = async (of: AnnualAuditPlanTable) => {
    const editions = await editionsOfPlans(db, [of.id])
    const shown = editions.find(({state}) => state === 'approved') ?? editions[0]
    if (!shown) return []
    const things = await thingsOfItems(db, shown.id)
    return (await itemsOf(db, shown.id)).map((item) => ({...item, thing: things.get(item.id) ?? null}))
  }
  const last = await planOfYear(db, plan.unitId, plan.fiscalYear - 1)
  return {
    now: {plan, items: await itemsFor(plan)},
    before: last ? {plan: last, items: await itemsFor(last)} : null,
  }
}
