import {z} from 'zod'
import {type Action, can, type Reader, type Translate} from '#core'
import {forbidden, notFound, pluckIds} from '#lib'
import {offerRequestSigners, paperApprovalFields, requestDocumentName} from '#services/approvals'
import {buildDraftLinksNotice, showIssuedDocument, signerNote} from '#services/documents'
import {createFormProposals, listChangedSourceNotes, readProposalAnswers} from '#services/proposed-texts'
import {createSignerWidgets} from '#services/signatures'
import {addMonths, fiscalYearEnd, fiscalYearOf} from '#thai'
import {
  type Ctx,
  correctionReason,
  createRecordByIdLoader,
  field,
  getPageViewerContext,
  type PageRouteRegistrar,
  parseQueryParams,
  translatorFor,
  withdrawalForm,
} from '#web'
import {requiredCheckboxIdsSchema} from '#web/fields'
import {listReportAssessments} from '../assessment/assessment.store.ts'
import {controlApprovalTypes, controlPath, reportPath, reportSubject, reviewSubject} from '../control.ts'
import {controlApprovalRequestForm, createControlFormGroup, createEditableProvinceIdLoader} from '../forms.ts'
import {showControlRecord} from '../page.ts'
import {showScanCoverSheetIfOnPaper} from '../scanned-form.ts'
import {buildUnverifiedWordingWarnings} from '../sheet.ts'
import type {ReportTable} from '../tables.ts'
import {findYearlyRecord} from '../year.store.ts'
import * as act from './report.actions.ts'
import {reportDateOrder, reviewDateOrder} from './report.invariants.ts'
import {reportPage} from './report.page.ts'
import {controlReportPrintTemplates} from './report.paper.ts'
import {controlReports, findControlReview} from './report.store.ts'
import {controlReportTexts} from './report.texts.ts'
import {
  consolidatedReportFields,
  controlReportFormNumbers,
  getManagementControlConclusion,
  listSentFormNumbers,
  parseMergedReport,
  reviewFields,
  validateControlReview,
} from './report.ts'
import {getReportAndReviewLockVersion, saveControlReviewDraft, signReview} from './review.actions.ts'
import {recordSignedReport} from './signed-on-paper.actions.ts'

const reportRoute = reportPath(':id')

const crumbOf = ({id, fiscalYear}: ReportTable, t: Translate) => ({
  label: t('control.name.report', {fiscalYear}),
  href: reportPath(id),
})

const callFields = {
  dueOn: field.plannedDay({label: 'control.field.agenciesDueOn'}),
  agencies: field.custom({kind: 'checkboxes'}, requiredCheckboxIdsSchema()),
}

/**
 * Parses the ids of the ticked agencies. An empty selection is valid, because agencies that have begun their assessment
 * stay in the report anyway.
 */
const optionalTickedIds = z
  .union([z.string(), z.array(z.string())])
  .nullish()
  .transform((ids) => [...new Set([ids ?? []].flat())])

/**
 * Builds the checkboxes of agencies. An agency that already has an assessment is listed even if it has closed since.
 */
async function agencyBoxes(db: Reader, provinceId: string, called: Awaited<ReturnType<typeof listReportAssessments>>) {
  const names = new Map([
    ...(await act.listAssessableAgencies(db, provinceId)).map(({id, name}) => [id, name] as const),
    ...called.map(({unitId, agency}) => [unitId, agency] as const),
  ])
  const begun = called.filter(act.isAssessmentBegun).map(({unitId}) => unitId)
  const options = [...names].map(([value, label]) => ({value, label, fixed: begun.includes(value)}))
  return {kind: 'checkboxes', options} as const
}

type ReportToMerge = ReportTable & Awaited<ReturnType<typeof act.loadAssessmentsToMerge>>

/** Returns the initial values of the form that merges the agencies' assessments into one report. */
function mergeValues(report: ReportToMerge) {
  const merged = parseMergedReport(report)
  const leftOut = new Set(merged?.leftOut)
  return {
    verdict: getManagementControlConclusion(merged),
    addressee: report.addressee ?? 'ปลัดกระทรวงมหาดไทย',
    rows: pluckIds(report.lines).filter((id) => !leftOut.has(id)),
  }
}

