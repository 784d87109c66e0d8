// Routes for an assessment's workflow: start, send the draft, answer, conclude, report and send the results.

import {type Deps, type Translate, translator} from '#core'
import {conflict} from '#lib'
import {auditProposal, recordNotes} from '#modules/audit'
import {draftCallout, duplicateNumberQuestions, originalFields, showIssued, signerNote} from '#services/documents'
import {type Ctx, correctionForm, correctionReason, formGroup, type Routes, translatorFor, withdrawalForm} from '#web'
import {problemAt} from '#web/fields'
import {actionsOfAssessment} from '../improvement/improvement.store.ts'
import {
  groupRecommendationFields,
  recommendationRows,
  recommendationValues,
  validateRecommendations,
} from '../improvement/recommendation.fields.ts'
import {findBand} from '../standard/bands.ts'
import {readBands} from '../standard/edition-choice.store.ts'
import {edition} from '../standard/standard.ts'
import {
  adoptEdition,
  amendAssessment,
  concludeAssessment,
  giveUpAssessment,
  reopenAssessment,
  startAssessment,
} from './assessment.actions.ts'
import {
  conclusionFields,
  datesFields,
  givingUpFields,
  sendingFields,
  startsOnField,
  validateConclusionDates,
} from './assessment.fields.ts'
import {assessmentApproval, assessmentSheet} from './assessment.paper.ts'
import {assessmentOf} from './assessment.routes.ts'
import {
  assessmentPath,
  assessmentSubject,
  assessmentsPath,
  isBeingAmended,
  isCompleted,
  isHeard,
  isOfPast,
  isOpen,
  isReportedOnPaper,
  isSelf,
  takesOverall,
} from './assessment.ts'
import {datesCorrection} from './assessment-dates.actions.ts'
import {assessmentCrumbs, type LoadedAssessment, loadAssessment} from './assessment-forms.ts'
import {assessmentLetter, readPlanWarnings} from './assessment-letter.paper.ts'
import {amendmentWithdrawal, proposeAssessment, sendAssessment} from './assessment-report.actions.ts'
import {assessmentName} from './assessment-text.page.ts'
import {lacksOf} from './practice-rows.page.ts'
import {returnAnswers, sendDraft} from './practice-score.actions.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import {concluded} from './practice-score.ts'
import {findPreviousLetter} from './previous-letter.ts'
import {scaleCaveat} from './scale-caveat.ts'

const one = assessmentPath(':id')

const nameOf = (row: LoadedAssessment, t: Translate) => assessmentName(row, row.lang, t)

const named = {
  version: (row: LoadedAssessment) => row.version,
  lead: (row: LoadedAssessment, t: Translate) => ({name: nameOf(row, t)}),
}

const buttons = [
  ['edition', 'adopted', adoptEdition],
  ['draft', 'draftSent', sendDraft],
  ['answers', 'returned', returnAnswers],
  ['reopening', 'reopened', reopenAssessment],
] as const

