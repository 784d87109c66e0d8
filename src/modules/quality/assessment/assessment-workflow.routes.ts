// Routes for an assessment's workflow: start, send the draft, answer, conclude, report and send the results.

import {type Deps, type Translate, translator} from '#core'
import {conflict} from '#lib'
import {buildAuditApprovalRequestForm, loadRecordWarningNotes} from '#modules/audit'
import {
  buildDraftLinksNotice,
  showIssuedDocument,
  signedDocumentPart,
  signedOriginalFields,
  signerNote,
} from '#services/documents'
import {type Ctx, correctionForm, correctionReason, formGroup, type Routes, translatorFor, withdrawalForm} from '#web'
import {buildFieldError} from '#web/fields'
import {listAssessmentImprovements} from '../improvement/improvement.store.ts'
import {
  buildRecommendationFormValues,
  buildRecommendationRowsField,
  groupRecommendationFields,
  validateRecommendations,
} from '../improvement/recommendation.fields.ts'
import {isBandName} from '../standard/bands.ts'
import {requireStandardsEdition} from '../standard/standard.ts'
import {
  adoptCurrentStandardsEdition,
  amendAssessment,
  concludeAssessment,
  discardAssessment,
  reopenAssessment,
  startAssessment,
} from './assessment.actions.ts'
import {
  assessmentDatesFields,
  assessmentSendingFields,
  assessmentStartDateField,
  conclusionFields,
  discardAssessmentFields,
  validateConclusionDates,
} from './assessment.fields.ts'
import {assessmentDateOrder} from './assessment.invariants.ts'
import {assessmentApprovalKind, assessmentMemorandumTemplate} from './assessment.paper.ts'
import {requireVisibleAssessment} from './assessment.routes.ts'
import {
  acceptsOverallVerdict,
  assessmentPath,
  assessmentSubject,
  assessmentsPath,
  hasUnitHadChanceToRespond,
  isAssessmentCompleted,
  isBeingAmended,
  isOpenForScoring,
  isPriorYearAssessmentOnPaper,
  isSelfAssessment,
  wasReportedToGovernorOnPaper,
} from './assessment.ts'
import {assessmentDatesCorrection} from './assessment-dates.actions.ts'
import {assessmentCrumbs, type LoadedAssessment, loadAssessment} from './assessment-forms.ts'
import {assessmentResultsLetterTemplate, loadImprovementPlanWarnings} from './assessment-letter.paper.ts'
import {
  assessmentAmendmentWithdrawal,
  proposeAssessment,
  recordAssessmentResultsSent,
} from './assessment-report.actions.ts'
import {assessmentName} from './assessment-text.page.ts'
import {incompletePracticesCallout} from './practice-rows.page.ts'
import {sendAssessmentDraft, submitResponsesToAssessors} from './practice-score.actions.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import {calculateAssessmentResult} from './practice-score.ts'
import {findPreviousLetter} from './previous-letter.ts'
import {loadScoreBand} from './read-report.ts'
import {loadUnconfirmedScaleWarning} from './scale-caveat.ts'

const assessmentRoute = assessmentPath(':id')

const localisedName = (row: LoadedAssessment, t: Translate) => assessmentName(row, row.lang, t)

const versionAndLead = {
  version: (row: LoadedAssessment) => row.version,
  lead: (row: LoadedAssessment, t: Translate) => ({name: localisedName(row, t)}),
}

const buttons = [
  ['edition', 'adopted', adoptCurrentStandardsEdition],
  ['draft', 'draftSent', sendAssessmentDraft],
  ['answers', 'returned', submitResponsesToAssessors],
  ['reopening', 'reopened', reopenAssessment],
] as const

