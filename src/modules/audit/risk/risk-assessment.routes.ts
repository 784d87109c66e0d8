import {can, canSome, type Deps, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {letterheadOf, memo, officeNames, postOf} from '#services/approvals'
import {showDocument} from '#services/documents'
import {fiscalYearOf} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  panelsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {agenciesById} from '../agencies.ts'
import {auditYearOf, auditYears} from '../audit-year.store.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {basesOf, basisOfYear} from '../plan/planning-basis.store.ts'
import {boundsOf, newBasis} from '../plan/planning-basis.ts'
import {readerOf} from '../reader.ts'
import {assertYearOpen, auditableOf} from '../universe/auditable.routes.ts'
import {auditablesOfYear} from '../universe/auditable.store.ts'
import {auditablePath, readUniverseFilter, universePath} from '../universe/auditable.ts'
import {filtered, pageSize, rankAuditables} from '../universe/auditable-list.store.ts'
import {concludeAssessment, giveOpinion, reopenAssessment, settleBasis} from './risk-assessment.actions.ts'
import {riskPage} from './risk-assessment.page.ts'
import {riskDocument} from './risk-assessment.paper.ts'
import {heatOf, opinionsOf} from './risk-assessment.store.ts'
import {conclusion, newOpinion, reopening, riskPath} from './risk-assessment.ts'
import {basisForm, conclusionForm, opinionForm} from './risk-form.page.ts'
import {groundsOf} from './risk-grounds.store.ts'

export function riskRoutes(router: Routes, deps: Deps): void {
  router.get(riskPath, (ctx) => showRisk(ctx as Ctx, deps))
  router.get(`${riskPath}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  formRoute(router, {
    path: `${riskPath}/conclusion`,
    show: (ctx, formState) => showConclusion(ctx, deps, formState),
    submit: (ctx) => submitConclusion(ctx, deps),
  })
  actionRoute(router, `${riskPath}/reopening/:year`, (ctx) => submitReopening(ctx, deps))
  formRoute(router, {
    path: `${riskPath}/basis`,
    show: (ctx, formState) => showBasis(ctx, deps, formState),
    submit: (ctx) => submitBasis(ctx, deps),
  })
  formRoute(router, {
    path: `${universePath}/:id/risk`,
    show: (ctx, formState) => showOpinion(ctx, deps, formState),
    submit: (ctx) => submitOpinion(ctx, deps),
  })
}

export async function requestedYear(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'RiskAssessment')) throw notFound()
  const unit = await ownAuditUnit(deps.db, ability, 'read', 'RiskAssessment')
  const {year} = readUniverseFilter(
    {...(ctx.query as Record<string, string>), ...(ctx.state.body as Record<string, string>)},
    fiscalYearOf(deps.clock.today()),
  )
  return {unit, year, basis: await basisOfYear(deps.db, unit.id, year)}
}

/** What other modules know of the risks of all agencies, or of one. */
export const riskPanels = (ctx: Ctx, deps: Deps, subject: 'RiskAssessment' | 'AuditedAgency', id: string) =>
  panelsOf(deps, ctx.state.caller, {subject, id}, ctx.state.lang)

/** A place in the ranking: the risk, the id, and how many items come before it. */
function readRank(after: unknown) {
  const [, risk, id, before] = /^(\d{1,4})\.([0-9A-HJKMNP-TV-Z]{26})\.(\d{1,7})$/.exec(String(after ?? '')) ?? []
  return risk && id ? {risk: Number(risk), id, before: Number(before)} : null
}

async function showRisk(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const {unit, year, basis} = await requestedYear(ctx, deps)
  const from = readRank(ctx.query.after)
  const where = filtered({year}, unit.id, boundsOf(basis))
  const years = await auditYears(deps.db, unit.id)
  const current = auditYearOf(years, unit.id, year)
  const model = riskPage(
    {
      unitId: unit.id,
      year,
      basis,
      years: years.map(({fiscalYear}) => fiscalYear),
      assessment: current,
      heat: await heatOf(deps.db, current),
      agencies: await agenciesById(deps.db, ability),
      rows: await rankAuditables(deps.db, ability, where, {from, limit: pageSize + 1}),
      before: from?.before ?? 0,
    },
    readerOf(ctx, deps),
  )
  show(ctx, deps, 'audit/risk/index', {...model, panels: await riskPanels(ctx, deps, 'RiskAssessment', unit.id)})
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {unit, year} = await requestedYear(ctx, deps)
  const names = await officeNames(deps, deps.db, unit.id)
  const to = postOf('governor', names)
  const from = await letterheadOf(deps, deps.db, unit.id)
  const document = await riskDocument(deps.db, unit, year)
  const title = `รายงานผลการประเมินความเสี่ยงเพื่อวางแผนการตรวจสอบ ปีงบประมาณ พ.ศ. ${year}`
  const sheet = memo({title, day: deps.clock.today(), to, from, document})
  await showDocument(ctx, deps, 'audit/print', {
    ...sheet,
    signer: postOf('unit-head', names),
    back: `${riskPath}?year=${year}`,
  })
}

async function showConclusion(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {unit, year} = await requestedYear(ctx, deps)
  if (!can(ctx.state.caller.ability, 'conclude', 'RiskAssessment', {unitId: unit.id})) throw forbidden()
  const assessment = auditYearOf(await auditYears(deps.db, unit.id), unit.id, year)
  show(ctx, deps, 'form', conclusionForm(assessment, formState, translatorFor(ctx)), formState.status)
}

async function submitConclusion(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'conclude', 'RiskAssessment')
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const input = readForm(conclusion, ctx.state.body)
    await concludeAssessment(tx, unit.id, input)
    return `${riskPath}?year=${input.year}`
  })
  return {location, flash: {key: 'audit.said.concluded'}}
}

async function submitReopening(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'conclude', 'RiskAssessment')
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const input = readForm(reopening, {year: String(ctx.params.year)})
    await reopenAssessment(tx, unit.id, input)
    return `${riskPath}?year=${input.year}`
  })
  return {location, flash: {key: 'audit.said.reopened'}}
}

async function showBasis(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {unit, year, basis} = await requestedYear(ctx, deps)
  if (!can(ctx.state.caller.ability, 'settle', 'PlanningBasis', {unitId: unit.id})) throw forbidden()
  const rows = await basesOf(deps.db, unit.id)
  show(ctx, deps, 'form', basisForm({basis, year, rows}, formState, translatorFor(ctx)), formState.status)
}

async function submitBasis(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'settle', 'PlanningBasis')
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const input = readForm(newBasis, ctx.state.body)
    await settleBasis(tx, unit.id, input)
    return `${riskPath}?year=${input.fromYear}`
  })
  return {location, flash: {key: 'audit.said.settled'}}
}

async function showOpinion(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {caller} = ctx.state
  const row = await auditableOf(ctx, deps)
  if (!can(caller.ability, 'draft', 'Auditable', row)) throw forbidden()
  await assertYearOpen(deps, row, formState)
  const own = (await opinionsOf(deps.db, row.id)).find(({accountId}) => accountId === caller.actor.accountId)
  const basis = await basisOfYear(deps.db, row.unitId, row.fiscalYear)
  const things = await auditablesOfYear(deps.db, row.unitId, row.fiscalYear)
  const [grounds] = await groundsOf(deps.db, {...row, scale: basis.scale, things}, [row])
  if (!grounds) throw notFound()
  const officeId = (await agenciesById(deps.db, caller.ability)).get(row.agencyId)?.officeId ?? row.agencyId
  const panels = await riskPanels(ctx, deps, 'AuditedAgency', officeId)
  const page = opinionForm({row, basis, own, grounds}, formState, translatorFor(ctx))
  show(ctx, deps, 'audit/risk/opinion', {...page, panels}, formState.status)
}

async function submitOpinion(ctx: Ctx, deps: Deps): Promise<Done> {
  const row = await auditableOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const basis = await basisOfYear(tx.db, row.unitId, row.fiscalYear)
    await giveOpinion(tx, row.id, readForm(newOpinion(basis), ctx.state.body))
    return auditablePath(row.id)
  })
  return {location, flash: {key: 'audit.said.scored'}}
}
