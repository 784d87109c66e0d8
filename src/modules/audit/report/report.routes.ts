import {can, type Deps, transact} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {contentOf, decisionPath, decisionsOf, proposal} from '#services/approvals'
import {showDocument, showIssued} from '#services/documents'
import {readSetting} from '#services/settings'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {agencies, agenciesById, agencyOptions} from '../agencies.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {blocksBefore} from '../engagement/gates.ts'
import {readEngagementFile} from '../engagement/read-engagement.ts'
import {editionsIssuedIn} from '../finding/edition/edition.store.ts'
import {editionNote} from '../finding/edition/edition.text.ts'
import {severitiesOn} from '../finding/severity.ts'
import {memoToGovernor} from '../memorandum.ts'
import {approvalRefs, proposalForm} from '../paper-refs.ts'
import {readerOf} from '../reader.ts'
import {inspectedEngagement} from '../team/inspected.ts'
import {draftReportLetter} from './draft-letter.page.ts'
import {proposeReport, putOrder, removeOrder, writeReport} from './report.actions.ts'
import {crumbsTo, orderForm, reportForm, reportPage} from './report.page.ts'
import {reportPaper, reportSheet} from './report.paper.ts'
import {ordersOf, reportsOf} from './report.store.ts'
import {reportOrder, reportPath, reportText} from './report.ts'
import {sinceReport} from './report-since.page.ts'

/** Runs a change on the record named by the address. */
const change = changing(inspectedEngagement, reportPath)

const one = `${engagementsPath}/:id/report`

export function reportRoutes(router: Routes, deps: Deps): void {
  router.get(one, (ctx) => showReport(ctx as Ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, deps))
  router.get(`${one}/draft-letter`, (ctx) => showLetter(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    show: (ctx, formState) => showWriting(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'report.said.written', (tx, id) => writeReport(tx, id, readForm(reportText, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/orders/new`,
    action: `${one}/orders`,
    show: (ctx, formState) => showOrder(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'report.said.order', (tx, id) => putOrder(tx, id, readForm(reportOrder, ctx.state.body), null)),
  })
  formRoute(router, {
    path: `${one}/orders/:order/edit`,
    show: (ctx, formState) => showOrder(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'report.said.order', (tx, id) =>
        putOrder(tx, id, readForm(reportOrder, ctx.state.body), String(ctx.params.order)),
      ),
  })
  actionRoute(router, `${one}/orders/:order/removal`, (ctx) =>
    change(ctx, deps, 'report.said.orderRemoved', (tx, id) => removeOrder(tx, id, String(ctx.params.order))),
  )
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, formState) => showProposal(ctx, deps, formState),
    submit: (ctx) => submitProposal(ctx, deps),
  })
}

async function showReport(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const engagement = await inspectedEngagement(ctx, deps)
  const today = deps.clock.today()
  const file = await readEngagementFile(db, engagement, today)
  const reports = await reportsOf(db, engagement.id)
  const read = {
    engagement,
    file,
    reports,
    orders: reports[0] ? await ordersOf(db, reports[0].id) : [],
    names: await agenciesById(db, ctx.state.caller.ability),
    severities: await severitiesOn(db, today),
    blocks: blocksBefore('final-report', file, today),
    papers: await approvalRefs(db, 'Engagement', engagement.id),
    since: await sinceReport(db, engagement, translatorFor(ctx)),
  }
  show(ctx, deps, 'audit/report/show', reportPage(read, readerOf(ctx, deps)))
}

/** The report as it is now, or an earlier edition as it was sent up. */
async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await inspectedEngagement(ctx, deps)
  const asked = Number(queryOf(ctx).edition)
  const [, ...sentBack] = await reportsOf(deps.db, engagement.id)
  const earlier = sentBack.find(({edition}) => edition === asked)
  const papers = earlier ? await decisionsOf(deps.db, 'Engagement', engagement.id) : []
  const paper = papers.find(({id}) => id === earlier?.decisionId)
  if (!paper)
    return showIssued(ctx, deps, reportSheet, engagement.id, {
      since: await sinceReport(deps.db, engagement, translatorFor(ctx)),
    })
  const content = {...paper, document: contentOf(paper)}
  const back = reportPath(engagement.id)
  const {model} = await memoToGovernor(deps, deps.db, content, {day: paper.proposedOn, back})
  await showDocument(ctx, deps, 'audit/print', model)
}

async function showLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await inspectedEngagement(ctx, deps)
  const since = (await editionsIssuedIn(deps.db, id)).map((each) => editionNote(each, translatorFor(ctx)))
  await showIssued(ctx, deps, draftReportLetter, id, {since})
}

/**
 * For those who write the report. Opens only while it can be changed, but a refused form is always shown again with
 * what was typed.
 */
async function drafted(ctx: Ctx, deps: Deps, formState: FormState) {
  const engagement = await inspectedEngagement(ctx, deps)
  if (!can(ctx.state.caller.ability, 'work', 'Engagement', engagement)) throw forbidden()
  const [report] = await reportsOf(deps.db, engagement.id)
  if (formState.values === null && report && report.state !== 'draft') throw conflict('report.problem.notADraft')
  return {engagement, report}
}

async function showWriting(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const ratings = await readSetting(deps.db, 'audit.ratings', deps.clock.today())
  const params = {...(await drafted(ctx, deps, formState)), ratings}
  show(ctx, deps, 'audit/finding/form', reportForm(params, formState, translatorFor(ctx)), formState.status)
}

async function showOrder(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {engagement, report} = await drafted(ctx, deps, formState)
  if (!report) throw conflict('report.problem.notWritten')
  const order = ctx.params.order ? (await ordersOf(deps.db, report.id)).find(({id}) => id === ctx.params.order) : null
  if (order === undefined) throw notFound()
  const known = agencyOptions(await agencies(deps.db, ctx.state.caller.ability), order?.agencyId ?? null)
  show(
    ctx,
    deps,
    'form',
    orderForm({engagement, order, agencies: known}, formState, translatorFor(ctx)),
    formState.status,
  )
}

async function showProposal(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await inspectedEngagement(ctx, deps)
  if (!can(ctx.state.caller.ability, 'propose', 'Engagement', engagement)) throw forbidden()
  const t = translatorFor(ctx)
  const back = reportPath(engagement.id)
  const above = [...crumbsTo(engagement, t), {label: t('report.one'), href: back}]
  const params = {name: t('report.one'), back, above, routes: reportPaper.routes}
  show(ctx, deps, 'form', proposalForm(params, formState, t), formState.status)
}

async function submitProposal(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await inspectedEngagement(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    decisionPath(await proposeReport(tx, deps, id, readForm(proposal, ctx.state.body))),
  )
  return {location, flash: {key: 'audit.said.proposed'}}
}
