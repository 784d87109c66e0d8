import type {Deps} from '#core'
import {contentOf, decisionsOf} from '#services/approvals'
import {lastEdition, type Note, showDocument, showIssued} from '#services/documents'
import {type Ctx, panelsOf, queryOf, type Routes, readerOf, show, translatorFor} from '#web'
import {agenciesById} from '../../agencies.ts'
import {editionsIssuedIn} from '../../follow-up/finding/edition/edition.store.ts'
import {editionNote} from '../../follow-up/finding/edition/edition.text.ts'
import {severitiesOn} from '../../follow-up/finding/severity.ts'
import {memoToGovernor} from '../../memorandum.ts'
import {approvalRefs} from '../../paper-refs.ts'
import {isReportedOnPaper} from '../engagement/at-report.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {blocksBefore} from '../engagement/gates.ts'
import {readEngagementFile} from '../engagement/read-engagement.ts'
import {inspectedEngagement} from '../team/inspected.ts'
import {coveringLetter, sendingToAgency} from './covering-letter.paper.ts'
import {distributionPath} from './distribution.ts'
import {draftReportLetter} from './draft-letter.page.ts'
import {paperReportPage, reportPage} from './report.page.ts'
import {reportSheet} from './report.paper.ts'
import {ordersOf, reportsOf} from './report.store.ts'
import {isDecided, reportPath} from './report.ts'
import {reportFormRoutes} from './report-form.routes.ts'
import {sinceDecision, sinceReport} from './report-since.page.ts'

const one = `${engagementsPath}/:id/report`

export function reportRoutes(router: Routes, deps: Deps): void {
  router.get(one, (ctx) => showReport(ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx, deps))
  router.get(`${one}/draft-letter`, (ctx) => showLetter(ctx, deps))
  router.get(`${one}/letter`, (ctx) => showCoveringLetter(ctx, deps))
  reportFormRoutes(router, deps)
}

async function showReport(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const engagement = await inspectedEngagement(ctx, deps)
  if (isReportedOnPaper(engagement)) {
    const panels = await panelsOf(deps, ctx.state.caller, {subject: 'Engagement', id: engagement.id}, ctx.state.lang)
    return show(ctx, deps, 'audit/report/on-paper', paperReportPage(engagement, panels, readerOf(ctx, deps)))
  }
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
  const wanted = Number(queryOf(ctx).edition)
  const [latest, ...sentBack] = await reportsOf(deps.db, engagement.id)
  const earlier = sentBack.find(({edition}) => edition === wanted)
  const approvalRequests = earlier ? await decisionsOf(deps.db, 'Engagement', engagement.id) : []
  const approvalRequest = approvalRequests.find(({id}) => id === earlier?.decisionId)
  if (!approvalRequest)
    return showIssued(ctx, deps, reportSheet, engagement.id, {
      withSeal: true,
      drafting: latest !== undefined && !isDecided(latest),
      since: await sinceReport(deps.db, engagement, translatorFor(ctx)),
    })
  const content = {...approvalRequest, document: contentOf(approvalRequest)}
  const back = reportPath(engagement.id)
  const {proposedOn: day, proposedByName: signerName} = approvalRequest
  const {model} = await memoToGovernor(deps, deps.db, content, {day, back, signerName})
  await showDocument(ctx, deps, 'audit/print', model)
}

async function showLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await inspectedEngagement(ctx, deps)
  const since = (await editionsIssuedIn(deps.db, id)).map((each) => editionNote(each, translatorFor(ctx)))
  await showIssued(ctx, deps, draftReportLetter, id, {since})
}

async function showCoveringLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await inspectedEngagement(ctx, deps)
  const t = translatorFor(ctx)
  const since: Note[] = await sinceDecision(deps.db, id, t)
  const drafting = !(await sendingToAgency(deps.db, id))
  if (drafting || (await lastEdition(deps.db, coveringLetter.name, id)) === 0)
    since.push({text: t(drafting ? 'coveringLetter.unsent' : 'coveringLetter.notArchived'), href: distributionPath(id)})
  await showIssued(ctx, deps, coveringLetter, id, {drafting, since})
}