export function assessmentCourseRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'assessment',
    keyOf: (name) => `assessment.${name}`,
    load: loadAssessment(deps, 'read'),
    above: assessmentCrumbs,
  })
  for (const [name, flash, change] of buttons)
    form(name, {
      postTo: `${one}/${name}`,
      run: (tx, {id}, _, {version}) => change(tx, id, version),
      flash: `assessment.said.${flash}`,
    })
  form('startForm', {
    path: `${one}/start`,
    load: loadAssessment(deps, 'edit'),
    requireOpen({state}) {
      if (state !== 'preparing') throw conflict('assessment.problem.state')
    },
    fields: {startsOn: startsOnField},
    run: (tx, {id}, {startsOn}) => startAssessment(tx, id, startsOn ?? tx.today),
    flash: 'assessment.said.started',
  })
  conclusionRoutes(router, deps)
  form('proposal', {
    path: `${one}/proposal`,
    load: loadAssessment(deps, 'propose'),
    requireOpen({state}) {
      if (state !== 'concluded') throw conflict('assessment.problem.notConcluded')
    },
    ...auditProposal(assessmentApproval, assessmentSheet.name, nameOf),
    run: (tx, {id}, input) => proposeAssessment(tx, deps, id, input),
    flash: 'audit.said.proposed',
  })
  form('sendingForm', {
    path: `${one}/sending`,
    load: loadAssessment(deps, 'edit'),
    requireOpen({state}) {
      if (state !== 'reported') throw conflict('assessment.problem.notReported')
    },
    fields: {...sendingFields, ...originalFields},
    page: ({id, sentOn}, t) => ({
      callout: sentOn ? null : draftCallout(t, assessmentLetter.name, id, `${assessmentPath(id)}/letter`),
    }),
    questions: ({id}, {sentLetter, sentOn}) =>
      duplicateNumberQuestions(deps.db, sentLetter, sentOn, {kind: assessmentLetter.name, subjectId: id}),
    values: (row) => row,
    ...named,
    run: (tx, {id}, input, {version}) => sendAssessment(tx, deps, id, {...input, version}),
    flash: 'assessment.said.sent',
  })
  form('dates', {
    path: `${one}/dates`,
    load: loadAssessment(deps, 'edit'),
    ...correctionForm(deps, datesCorrection),
    fields: datesFields,
    adapt: (row) => (isReportedOnPaper(row) ? {} : {reportedOn: null}),
    lead: named.lead,
  })
  form('amend', {
    path: `${one}/revision`,
    load: loadAssessment(deps, 'propose'),
    fields: {reason: correctionReason},
    ...named,
    run: (tx, {id}, {reason}, {version}) => amendAssessment(tx, id, reason, version),
  })
  form('dropAmendment', {
    path: `${one}/revision/removal`,
    load: loadAssessment(deps, 'propose'),
    ...withdrawalForm(deps, amendmentWithdrawal),
    lead: named.lead,
  })
  givingUpRoutes(router, deps)
  router.get(`${one}/print`, (ctx) => showDocument(ctx, deps, 'print'))
  router.get(`${one}/letter`, (ctx) => showDocument(ctx, deps, 'letter'))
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
    path: `${one}/conclusion`,
    requireOpen(row) {
      if (!isOpen(row)) throw conflict('assessment.problem.notScoring')
      if (!isHeard(row)) throw conflict('assessment.problem.notHeard')
    },
    fields: conclusionFields,
    adapt: async (row, ctx) => ({
      recommendations: recommendationRows(await actionsOfAssessment(db, row.id), ctx),
      ...(isBeingAmended(row) && {completedOn: null, improvementPlanOn: null, reportedOn: null}),
    }),
    widgets: (row) => ({
      verdict: {optional: isSelf(row)},
      improvementPlanOn: row.onPaper ? {} : null,
      reportedOn: isOfPast(row, clock.today()) ? {} : null,
    }),
    values: async (row) => ({
      ...recommendationValues(await actionsOfAssessment(db, row.id)),
      verdict: row.verdict,
      summary: row.summary,
      completedOn: isOfPast(row, clock.today()) ? row.dueOn : clock.today(),
    }),
    ...named,
    page: (row, t) => (isSelf(row) || row.onPaper ? {} : {verb: t('assessment.conclusionForm.sign')}),
    view: 'quality/assessment/conclusion',
    // The page first shows the total of the scores, or what still prevents the conclusion.
    async model(row, {page, form}, ctx) {
      const t = translatorFor(ctx)
      const by = edition(row.edition)
      const scores = await scoresOfAssessments(db, [row.id])
      const result = concluded(scores, by.scale)
      const band = result && findBand(await readBands(db, row.unitId, by), result.percent)?.[row.lang]
      return {
        ...(await page()),
        ...groupRecommendationFields(form),
        lacks: takesOverall(row, scores, clock.today()) ? null : lacksOf({row, by, scores}, t),
        result:
          result &&
          t(band ? 'assessment.wouldBe' : 'assessment.total', {percent: result.percent.toFixed(1), band: band ?? ''}),
      }
    },
    check(input, row, ctx) {
      // An older API client may omit the `verdict` field. The report then has no verdict.
      const lacksVerdict = !isSelf(row) && ctx.state.body.verdict !== undefined && !input.verdict && !input.overall
      return [
        ...(lacksVerdict ? [problemAt('verdict', 'form.required')] : []),
        ...validateConclusionDates(input, clock.today()),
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
function givingUpRoutes(router: Routes, deps: Deps): void {
  const editable = loadAssessment(deps, 'edit')
  formGroup(router, deps, {messages: 'assessment', keyOf: () => 'assessment.giveUp'})('giveUp', {
    path: `${one}/removal`,
    async requireOpen(_, ctx) {
      if (isCompleted(await editable(ctx))) throw conflict('assessment.problem.reported')
    },
    fields: givingUpFields,
    async page(_, t, ctx) {
      const row = await editable(ctx)
      const lead = t('assessment.giveUp.lead', named.lead(row, t))
      return {lead, above: assessmentCrumbs(row, t), back: assessmentPath(row.id), version: row.version, grave: true}
    },
    run: (tx, _, {reason}, {version, param}) => giveUpAssessment(tx, param('id'), {reason, version}),
    redirect: () => assessmentsPath,
    flash: 'assessment.said.givenUp',
  })
}

/**
 * Shows the memorandum to the governor, or the later letter that sends the results to the Comptroller General's
 * Department.
 */
async function showDocument(ctx: Ctx, deps: Deps, kind: 'print' | 'letter'): Promise<void> {
  const row = await assessmentOf(ctx, deps)
  const drafting = kind === 'letter' ? row.sentOn === null : isBeingAmended(row)
  const text = await scaleCaveat(deps.db, row.id, translator('th'))
  const t = translatorFor(ctx)
  const isUnsigned = drafting || (kind === 'print' && row.state !== 'reported')
  const planWarnings = isUnsigned ? await readPlanWarnings(deps.db, row.id) : []
  const previous = kind === 'letter' && drafting ? await findPreviousLetter(deps.db, row) : null
  const warnings = isUnsigned ? await recordNotes(ctx, deps, assessmentSubject, row.id) : []
  const notedOn = kind === 'print' && isReportedOnPaper(row) && row.reportedOn
  const since = [
    ...(notedOn
      ? [signerNote(t, {key: 'assessment.report.notedOnPaper', values: {day: notedOn}}, assessmentPath(row.id))]
      : []),
    ...(text ? [{text, href: null, forSigner: text}] : []),
    ...warnings,
    ...planWarnings.map((message) => signerNote(t, message)),
    ...(previous ? [{text: t('assessment.report.previousLetter'), href: previous.href}] : []),
  ]
  await showIssued(ctx, deps, kind === 'letter' ? assessmentLetter : assessmentSheet, row.id, {drafting, since})
}
