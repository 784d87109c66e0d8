import {type Action, can, type Deps, type Translate} from '#core'
import {conflict} from '#lib'
import {decisionStateBadge} from '#services/approvals'
import {showIssuedDocument} from '#services/documents'
import {loadTimeline, type RecordTimeline, toHistoryViewModel} from '#services/history'
import {serveList} from '#services/lists'
import {createSignerWidgets} from '#services/signatures'
import {formatDay} from '#thai'
import {
  type Ctx,
  correctionForm,
  correctionReason,
  createChildEntryLoader,
  createRecordByIdLoader,
  fact,
  formGroup,
  getPageViewerContext,
  loadRecordPanels,
  type PageViewerContext,
  type Panel,
  pageHead,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {approvalStateTones, buildDraftActionMenu} from '../../approval.ts'
import {recordCharterApproval} from '../../from-paper/approval.actions.ts'
import {
  approvalAndPublicationFields,
  paperApprovalPageText,
  validatePublicationDetails,
} from '../../from-paper/approval.fields.ts'
import {loadOwnAuditUnitId} from '../../load-own-unit.ts'
import {
  type ApprovalRequestSummary,
  buildAuditApprovalRequestForm,
  buildReturnedDraftNotice,
  listApprovalRequestSummaries,
} from '../../paper-refs.ts'
import {loadRecordWarningNotes} from '../../signer-notes.ts'
import type {AuditCharterReviewTable, AuditCharterTable} from '../../tables.ts'
import {correctedYearField, suggestDutyFiscalYear} from '../../yearly-act.ts'
import {
  charterReviewCorrection,
  charterReviewWithdrawal,
  draftCharter,
  editCharter,
  proposeCharter,
  publishCharter,
  reviewCharter,
} from './audit-charter.actions.ts'
import {charterReviewFields, charterTextFields, publicationFields} from './audit-charter.fields.ts'
import {charterList} from './audit-charter.list.ts'
import {charterApproval, charterMemoTemplate} from './audit-charter.paper.ts'
import {charterById, charters, listCharterReviews, visibleCharters} from './audit-charter.store.ts'
import {charterApprovalKindName, charterPath, charterReviewRuleId, chartersPath} from './audit-charter.ts'

const formatEditionName = ({edition}: AuditCharterTable, t: Translate) => t('audit.charter.edition', {edition})

const charterBadge = ({state}: AuditCharterTable, t: Translate) => ({
  tone: approvalStateTones[state],
  label: t(`audit.state.${state}`),
})

type AuditCharterPageData = {
  row: AuditCharterTable
  reviews: AuditCharterReviewTable[]
  papers: ApprovalRequestSummary[]
  panels: Panel[]
  history: RecordTimeline
}

function charterPage(
  {row, reviews, papers, panels, history}: AuditCharterPageData,
  {ability, lang, t}: PageViewerContext,
) {
  const path = charterPath(row.id)
  const may = (action: Action<'AuditCharter'>) => can(ability, action, 'AuditCharter', row)
  const day = (value: string | null) => (value === null ? null : formatDay(value, lang, 'long'))
  const approved = row.state === 'approved'
  return {
    ...pageHead(formatEditionName(row, t), {label: t('audit.charter.one'), href: chartersPath}),
    badge: charterBadge(row, t),
    paragraphs: row.text.split(/\n{2,}/),
    facts: [
      fact(t('audit.approvedOn'), day(row.approvedOn)),
      fact(t('audit.approvedBy'), row.approvedBy ? t(`audit.approver.${row.approvedBy}`) : null),
      fact(t('audit.publishedOn'), day(row.publishedOn), {note: row.publishedLetter}),
      fact(t('audit.charter.reviewedOn'), day(row.reviewedOn)),
    ],
    edit: row.state === 'draft' && may('draft') ? `${path}/edit` : null,
    propose: row.state === 'draft' && may('propose') ? `${path}/proposal` : null,
    publish: approved && may('propose') ? `${path}/publication` : null,
    review: approved && may('propose') ? `${path}/review` : null,
    print: `${path}/print`,
    menu: row.state === 'draft' && may('draft') ? buildDraftActionMenu(path, may('propose'), t) : [],
    reviews: reviews.map(({id, reviewedOn, fiscalYear, result, note, recordedByName}) => ({
      reviewedOn,
      result: t(`audit.charter.result.${result}`),
      note,
      by: recordedByName,
      fiscalYear,
      correction: may('propose') ? `${path}/reviews/${id}/edit` : null,
      mistake: may('propose') ? `${path}/reviews/${id}/mistake` : null,
    })),
    returned: buildReturnedDraftNotice(papers, row.state === 'draft', t),
    papers: papers.map((approvalRequest) => ({
      ...approvalRequest,
      badge: decisionStateBadge(approvalRequest.state, t),
    })),
    panels,
    ...toHistoryViewModel(history),
  }
}

const charterRoute = `${chartersPath}/:id`

const group = {messages: 'audit.charter', keyOf: (name: string) => `audit.charter.${name}`}
const listCrumb = (t: Translate) => ({label: t('audit.charter.one'), href: chartersPath})

function requireDraft({state}: AuditCharterTable): void {
  if (state !== 'draft') throw conflict('audit.problem.notADraft')
}

export function charterRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, charterList)
  formGroup<string>(router, deps, {...group, above: (_, t) => [listCrumb(t)]})('new', {
    path: `${chartersPath}/new`,
    postTo: chartersPath,
    load: loadOwnAuditUnitId(deps, 'draft', 'AuditCharter'),
    fields: charterTextFields,
    values: async (_, ctx) => (await visibleCharters(deps.db, ctx.state.caller.ability))[0],
    run: (tx, unitId, input) => draftCharter(tx, unitId, input),
    redirect: charterPath,
    flash: 'audit.said.drafted',
    created: true,
  })
  router.get(charterRoute, (ctx) => showCharter(ctx, deps))
  router.get(`${charterRoute}/print`, async (ctx) => {
    const {id, approvedOn} = await createRecordByIdLoader(deps, charters, 'read')(ctx)
    const drafting = approvedOn === null
    const since = drafting ? await loadRecordWarningNotes(ctx, deps, 'AuditCharter', id) : []
    await showIssuedDocument(ctx, deps, charterMemoTemplate, id, {drafting, since})
  })
  const form = formGroup<AuditCharterTable>(router, deps, {
    ...group,
    load: createRecordByIdLoader(deps, charters, 'propose'),
    above: (row, t) => [listCrumb(t), {label: formatEditionName(row, t), href: charterPath(row.id)}],
  })
  form('edit', {
    path: `${charterRoute}/edit`,
    postTo: charterRoute,
    load: createRecordByIdLoader(deps, charters, 'draft'),
    fields: charterTextFields,
    merges: true,
    values: (row) => row,
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => editCharter(tx, id, {...input, version}),
    flash: 'audit.said.edited',
  })
  form('publication', {
    path: `${charterRoute}/publication`,
    fields: publicationFields,
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => publishCharter(tx, id, {...input, version}),
    flash: 'audit.said.published',
  })
  form('review', {
    path: `${charterRoute}/review`,
    fields: charterReviewFields,
    suggest: ({unitId}, ctx) =>
      suggestDutyFiscalYear(deps, {rule: charterReviewRuleId, ownerId: unitId}, parseQueryParams(ctx)),
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => reviewCharter(tx, deps, id, {...input, version}),
    flash: 'audit.said.reviewed',
  })
  const proposable = createRecordByIdLoader(deps, charters, 'propose')
  const loadReview = createChildEntryLoader(deps, proposable, listCharterReviews, 'review')
  form('correctReview', {
    path: `${charterRoute}/reviews/:review/edit`,
    load: loadReview,
    ...correctionForm(deps, charterReviewCorrection),
    fields: {reviewedOn: charterReviewFields.reviewedOn, fiscalYear: correctedYearField, reason: correctionReason},
    wording: 'audit.yearlyAct.correction',
  })
  form('withdrawal', {
    path: `${charterRoute}/reviews/:review/mistake`,
    load: loadReview,
    ...withdrawalForm(deps, charterReviewWithdrawal),
    wording: 'auditCorrection.withdrawal',
    lead: ({entry}, t) => ({
      what: t('auditCorrection.dated', {what: t(`audit.charter.result.${entry.result}`), day: entry.reviewedOn}),
    }),
    async follows(db, {id}, t) {
      const day = (await charterById(db, id))?.reviewedOn
      return [{label: t('audit.charter.reviewedOn'), value: day ? t('auditCorrection.day', {day}) : null}]
    },
  })
  form('fromPaper', {
    path: `${charterRoute}/from-paper`,
    requireOpen: requireDraft,
    fields: approvalAndPublicationFields,
    widgets: createSignerWidgets(deps, `${charterApprovalKindName}-approved`),
    version: (row) => row.version,
    page: paperApprovalPageText,
    check: validatePublicationDetails,
    run: (tx, {id}, input, {version}) => recordCharterApproval(tx, deps, id, {...input, version}),
    flash: 'auditPaper.approval.said',
  })
  form('proposal', {
    path: `${charterRoute}/proposal`,
    requireOpen: requireDraft,
    ...buildAuditApprovalRequestForm<AuditCharterTable>(charterApproval, charterMemoTemplate.name, formatEditionName),
    view: 'audit/proposal',
    model: async ({id, state}, {page}, ctx) => ({
      ...(await page()),
      returned: buildReturnedDraftNotice(
        await listApprovalRequestSummaries(deps.db, 'AuditCharter', id),
        state === 'draft',
        translatorFor(ctx),
      ),
      against: null,
      panels: await loadRecordPanels(deps, ctx.state.caller, {subject: 'AuditCharter', id}, ctx.state.lang),
    }),
    run: (tx, {id}, input) => proposeCharter(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
}

async function showCharter(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const row = await createRecordByIdLoader(deps, charters, 'read')(ctx)
  const inspects = can(caller.ability, 'inspect', 'AuditCharter', row)
  const data = {
    row,
    reviews: inspects ? await listCharterReviews(deps.db, row.id) : [],
    papers: inspects ? await listApprovalRequestSummaries(deps.db, 'AuditCharter', row.id) : [],
    panels: inspects ? await loadRecordPanels(deps, caller, {subject: 'AuditCharter', id: row.id}, lang) : [],
    history: await loadTimeline(deps, caller, 'AuditCharter', row.id, lang),
  }
  show(ctx, deps, 'audit/charter/show', charterPage(data, getPageViewerContext(ctx, deps)))
}
