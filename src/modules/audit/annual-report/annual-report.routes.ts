import {can, canSome, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {decisionPath, proposal} from '#services/approvals'
import {showIssued} from '#services/documents'
import {timelineFor} from '#services/history'
import {fiscalYearOf} from '#thai'
import {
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
import {ownAuditUnit} from '../own-unit.ts'
import {approvalRefs, proposalForm} from '../paper-refs.ts'
import {readerOf} from '../reader.ts'
import type {AnnualAuditReportTable} from '../tables.ts'
import {beginAnnualReport, proposeAnnualReport, writeAnnualReport} from './annual-report.actions.ts'
import {
  aboveReports,
  annualReportForm,
  annualReportPage,
  annualReportsPage,
  newReportForm,
} from './annual-report.page.ts'
import {annualReportPaper, annualReportSheet} from './annual-report.paper.ts'
import {annualReports, visibleAnnualReports} from './annual-report.store.ts'
import {annualReportPath, annualReportsPath, annualReportText, type Figures, newAnnualReport} from './annual-report.ts'
import {figuresOf} from './annual-report-figures.store.ts'

const one = `${annualReportsPath}/:id`

export function annualReportRoutes(router: Routes, deps: Deps): void {
  router.get(annualReportsPath, (ctx) => showReports(ctx as Ctx, deps))
  formRoute(router, {
    path: `${annualReportsPath}/new`,
    action: annualReportsPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showReport(ctx as Ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) => submitText(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, formState) => showProposal(ctx, deps, formState),
    submit: (ctx) => submitProposal(ctx, deps),
  })
}

async function showReports(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'AnnualAuditReport')) throw notFound()
  const rows = await visibleAnnualReports(deps.db, ability)
  show(ctx, deps, 'list', annualReportsPage(rows, readerOf(ctx, deps)))
}

async function reportOf(ctx: Ctx, deps: Deps): Promise<AnnualAuditReportTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await annualReports.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'draft', 'AnnualAuditReport')) throw forbidden()
  const now = fiscalYearOf(deps.clock.today())
  const there = new Set((await visibleAnnualReports(deps.db, ability)).map(({fiscalYear}) => fiscalYear))
  const years = [now, now - 1, now - 2, now - 3].filter((year) => !there.has(year))
  show(ctx, deps, 'form', newReportForm(years, formState, translatorFor(ctx)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'AnnualAuditReport')
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    annualReportPath(await beginAnnualReport(tx, unit.id, readForm(newAnnualReport, ctx.state.body).year)),
  )
  return {location, flash: {key: 'annualReport.said.begun'}, created: true}
}

async function showReport(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await reportOf(ctx, deps)
  const {id, unitId, fiscalYear} = row
  const read = {
    row,
    figures: row.figures
      ? (JSON.parse(row.figures) as Figures)
      : await figuresOf(deps.db, unitId, fiscalYear, deps.clock.today()),
    papers: await approvalRefs(deps.db, 'AnnualAuditReport', id),
    panels: await panelsOf(deps, caller, {subject: 'AnnualAuditReport', id}, lang),
    history: await timelineFor(deps, caller, 'AnnualAuditReport', id, lang),
  }
  show(ctx, deps, 'audit/annual-report/show', annualReportPage(read, readerOf(ctx, deps)))
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await reportOf(ctx, deps)
  await showIssued(ctx, deps, annualReportSheet, id)
}

/** Opens only while the report can be changed, but a refused form is always shown again with what was typed. */
async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await reportOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'draft', 'AnnualAuditReport', row)) throw forbidden()
  if (formState.values === null && row.state !== 'draft') throw conflict('annualReport.problem.notADraft')
  show(ctx, deps, 'audit/finding/form', annualReportForm(row, formState, translatorFor(ctx)), formState.status)
}

async function submitText(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await reportOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await writeAnnualReport(tx, id, readForm(annualReportText, ctx.state.body))
    return annualReportPath(id)
  })
  return {location, flash: {key: 'audit.said.edited'}}
}

async function showProposal(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await reportOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'propose', 'AnnualAuditReport', row)) throw forbidden()
  const t = translatorFor(ctx)
  const back = annualReportPath(row.id)
  const name = t('annualReport.ofYear', {year: row.fiscalYear})
  const above = [...aboveReports(t), {label: name, href: back}]
  show(
    ctx,
    deps,
    'form',
    proposalForm({name, back, above, routes: annualReportPaper.routes}, formState, t),
    formState.status,
  )
}

async function submitProposal(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await reportOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    decisionPath(await proposeAnnualReport(tx, deps, id, readForm(proposal, ctx.state.body))),
  )
  return {location, flash: {key: 'audit.said.proposed'}}
}