export const reportRoutes: PageRouteRegistrar = (router, deps) => {
  const {db, clock} = deps
  const readable = createRecordByIdLoader(deps, controlReports, 'read')
  const editable = createRecordByIdLoader(deps, controlReports, 'edit')
  const form = createControlFormGroup(router, deps, crumbOf)
  const recentYear = () => field.integer(fiscalYearOf(clock.today()) - 5, fiscalYearOf(clock.today()))
  createControlFormGroup<string>(router, deps)('call', {
    path: reportPath('new'),
    load: createEditableProvinceIdLoader(deps, reportSubject),
    fields: {fiscalYear: recentYear(), ...callFields},
    adapt: async (unitId) => ({
      fiscalYear: recentYear(),
      agencies: field.custom(await agencyBoxes(db, unitId, []), requiredCheckboxIdsSchema()),
    }),
    async values(unitId, ctx) {
      const year = parseQueryParams(ctx).year ?? ''
      const fiscalYear = /^25[5-9]\d$/.test(year) ? Number(year) : fiscalYearOf(addMonths(clock.today(), -6))
      const earlier = await findYearlyRecord(db, 'controlReport', unitId, fiscalYear - 1)
      const agencies = earlier
        ? (await listReportAssessments(db, earlier.id)).map((it) => it.unitId)
        : (await act.listAssessableAgencies(db, unitId)).map(({id}) => id)
      return {fiscalYear, dueOn: addMonths(fiscalYearEnd(fiscalYear), 2), agencies}
    },
    run: act.requestAgencyAssessments,
    redirect: reportPath,
    created: true,
  })
  router.get(reportRoute, async (ctx) => {
    const report = await readable(ctx)
    await showControlRecord(
      ctx,
      deps,
      reportSubject,
      report,
      await reportPage(deps, report, getPageViewerContext(ctx, deps)),
    )
  })
  router.get(`${reportRoute}/print/:form`, async (ctx) => {
    const report = await readable(ctx)
    const [, sheet] = Object.entries(controlReportPrintTemplates).find(([form]) => form === ctx.params.form) ?? []
    if (!sheet) throw notFound()
    const review = await findControlReview(db, report.id)
    const state = sheet === controlReportPrintTemplates[6] ? review?.state : null
    if (state === 'draft' && !can(ctx.state.caller.ability, 'read', reviewSubject, report)) throw notFound()
    const t = translatorFor(ctx)
    const drafting = sheet === controlReportPrintTemplates[6] ? state === 'draft' : report.signedOn === null
    if (await showScanCoverSheetIfOnPaper(ctx, deps, sheet, {subject: reportSubject, id: report.id, drafting})) return
    const since = [
      ...(state === 'void' || (drafting && review?.state === 'void') ? [signerNote(t, {key: 'control.voided'})] : []),
      ...(await buildUnverifiedWordingWarnings(db, t, drafting)),
    ]
    if (sheet !== controlReportPrintTemplates[6])
      since.push(...(await listChangedSourceNotes(ctx, deps, controlReportTexts, [report])))
    const toSign = {matter: controlApprovalTypes.certificate, subjectId: report.id, unitId: report.unitId}
    if (drafting && sheet !== controlReportPrintTemplates[6])
      since.push(...(await offerRequestSigners(ctx, deps, toSign)))
    await showIssuedDocument(ctx, deps, sheet, report.id, {drafting, since, isProposed: report.state === 'proposed'})
  })
  form('changeCall', {
    path: `${reportRoute}/call`,
    async load(ctx) {
      const report = await editable(ctx)
      return {...report, called: await listReportAssessments(db, report.id)}
    },
    fields: callFields,
    adapt: async ({unitId, called}) => ({
      agencies: field.custom(await agencyBoxes(db, unitId, called), optionalTickedIds),
    }),
    values: ({dueOn, called}) => ({dueOn, agencies: called.map(({unitId}) => unitId)}),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.changeAssessmentRequest(tx, id, input, version),
  })
  form('withdraw', {
    path: `${reportRoute}/withdrawal`,
    load: editable,
    ...withdrawalForm(deps, act.assessmentRequestWithdrawal),
    fields: {},
    redirect: () => controlPath,
  })
  form('merge', {
    path: `${reportRoute}/merge`,
    async load(ctx) {
      const report = await editable(ctx)
      return {...report, ...(await act.loadAssessmentsToMerge(db, report.id))}
    },
    fields: consolidatedReportFields,
    adapt({lines}) {
      const options = lines.map((row) => ({value: row.id, label: row.risk, help: `${row.agency} · ${row.process}`}))
      // Agencies that sent their assessments by letter may have no rows in Mukda.
      const schema = lines.length > 0 ? requiredCheckboxIdsSchema() : optionalTickedIds
      return {rows: field.custom<string[]>({kind: 'checkboxes', options}, schema)}
    },
    values: mergeValues,
    proposes: createFormProposals<ReportTable>(deps, controlReportTexts),
    questions: (report, input) => (input.verdict || parseMergedReport(report) ? [] : [{key: 'control.noVerdict'}]),
    version: ({version}) => version,
    run: (tx, {id}, input, {version, ctx}) =>
      act.mergeAssessmentsIntoReport(tx, deps, id, input, version, readProposalAnswers(ctx)),
  })
  form('propose', {
    path: `${reportRoute}/proposal`,
    load: editable,
    ...controlApprovalRequestForm,
    elsewhere: (report) => controlReportTexts.findFormToReview(deps, report),
    page: ({id, state}, t) => ({
      callout:
        state === 'reviewed'
          ? buildDraftLinksNotice(
              t,
              requestDocumentName(controlApprovalTypes.certificate),
              id,
              `${reportPath(id)}/print/1`,
            )
          : null,
    }),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => act.proposeReport(tx, deps, id, input, version),
  })
  form('reportFromPaper', {
    path: `${reportRoute}/from-paper`,
    load: editable,
    fields: paperApprovalFields,
    widgets: createSignerWidgets(deps, 'control-report-signed'),
    version: ({version}) => version,
    run: (tx, {id}, input, {version}) => recordSignedReport(tx, deps, id, input, version),
  })
  form('amend', {
    path: `${reportRoute}/revision`,
    load: editable,
    fields: {reason: correctionReason},
    version: ({version}) => version,
    run: (tx, {id}, {reason}, {version}) => act.amendReport(tx, id, reason, version),
  })
  form('dropAmendment', {
    path: `${reportRoute}/revision/removal`,
    load: editable,
    ...withdrawalForm(deps, act.controlReportAmendmentWithdrawal),
  })
  form('send', {
    path: `${reportRoute}/sending`,
    load: editable,
    fields: {
      letter: field.text(120, {width: 'medium'}),
      sentOn: field.actDay(),
      formsSent: field.checkboxes(controlReportFormNumbers, 'control.form', {optional: true, help: true}),
    },
    values: (report) => ({
      letter: report.letter,
      sentOn: report.sentOn ?? clock.today(),
      formsSent: listSentFormNumbers(report) ?? [],
    }),
    version: ({version}) => version,
    check: (input, report) => reportDateOrder.listProblems(clock.today(), {...report, ...input}, report),
    run: (tx, {id}, input, {version}) => act.sendReport(tx, id, input, version),
  })

  const withReview = (action: Action<'ControlReview'>) => async (ctx: Ctx) => {
    const report = await readable(ctx)
    if (!can(ctx.state.caller.ability, action, reviewSubject, report)) throw forbidden()
    return {...report, review: await findControlReview(deps.db, report.id)}
  }
  form('review', {
    path: `${reportRoute}/review`,
    load: withReview('write'),
    fields: reviewFields,
    values: ({review}) => review ?? {},
    version: ({review}) => review?.version ?? 0,
    check: validateControlReview,
    run: (tx, {id}, input, {version}) => saveControlReviewDraft(tx, id, input, version),
  })
  form('sign', {
    path: `${reportRoute}/review/signature`,
    load: withReview('sign'),
    fields: {signedOn: field.actDay({optional: true, help: 'control.help.reviewedOn'})},
    lead: ({review}, t) => ({opinion: t(review ? `control.opinion.${review.opinion}` : 'layout.none')}),
    version: (report) => getReportAndReviewLockVersion(report, report.review),
    async check({signedOn: reviewedOn = null}, {id}) {
      const dates = (await listReportAssessments(deps.db, id)).flatMap(({submittedOn}) => submittedOn ?? [])
      return reviewDateOrder.listProblems(clock.today(), {reviewedOn, lastSubmittedOn: dates.sort().at(-1) ?? null})
    },
    run: (tx, {id}, {signedOn}, {version}) => signReview(tx, deps, id, version, signedOn),
  })
}