export function assessmentWorkflowRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'assessment',
    keyOf: (name) => `assessment.${name}`,
    load: loadAssessment(deps, 'read'),
    above: assessmentCrumbs,
  })
  for (const [name, flash, change] of buttons)
    form(name, {
      postTo: `${assessmentRoute}/${name}`,
      run: (tx, {id}, _, {version}) => change(tx, id, version),
      flash: `assessment.said.${flash}`,
    })
  form('startForm', {
    path: `${assessmentRoute}/start`,
    load: loadAssessment(deps, 'edit'),
    requireOpen({state}) {
      if (state !== 'preparing') throw conflict('assessment.problem.state')
    },
    fields: {startsOn: assessmentStartDateField},
    run: (tx, {id}, {startsOn}) => startAssessment(tx, id, startsOn ?? tx.today),
    flash: 'assessment.said.started',
  })
  conclusionRoutes(router, deps)
  form('proposal', {
    path: `${assessmentRoute}/proposal`,
    load: loadAssessment(deps, 'propose'),
    requireOpen({state}) {
      if (state !== 'concluded') throw conflict('assessment.problem.notConcluded')
    },
    ...buildAuditApprovalRequestForm(assessmentApprovalKind, assessmentMemorandumTemplate.name, localisedName),
    run: (tx, {id}, input) => proposeAssessment(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
  form('sendingForm', {
    path: `${assessmentRoute}/sending`,
    load: loadAssessment(deps, 'edit'),
    requireOpen({state}) {
      if (state !== 'reported') throw conflict('assessment.problem.notReported')
    },
    fields: {...assessmentSendingFields, ...signedOriginalFields},
    page: ({id, sentOn}, t) => ({
      callout: sentOn
        ? null
        : buildDraftLinksNotice(t, assessmentResultsLetterTemplate.name, id, `${assessmentPath(id)}/letter`),
    }),
    adapt: ({sentOn}) => (sentOn ? {signer: null} : {}),
    part: signedDocumentPart(deps, assessmentResultsLetterTemplate, {day: 'sentOn', number: 'sentLetter'}),
    values: (row) => row,
    ...versionAndLead,
    check: ({sentOn = null}, row) =>
      assessmentDateOrder
        .listProblems(deps.clock.today(), {...row, sentOn}, row)
        .map((problem) => ({...problem, field: 'sentOn'})),
    run: (tx, {id}, input, {version}) => recordAssessmentResultsSent(tx, deps, id, {...input, version}),
    flash: 'assessment.said.sent',
  })
  form('dates', {
    path: `${assessmentRoute}/dates`,
    load: loadAssessment(deps, 'edit'),
    ...correctionForm(deps, assessmentDatesCorrection),
    fields: assessmentDatesFields,
    adapt: (row) => (wasReportedToGovernorOnPaper(row) ? {} : {reportedOn: null}),
    check: ({improvementPlanOn, reportedOn, ...dates}, row) =>
      validateConclusionDates(
        {...dates, improvementPlanOn: improvementPlanOn ?? row.improvementPlanOn, ...(reportedOn && {reportedOn})},
        deps.clock.today(),
        row,
      ),
    lead: versionAndLead.lead,
  })
  form('amend', {
    path: `${assessmentRoute}/revision`,
    load: loadAssessment(deps, 'propose'),
    fields: {reason: correctionReason},
    ...versionAndLead,
    run: (tx, {id}, {reason}, {version}) => amendAssessment(tx, id, reason, version),
  })
  form('dropAmendment', {
    path: `${assessmentRoute}/revision/removal`,
    load: loadAssessment(deps, 'propose'),
    ...withdrawalForm(deps, assessmentAmendmentWithdrawal),
    lead: versionAndLead.lead,
  })
  discardRoutes(router, deps)
  router.get(`${assessmentRoute}/print`, (ctx) => showDocument(ctx, deps, 'print'))
  router.get(`${assessmentRoute}/letter`, (ctx) => showDocument(ctx, deps, 'letter'))
}

function conclusionRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const group = {
    messages: 'assessment',
    keyOf: () => 'assessment.conclusionForm',
    load: loadAssessment(deps, 'conclude'),
    above: assessmentCrumbs,
  }
  formGroup(
    router,
    deps,
    group,
  )('conclusionForm', {
    path: `${assessmentRoute}/conclusion`,
    requireOpen(row) {
      if (!isOpenForScoring(row)) throw conflict('assessment.problem.notScoring')
      if (!hasUnitHadChanceToRespond(row)) throw conflict('assessment.problem.notHeard')
    },
    fields: conclusionFields,
    adapt: async (row, ctx) => ({
      recommendations: buildRecommendationRowsField(await listAssessmentImprovements(db, row.id), ctx),
      ...(isBeingAmended(row) && {completedOn: null, improvementPlanOn: null, reportedOn: null}),
    }),
    widgets: async (row) => ({
      verdict: {optional: isSelfAssessment(row)},
      verdictReason: row.verdictReason || (await loadScoreBand(db, row)) ? {} : null,
      improvementPlanOn: row.onPaper ? {} : null,
      reportedOn: isPriorYearAssessmentOnPaper(row, clock.today()) ? {} : null,
    }),
    values: async (row) => ({
      ...buildRecommendationFormValues(await listAssessmentImprovements(db, row.id)),
      verdict: row.verdict,
      verdictReason: row.verdictReason,
      summary: row.summary,
      completedOn: isPriorYearAssessmentOnPaper(row, clock.today()) ? row.dueOn : clock.today(),
    }),
    ...versionAndLead,
    page: (row, t) => (isSelfAssessment(row) || row.onPaper ? {} : {verb: t('assessment.conclusionForm.sign')}),
    view: 'quality/assessment/conclusion',
    // Above the form, show the assessment's total score, or what must still be completed before it can be concluded.
    async model(row, {page, form}, ctx) {
      const t = translatorFor(ctx)
      const by = requireStandardsEdition(row.edition)
      const scores = await scoresOfAssessments(db, [row.id])
      const result = calculateAssessmentResult(scores, by.scale)
      const band = (await loadScoreBand(db, row))?.[row.lang]
      return {
        ...(await page()),
        ...groupRecommendationFields(form),
        lacks: acceptsOverallVerdict(row, scores, clock.today())
          ? null
          : incompletePracticesCallout({row, by, scores}, t),
        result:
          result &&
          t(band ? 'assessment.wouldBe' : 'assessment.total', {percent: result.percent.toFixed(1), band: band ?? ''}),
      }
    },
    async check(input, row) {
      const lacksVerdict = !isSelfAssessment(row) && !input.verdict
      const band = await loadScoreBand(db, row)
      const lacksReason = band && input.verdict && input.verdictReason === null && !isBandName(band, input.verdict)
      return [
        ...(lacksVerdict ? [buildFieldError('verdict', 'form.required')] : []),
        ...(lacksReason
          ? [buildFieldError('verdictReason', 'assessment.problem.departsFromBand', {band: band[row.lang]})]
          : []),
        ...validateConclusionDates(input, clock.today(), row),
        ...validateRecommendations(input.recommendations),
      ]
    },
    run: (tx, {id}, input, {version}) => concludeAssessment(tx, deps, id, {...input, version}),
    flash: 'assessment.said.concluded',
  })
}

/**
 * Registers the form that deletes an assessment. The form has no `load`, because a repeated submission must still
 * redirect to the list after the assessment is gone.
 */
function discardRoutes(router: Routes, deps: Deps): void {
  const editable = loadAssessment(deps, 'edit')
  formGroup(router, deps, {messages: 'assessment', keyOf: () => 'assessment.giveUp'})('giveUp', {
    path: `${assessmentRoute}/removal`,
    async requireOpen(_, ctx) {
      if (isAssessmentCompleted(await editable(ctx))) throw conflict('assessment.problem.reported')
    },
    fields: discardAssessmentFields,
    async page(_, t, ctx) {
      const row = await editable(ctx)
      const lead = t('assessment.giveUp.lead', versionAndLead.lead(row, t))
      return {lead, above: assessmentCrumbs(row, t), back: assessmentPath(row.id), version: row.version, grave: true}
    },
    run: (tx, _, {reason}, {version, param}) => discardAssessment(tx, param('id'), {reason, version}),
    redirect: () => assessmentsPath,
    flash: 'assessment.said.givenUp',
  })
}

/**
 * Shows the memorandum to the governor, or the later letter that sends the results to the Comptroller General's
 * Department.
 */
async function showDocument(ctx: Ctx, deps: Deps, kind: 'print' | 'letter'): Promise<void> {
  const row = await requireVisibleAssessment(ctx, deps)
  const drafting = kind === 'letter' ? row.sentOn === null : isBeingAmended(row)
  const text = await loadUnconfirmedScaleWarning(deps.db, row.id, translator('th'))
  const t = translatorFor(ctx)
  const isUnsigned = drafting || (kind === 'print' && row.state !== 'reported')
  const planWarnings = isUnsigned ? await loadImprovementPlanWarnings(deps.db, row.id) : []
  const previous = kind === 'letter' && drafting ? await findPreviousLetter(deps.db, row) : null
  const warnings = isUnsigned ? await loadRecordWarningNotes(ctx, deps, assessmentSubject, row.id) : []
  const notedOn = kind === 'print' && wasReportedToGovernorOnPaper(row) && row.reportedOn
  const since = [
    ...(notedOn
      ? [signerNote(t, {key: 'assessment.report.notedOnPaper', values: {day: notedOn}}, assessmentPath(row.id))]
      : []),
    ...(text ? [{text, href: null, forSigner: text}] : []),
    ...warnings,
    ...planWarnings.map((message) => signerNote(t, message)),
    ...(previous ? [{text: t('assessment.report.previousLetter'), href: previous.href}] : []),
  ]
  await showIssuedDocument(
    ctx,
    deps,
    kind === 'letter' ? assessmentResultsLetterTemplate : assessmentMemorandumTemplate,
    row.id,
    {
      drafting,
      since,
    },
  )
}
