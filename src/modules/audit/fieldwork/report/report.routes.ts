// Routes for an engagement's report: its page and printouts, and the forms that edit its text and orders and submit it.

import {type Action, can, type Deps, type Translate} from '#core'
import {conflict, forbidden, notFound, orNotFound} from '#lib'
import {
  findRequestApproval,
  isSuccessfulDecisionState,
  listRecordDecisions,
  parseDecisionContent,
} from '#services/approvals'
import {
  type DocumentNote,
  showApprovedDocument,
  showDraftDocument,
  showIssuedDocument,
  signerNote,
} from '#services/documents'
import {createFormProposals, listChangedSourceNotes, readProposalAnswers} from '#services/proposed-texts'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  correctionReason,
  formGroup,
  getPageViewerContext,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {agenciesById, agencyOptions, listAuditableAgencies} from '../../agencies.ts'
import {listConfirmedResponses} from '../../follow-up/finding/answer/answer.store.ts'
import {buildOfficeDefinedOptions} from '../../follow-up/finding/finding.fields.ts'
import {findingName} from '../../follow-up/finding/finding.page.ts'
import {listEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {isFindingInFollowUp} from '../../follow-up/finding/follow-up/follow-up.ts'
import {loadSeverityLevels} from '../../follow-up/finding/severity.ts'
import {buildMemoToGovernor} from '../../memorandum.ts'
import {buildAuditApprovalRequestForm, listApprovalRequestSummaries} from '../../paper-refs.ts'
import {loadRecordWarningNotes} from '../../signer-notes.ts'
import type {EngagementReportTable} from '../../tables.ts'
import {isReportedOnPaper} from '../engagement/at-report.ts'
import {isConsulting} from '../engagement/engagement.ts'
import {listEngagementBlockers} from '../engagement/gates.ts'
import {readEngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {loadInspectableEngagement} from '../team/finding-access.ts'
import {recordGovernorDueDate} from './order.actions.ts'
import {
  discardReportRevision,
  proposeEngagementReport,
  removeReportOrder,
  reviseEngagementReport,
  saveEngagementReport,
  saveOrderProposedInReport,
} from './report.actions.ts'
import {
  engagementReportFields,
  governorDueDateFields,
  reportOrderFields,
  reportSubmittedOnField,
} from './report.fields.ts'
import {engagementReportPage, reportParentCrumbs, scannedReportPage} from './report.page.ts'
import {engagementReportApproval, engagementReportMemo} from './report.paper.ts'
import {listEngagementReports} from './report.store.ts'
import {buildUnsavedReport, listDraftOrders, orderTexts, reportTexts, resolveReport} from './report.texts.ts'
import {draftOrderFromFinding, engagementReportPath, isOrderAboutFinding, isReportDecided} from './report.ts'
import {listChangesSinceReport} from './report-since.page.ts'

const reportRoute = engagementReportPath(':id')

type EngagementWithReport = Awaited<ReturnType<typeof loadWithReport>>

const page = ({title}: EngagementWithReport) => ({lead: title})

function requireDraft({report, atReport}: EngagementWithReport): void {
  if (isReportedOnPaper({atReport}) || (report && report.state !== 'draft')) throw conflict('report.problem.notADraft')
}

export function engagementReportRoutes(router: Routes, deps: Deps): void {
  router.get(reportRoute, (ctx) => showReport(ctx, deps))
  router.get(`${reportRoute}/print`, (ctx) => showPrint(ctx, deps))

  const form = formGroup(router, deps, {
    messages: 'report',
    keyOf: (name) => `report.${name}`,
    load: (ctx) => loadWithReport(ctx, deps, 'work'),
    above: (engagement, t) => [
      ...reportParentCrumbs(engagement, t),
      {label: t('report.one'), href: engagementReportPath(engagement.id)},
    ],
  })
  form('write', {
    path: `${reportRoute}/edit`,
    requireOpen: requireDraft,
    fields: engagementReportFields,
    async widgets(engagement) {
      if (isConsulting(engagement)) return {rating: null}
      const ratings = await readSetting(deps.db, 'audit.ratings', deps.clock.today())
      return {rating: {options: buildOfficeDefinedOptions(ratings, engagement.report?.rating)}}
    },
    merges: true,
    proposes: createFormProposals(deps, reportTexts, {
      rowOf: (it: EngagementWithReport) => it.report ?? buildUnsavedReport(it),
    }),
    values: ({report}) => report,
    version: ({report}) => report?.version ?? 0,
    page,
    view: 'audit/finding/form',
    async model(_, shown, ctx) {
      const theirs = shown.state.detail.theirs as EngagementReportTable | undefined
      return {
        ...(await shown.page()),
        theirs:
          theirs && !shown.state.merge
            ? textsOf(await resolveReport(deps.db, theirs, deps.clock.today()), translatorFor(ctx))
            : null,
      }
    },
    run: (tx, {id}, input, {version, ctx}) =>
      saveEngagementReport(tx, id, {...input, version}, readProposalAnswers(ctx)),
    flash: 'report.said.written',
  })
  const orderProposals = createFormProposals(deps, orderTexts, {
    rowOf: ({order}: Awaited<ReturnType<typeof loadWithOrder>>) => orNotFound(order),
  })
  for (const [name, path, postTo] of [
    ['order', 'orders/new', 'orders'],
    ['orderEdit', 'orders/:order/edit', 'orders/:order/edit'],
  ] as const)
    form(name, {
      path: `${reportRoute}/${path}`,
      postTo: `${reportRoute}/${postTo}`,
      load: (ctx) => loadWithOrder(ctx, deps),
      requireOpen(engagement) {
        requireDraft(engagement)
        if (!engagement.report)
          throw conflict('report.problem.notWritten', {
            remedy: {label: 'report.one', href: engagementReportPath(engagement.id)},
          })
      },
      fields: reportOrderFields,
      widgets: async ({id, order, agencyId}, t) => ({
        findings: await findingChoices(deps, id, t),
        agencyId: {
          options: agencyOptions(await listAuditableAgencies(deps.db), order?.agencyId ?? agencyId),
        },
      }),
      ...(name === 'orderEdit' && {proposes: orderProposals}),
      values: ({order, agencyId}) => order ?? {agencyId},
      suggest: ({id, report, order}) => (report && !order ? suggestNextOrder(deps, id, report) : null),
      page,
      run: (tx, {id}, input, {ctx}) =>
        saveOrderProposedInReport(tx, id, input, ctx.params.order ?? null, readProposalAnswers(ctx)),
      flash: 'report.said.order',
    })
  form('writtenDay', {
    path: `${reportRoute}/orders/:order/day`,
    load: (ctx) => loadWithOrder(ctx, deps, 'propose'),
    requireOpen({report}) {
      if (report?.state !== 'ordered') throw conflict('report.problem.notOrdered')
    },
    fields: governorDueDateFields,
    values: ({order, report}) => ({writtenDay: order?.writtenDay, reason: report?.governorWords}),
    page: ({order}) => ({lead: order?.what ?? ''}),
    run: (tx, {id}, input, {param}) => recordGovernorDueDate(tx, id, param('order'), input),
  })
  form('removeOrder', {
    postTo: `${reportRoute}/orders/:order/removal`,
    run: (tx, {id}, _, {param}) => removeReportOrder(tx, id, param('order')),
    flash: 'report.said.orderRemoved',
  })
  for (const [name, path, action] of [
    ['revision', 'revision', reviseEngagementReport],
    ['revisionDrop', 'revision/removal', discardReportRevision],
  ] as const)
    form(name, {
      path: `${reportRoute}/${path}`,
      load: (ctx) => loadWithReport(ctx, deps, 'propose'),
      fields: {reason: correctionReason},
      run: (tx, {id}, {reason}) => action(tx, id, reason),
    })
  const proposal = buildAuditApprovalRequestForm(
    engagementReportApproval,
    engagementReportMemo.name,
    (_: EngagementWithReport, t) => t('report.one'),
    ({report}) => report?.state === 'draft',
  )
  form('proposal', {
    path: `${reportRoute}/proposal`,
    load: (ctx) => loadWithReport(ctx, deps, 'propose'),
    ...proposal,
    elsewhere: ({report}) => findTextToReview(deps, report),
    fields: {route: proposal.fields.route, note: proposal.fields.note, submittedOn: reportSubmittedOnField},
    run: (tx, {id}, input) => proposeEngagementReport(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
}

/** Finds the form of the first edited text whose findings have changed. */
async function findTextToReview(deps: Deps, report: EngagementReportTable | undefined) {
  if (report?.state !== 'draft') return null
  let form = await reportTexts.findFormToReview(deps, report)
  for (const order of await listDraftOrders(deps.db, report, deps.clock.today()))
    form ??= await orderTexts.findFormToReview(deps, order)
  return form
}

const textsOf = ({summary, rating}: EngagementReportTable, t: Translate) => [
  {label: t('report.summary'), text: summary},
  ...(rating ? [{label: t('report.rating'), text: rating}] : []),
]

/** Loads the engagement with the latest version of its report, and requires the permission for `action`. */
async function loadWithReport(ctx: Ctx, deps: Deps, action: Action<'Engagement'>) {
  const engagement = await loadInspectableEngagement(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Engagement', engagement)) throw forbidden()
  return {...engagement, report: (await listEngagementReports(deps.db, engagement.id)).at(0)}
}

async function loadWithOrder(ctx: Ctx, deps: Deps, action: Action<'Engagement'> = 'work') {
  const engagement = await loadWithReport(ctx, deps, action)
  if (!engagement.report || !ctx.params.order) return {...engagement, order: null}
  const order = (await listDraftOrders(deps.db, engagement.report, deps.clock.today())).find(
    ({id}) => id === ctx.params.order,
  )
  if (!order) throw notFound()
  return {...engagement, order}
}

async function findingChoices({db}: Deps, engagementId: string, t: Translate) {
  const options = (await listEngagementFindings(db, engagementId)).map((row) => ({
    value: row.id,
    label: row.commonId ? `${findingName(row, t)} · ${row.agencyName}` : findingName(row, t),
  }))
  return options.length > 0 ? {options} : null
}

/** Suggests an order for the first open finding that has a recommendation but no order yet. */
async function suggestNextOrder({db, clock}: Deps, engagementId: string, report: EngagementReportTable) {
  const {orders} = await resolveReport(db, report, clock.today())
  const finding = (await listEngagementFindings(db, engagementId))
    .filter(isFindingInFollowUp)
    .find((row) => row.recommendation && !orders.some((order) => isOrderAboutFinding(order, row)))
  if (!finding) return null
  const response = (await listConfirmedResponses(db, engagementId)).findLast(({findingId}) => findingId === finding.id)
  return draftOrderFromFinding(finding, response ?? null, clock.today())
}

async function showReport(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const engagement = await loadInspectableEngagement(ctx, deps)
  if (isReportedOnPaper(engagement)) {
    const panels = await loadRecordPanels(
      deps,
      ctx.state.caller,
      {subject: 'Engagement', id: engagement.id},
      ctx.state.lang,
    )
    return show(
      ctx,
      deps,
      'audit/report/on-paper',
      scannedReportPage(engagement, panels, getPageViewerContext(ctx, deps)),
    )
  }
  const today = deps.clock.today()
  const file = await readEngagementWithRelatedRecords(db, engagement, today)
  const [latest, ...earlier] = await listEngagementReports(db, engagement.id)
  const report = latest && (await resolveReport(db, latest, today))
  const read = {
    engagement,
    file,
    reports: report ? [report, ...earlier] : [],
    orders: report?.orders ?? [],
    names: await agenciesById(db),
    severities: await loadSeverityLevels(db, today),
    blocks: listEngagementBlockers('final-report', file, today),
    papers: await listApprovalRequestSummaries(db, 'Engagement', engagement.id),
    since: await listChangesSinceReport(db, engagement, translatorFor(ctx)),
  }
  const page = engagementReportPage(read, getPageViewerContext(ctx, deps))
  const review = page.write ? await findTextToReview(deps, latest) : null
  show(ctx, deps, 'audit/report/show', {...page, changedSource: review?.location ?? null})
}

/** Shows the printable report: the current version, or an earlier version as it was submitted. */
async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await loadInspectableEngagement(ctx, deps)
  const wanted = Number(parseQueryParams(ctx).edition)
  const [latest, ...sentBack] = await listEngagementReports(deps.db, engagement.id)
  const earlier = sentBack.find(({edition}) => edition === wanted)
  const approvalRequests = earlier ? await listRecordDecisions(deps.db, 'Engagement', engagement.id) : []
  const approvalRequest = approvalRequests.find(({id}) => id === earlier?.decisionId)
  if (!approvalRequest) {
    const drafting = latest !== undefined && !isReportDecided(latest)
    const since: DocumentNote[] = await listChangesSinceReport(deps.db, engagement, translatorFor(ctx))
    if (drafting) since.push(...(await loadRecordWarningNotes(ctx, deps, 'Engagement', engagement.id)))
    if (latest?.state === 'draft') {
      const today = deps.clock.today()
      const blocks = listEngagementBlockers(
        'final-report',
        await readEngagementWithRelatedRecords(deps.db, engagement, today),
        today,
      )
      since.push(...blocks.map(({message, href}) => signerNote(translatorFor(ctx), message, href)))
      since.push(...(await listChangedSourceNotes(ctx, deps, {findFormToReview: findTextToReview}, [latest])))
    }
    return showIssuedDocument(ctx, deps, engagementReportMemo, engagement.id, {withSeal: true, drafting, since})
  }
  const content = {...approvalRequest, document: parseDecisionContent(approvalRequest)}
  const back = engagementReportPath(engagement.id)
  const {proposedOn: day, proposedByName: signerName} = approvalRequest
  const {model} = await buildMemoToGovernor(deps, deps.db, content, {day, back, signerName})
  if (!isSuccessfulDecisionState(approvalRequest.state)) return showDraftDocument(ctx, deps, 'audit/print', model)
  await showApprovedDocument(ctx, deps, 'audit/print', model, await findRequestApproval(deps.db, approvalRequest))
}
