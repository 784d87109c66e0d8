// Routes for an engagement's report: its page and printouts, and the forms that edit its text and orders and submit it.
import {type Action, can, type Deps, type Translate, translator} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {contentOf, decisionsOf, isIssuedState} from '#services/approvals'
import {lastEdition, type Note, showDocument, showDraft, showIssued, signerNote} from '#services/documents'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  correctionReason,
  formGroup,
  panelsOf,
  queryOf,
  type Routes,
  readerOf,
  show,
  translatorFor,
} from '#web'
import {agencies, agenciesById, agencyOptions} from '../../agencies.ts'
import {answersIn} from '../../follow-up/finding/answer/answer.store.ts'
import {editionsIssuedIn} from '../../follow-up/finding/edition/edition.store.ts'
import {editionNote} from '../../follow-up/finding/edition/edition.text.ts'
import {wordOptions} from '../../follow-up/finding/finding.fields.ts'
import {findingName} from '../../follow-up/finding/finding.page.ts'
import {findingsOf} from '../../follow-up/finding/finding.store.ts'
import {isFollowedUp} from '../../follow-up/finding/follow-up/follow-up.ts'
import {severitiesOn} from '../../follow-up/finding/severity.ts'
import {memoToGovernor} from '../../memorandum.ts'
import {approvalRefs, auditProposal} from '../../paper-refs.ts'
import {recordNotes} from '../../signer-notes.ts'
import type {EngagementReportTable} from '../../tables.ts'
import {isReportedOnPaper} from '../engagement/at-report.ts'
import {isConsulting} from '../engagement/engagement.ts'
import {blocksBefore} from '../engagement/gates.ts'
import {readEngagementFile} from '../engagement/read-engagement.ts'
import {inspectedEngagement} from '../team/inspected.ts'
import {coveringLetter, sendingToAgency} from './covering-letter.paper.ts'
import {distributionPath} from './distribution.ts'
import {draftReportLetter, isDraftLetterOpen} from './draft-letter.page.ts'
import {recordWrittenDay} from './order.actions.ts'
import {dropRevision, proposeReport, putOrder, removeOrder, reviseReport, writeReport} from './report.actions.ts'
import {orderFields, reportFields, submittedOn, writtenDayFields} from './report.fields.ts'
import {crumbsTo, paperReportPage, reportPage} from './report.page.ts'
import {reportApproval, reportSheet} from './report.paper.ts'
import {ordersOf, reportsOf} from './report.store.ts'
import {draftedOrder, isAbout, isDecided, reportPath} from './report.ts'
import {sinceDecision, sinceReport} from './report-since.page.ts'

const one = reportPath(':id')

type Reported = Awaited<ReturnType<typeof withReport>>

const page = ({title}: Reported) => ({lead: title})

function requireDraft({report, atReport}: Reported): void {
  if (isReportedOnPaper({atReport}) || (report && report.state !== 'draft')) throw conflict('report.problem.notADraft')
}

