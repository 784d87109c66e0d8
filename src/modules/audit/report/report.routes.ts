import {can, inWork, type Parts} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {contentOf, decisionAddress, decisionsOf, proposal} from '#services/approvals'
import {showDocument, showIssued} from '#services/documents'
import {readSetting} from '#services/settings'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type Done,
  formRoute,
  type Given,
  queryOf,
  type Routes,
  show,
  wordsFor,
} from '#web'
import {readForm} from '#web/fields'
import {agencies, agenciesById, agencyOptions} from '../agencies.ts'
import {engagementsAddress} from '../engagement/engagement.ts'
import {blocksBefore} from '../engagement/gates.ts'
import {readEngagementFile} from '../engagement/read-engagement.ts'
import {editionsIssuedIn} from '../finding/edition/edition.store.ts'
import {editionNote} from '../finding/edition/edition.words.ts'
import {severitiesOn} from '../finding/severity.ts'
import {memoToGovernor} from '../memorandum.ts'
import {paperRefs, proposalForm} from '../paper-refs.ts'
import {readerOf} from '../reader.ts'
import {inspectedEngagement} from '../team/inspected.ts'
import {draftReportLetter} from './draft-letter.page.ts'
import {proposeReport, putOrder, removeOrder, writeReport} from './report.actions.ts'
import {crumbsTo, orderForm, reportForm, reportPage} from './report.page.ts'
import {reportPaper, reportSheet} from './report.paper.ts'
import {ordersOf, reportsOf} from './report.store.ts'
import {reportAddress, reportOrder, reportText} from './report.ts'
import {sinceReport} from './report-since.page.ts'

/** Runs a change on the record named by the address. */
const change = changing(inspectedEngagement, reportAddress)

const one = `${engagementsAddress}/:id/report`

export function reportRoutes(router: Routes, parts: Parts): void {
  router.get(one, (ctx) => showReport(ctx as Ctx, parts))
  router.get(`${one}/print`, (ctx) => showPrint(ctx as Ctx, parts))
  router.get(`${one}/draft-letter`, (ctx) => showLetter(ctx as Ctx, parts))
  formRoute(router, {
    path: `${one}/edit`,
    show: (ctx, given) => showWriting(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'report.said.written', (work, id) =>
        writeReport(work, id, readForm(reportText, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/orders/new`,
    action: `${one}/orders`,
    show: (ctx, given) => showOrder(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'report.said.order', (work, id) =>
        putOrder(work, id, readForm(reportOrder, ctx.state.body), null),
      ),
  })
  formRoute(router, {
    path: `${one}/orders/:order/edit`,
    show: (ctx, given) => showOrder(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'report.said.order', (work, id) =>
        putOrder(work, id, readForm(reportOrder, ctx.state.body), String(ctx.params.order)),
      ),
  })
  actionRoute(router, `${one}/orders/:order/removal`, (ctx) =>
    change(ctx, parts, 'report.said.orderRemoved', (work, id) => removeOrder(work, id, String(ctx.params.order))),
  )
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, given) => showProposal(ctx, parts, given),
    submit: (ctx) => submitProposal(ctx, parts),
  })
}

async function showReport(ctx: Ctx, parts: Parts): Promise<void> {
  const {db} = parts
  const engagement = await inspectedEngagement(ctx, parts)
  const today = parts.clock.today()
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
    papers: await paperRefs(db, 'Engagement', engagement.id),
    since: await sinceReport(db, engagement, wordsFor(ctx)),
  }
  show(ctx, parts, 'audit/report/show', reportPage(read, readerOf(ctx, parts)))
}

/** The report as it is now, or an earlier edition as it was sent up. */
async function showPrint(ctx: Ctx, parts: Parts): Promise<void> {
  const engagement = await inspectedEngagement(ctx, parts)
  const asked = Number(queryOf(ctx).edition)
  const [, ...sentBack] = await reportsOf(parts.db, engagement.id)
  const earlier = sentBack.find(({edition}) => edition === asked)
  const papers = earlier ? await decisionsOf(parts.db, 'Engagement', engagement.id) : []
  const paper = papers.find(({id}) => id === earlier?.decisionId)
  if (!paper)
    return showIssued(ctx, parts, reportSheet, engagement.id, {
      since: await sinceReport(parts.db, engagement, wordsFor(ctx)),
    })
  const content = {...paper, document: contentOf(paper)}
  const back = reportAddress(engagement.id)
  const {model} = await memoToGovernor(parts, parts.db, content, {day: paper.proposedOn, back})
  await showDocument(ctx, parts, 'audit/print', model)
}

async function showLetter(ctx: Ctx, parts: Parts): Promise<void> {
  const {id} = await inspectedEngagement(ctx, parts)
  const since = (await editionsIssuedIn(parts.db, id)).map((each) => editionNote(each, wordsFor(ctx)))
  await showIssued(ctx, parts, draftReportLetter, id, {since})
}

/**
 * For those who write the report. Opens only while it can be changed, but a refused form is always shown again with
 * what was typed.
 */
async function drafted(ctx: Ctx, parts: Parts, given: Given) {
  const engagement = await inspectedEngagement(ctx, parts)
  if (!can(ctx.state.caller.ability, 'work', 'Engagement', engagement)) throw forbidden()
  const [report] = await reportsOf(parts.db, engagement.id)
  if (given.values === null && report && report.state !== 'draft') throw conflict('report.problem.notADraft')
  return {engagement, report}
}

async function showWriting(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const ratings = await readSetting(parts.db, 'audit.ratings', parts.clock.today())
  const asked = {...(await drafted(ctx, parts, given)), ratings}
  show(ctx, parts, 'audit/finding/form', reportForm(asked, given, wordsFor(ctx)), given.status)
}

async function showOrder(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {engagement, report} = await drafted(ctx, parts, given)
  if (!report) throw conflict('report.problem.notWritten')
  const order = ctx.params.order ? (await ordersOf(parts.db, report.id)).find(({id}) => id === ctx.params.order) : null
  if (order === undefined) throw notFound()
  const known = agencyOptions(await agencies(parts.db, ctx.state.caller.ability), order?.agencyId ?? null)
  show(ctx, parts, 'form', orderForm({engagement, order, agencies: known}, given, wordsFor(ctx)), given.status)
}

async function showProposal(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const engagement = await inspectedEngagement(ctx, parts)
  if (!can(ctx.state.caller.ability, 'propose', 'Engagement', engagement)) throw forbidden()
  const t = wordsFor(ctx)
  const back = reportAddress(engagement.id)
  const above = [...crumbsTo(engagement, t), {label: t('report.one'), href: back}]
  const asked = {name: t('report.one'), back, above, routes: reportPaper.routes}
  show(ctx, parts, 'form', proposalForm(asked, given, t), given.status)
}

async function submitProposal(ctx: Ctx, parts: Parts): Promise<Done> {
  const {id} = await inspectedEngagement(ctx, parts)
  const location = await inWork(parts, callerOf(ctx), async (work) =>
    decisionAddress(await proposeReport(work, parts, id, readForm(proposal, ctx.state.body))),
  )
  return {location, said: {key: 'audit.said.proposed'}}
}