export function reportRoutes(router: Routes, deps: Deps): void {
  router.get(one, (ctx) => showReport(ctx, deps))
  router.get(`${one}/print`, (ctx) => showPrint(ctx, deps))
  router.get(`${one}/draft-letter`, (ctx) => showLetter(ctx, deps))
  router.get(`${one}/letter`, (ctx) => showCoveringLetter(ctx, deps))

  const form = formGroup(router, deps, {
    messages: 'report',
    keyOf: (name) => `report.${name}`,
    load: (ctx) => withReport(ctx, deps, 'work'),
    above: (engagement, t) => [...crumbsTo(engagement, t), {label: t('report.one'), href: reportPath(engagement.id)}],
  })
  form('write', {
    path: `${one}/edit`,
    requireOpen: requireDraft,
    fields: reportFields,
    async widgets(engagement) {
      if (isConsulting(engagement)) return {rating: null}
      const ratings = await readSetting(deps.db, 'audit.ratings', deps.clock.today())
      return {rating: {options: wordOptions(ratings, engagement.report?.rating)}}
    },
    merges: true,
    values: ({report}) => report,
    version: ({report}) => report?.version ?? 0,
    page,
    view: 'audit/finding/form',
    async model(_, shown, ctx) {
      const theirs = shown.state.detail.theirs as EngagementReportTable | undefined
      return {
        ...(await shown.page()),
        theirs: theirs && !shown.state.merge ? textsOf(theirs, translatorFor(ctx)) : null,
      }
    },
    run: (tx, {id}, input, {version}) => writeReport(tx, id, {...input, version}),
    flash: 'report.said.written',
  })
  for (const [name, path, postTo] of [
    ['order', 'orders/new', 'orders'],
    ['orderEdit', 'orders/:order/edit', 'orders/:order/edit'],
  ] as const)
    form(name, {
      path: `${one}/${path}`,
      postTo: `${one}/${postTo}`,
      load: (ctx) => withOrder(ctx, deps),
      requireOpen(engagement) {
        requireDraft(engagement)
        if (!engagement.report)
          throw conflict('report.problem.notWritten', {remedy: {label: 'report.one', href: reportPath(engagement.id)}})
      },
      fields: orderFields,
      widgets: async ({id, order, agencyId}, t) => ({
        findings: await findingChoices(deps, id, t),
        agencyId: {
          options: agencyOptions(await agencies(deps.db), order?.agencyId ?? agencyId),
        },
      }),
      values: ({order, agencyId}) => order ?? {agencyId},
      suggest: ({id, report, order}) => (report && !order ? nextOrder(deps, id, report.id) : null),
      page,
      run: (tx, {id}, input, {ctx}) => putOrder(tx, id, input, ctx.params.order ?? null),
      flash: 'report.said.order',
    })
  form('writtenDay', {
    path: `${one}/orders/:order/day`,
    load: (ctx) => withOrder(ctx, deps, 'propose'),
    requireOpen({report}) {
      if (report?.state !== 'ordered') throw conflict('report.problem.notOrdered')
    },
    fields: writtenDayFields,
    values: ({order, report}) => ({writtenDay: order?.writtenDay, reason: report?.governorWords}),
    page: ({order}) => ({lead: order?.what ?? ''}),
    run: (tx, {id}, input, {param}) => recordWrittenDay(tx, id, param('order'), input),
  })
  form('removeOrder', {
    postTo: `${one}/orders/:order/removal`,
    run: (tx, {id}, _, {param}) => removeOrder(tx, id, param('order')),
    flash: 'report.said.orderRemoved',
  })
  for (const [name, path, action] of [
    ['revision', 'revision', reviseReport],
    ['revisionDrop', 'revision/removal', dropRevision],
  ] as const)
    form(name, {
      path: `${one}/${path}`,
      load: (ctx) => withReport(ctx, deps, 'propose'),
      fields: {reason: correctionReason},
      run: (tx, {id}, {reason}) => action(tx, id, reason),
    })
  const proposal = auditProposal(
    reportApproval,
    reportSheet.name,
    (_: Reported, t) => t('report.one'),
    ({report}) => report?.state === 'draft',
  )
  form('proposal', {
    path: `${one}/proposal`,
    load: (ctx) => withReport(ctx, deps, 'propose'),
    ...proposal,
    fields: {route: proposal.fields.route, note: proposal.fields.note, submittedOn},
    run: (tx, {id}, input) => proposeReport(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
}

const textsOf = ({summary, rating}: EngagementReportTable, t: Translate) => [
  {label: t('report.summary'), text: summary},
  ...(rating ? [{label: t('report.rating'), text: rating}] : []),
]

/** Loads the engagement with the latest version of its report, and requires the permission for `action`. */
async function withReport(ctx: Ctx, deps: Deps, action: Action<'Engagement'>) {
  const engagement = await inspectedEngagement(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Engagement', engagement)) throw forbidden()
  return {...engagement, report: (await reportsOf(deps.db, engagement.id)).at(0)}
}

async function withOrder(ctx: Ctx, deps: Deps, action: Action<'Engagement'> = 'work') {
  const engagement = await withReport(ctx, deps, action)
  if (!engagement.report || !ctx.params.order) return {...engagement, order: null}
  const order = (await ordersOf(deps.db, engagement.report.id)).find(({id}) => id === ctx.params.order)
  if (!order) throw notFound()
  return {...engagement, order}
}

async function findingChoices({db}: Deps, engagementId: string, t: Translate) {
  const options = (await findingsOf(db, engagementId)).map((row) => ({value: row.id, label: findingName(row, t)}))
  return options.length > 0 ? {options} : null
}

/** Suggests an order for the first open finding that has a recommendation but no order yet. */
async function nextOrder({db, clock}: Deps, engagementId: string, reportId: string) {
  const orders = await ordersOf(db, reportId)
  const finding = (await findingsOf(db, engagementId))
    .filter(isFollowedUp)
    .find((row) => row.recommendation && !orders.some((order) => isAbout(order, row)))
  if (!finding) return null
  const response = (await answersIn(db, engagementId)).findLast(({findingId}) => findingId === finding.id)
  return draftedOrder(finding, response ?? null, clock.today())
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
    names: await agenciesById(db),
    severities: await severitiesOn(db, today),
    blocks: blocksBefore('final-report', file, today),
    papers: await approvalRefs(db, 'Engagement', engagement.id),
    since: await sinceReport(db, engagement, translatorFor(ctx)),
  }
  show(ctx, deps, 'audit/report/show', reportPage(read, readerOf(ctx, deps)))
}

/** Shows the printable report: the current version, or an earlier version as it was submitted. */
async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await inspectedEngagement(ctx, deps)
  const wanted = Number(queryOf(ctx).edition)
  const [latest, ...sentBack] = await reportsOf(deps.db, engagement.id)
  const earlier = sentBack.find(({edition}) => edition === wanted)
  const approvalRequests = earlier ? await decisionsOf(deps.db, 'Engagement', engagement.id) : []
  const approvalRequest = approvalRequests.find(({id}) => id === earlier?.decisionId)
  if (!approvalRequest) {
    const drafting = latest !== undefined && !isDecided(latest)
    const since: Note[] = await sinceReport(deps.db, engagement, translatorFor(ctx))
    if (drafting) since.push(...(await recordNotes(ctx, deps, 'Engagement', engagement.id)))
    if (latest?.state === 'draft') {
      const today = deps.clock.today()
      const blocks = blocksBefore('final-report', await readEngagementFile(deps.db, engagement, today), today)
      since.push(...blocks.map(({message, href}) => signerNote(translatorFor(ctx), message, href)))
    }
    return showIssued(ctx, deps, reportSheet, engagement.id, {withSeal: true, drafting, since})
  }
  const content = {...approvalRequest, document: contentOf(approvalRequest)}
  const back = reportPath(engagement.id)
  const {proposedOn: day, proposedByName: signerName} = approvalRequest
  const {model} = await memoToGovernor(deps, deps.db, content, {day, back, signerName})
  if (!isIssuedState(approvalRequest.state)) return showDraft(ctx, deps, 'audit/print', model)
  await showDocument(ctx, deps, 'audit/print', model)
}

async function showLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await inspectedEngagement(ctx, deps)
  const {id} = engagement
  const since: Note[] = (await editionsIssuedIn(deps.db, id)).map((each) => editionNote(each, translatorFor(ctx)))
  const drafting = isDraftLetterOpen(engagement)
  if (drafting) since.push(...(await recordNotes(ctx, deps, 'Engagement', id)))
  await showIssued(ctx, deps, draftReportLetter, id, {since, drafting})
}

async function showCoveringLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {id} = await inspectedEngagement(ctx, deps)
  const t = translatorFor(ctx)
  const drafting = !(await sendingToAgency(deps.db, id))
  const printed = drafting ? await sinceDecision(deps.db, id, translator('th')) : []
  const since = (await sinceDecision(deps.db, id, t)).map((note, at): Note => {
    const forSigner = printed[at]?.text
    return forSigner ? {...note, forSigner} : note
  })
  if (drafting) since.push(...(await recordNotes(ctx, deps, 'Engagement', id)))
  if (drafting || (await lastEdition(deps.db, coveringLetter.name, id)) === 0)
    since.push({text: t(drafting ? 'coveringLetter.unsent' : 'coveringLetter.notArchived'), href: distributionPath(id)})
  await showIssued(ctx, deps, coveringLetter, id, {drafting, since})
}
