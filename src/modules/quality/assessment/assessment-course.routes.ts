// The steps of an assessment as a whole: begun, drafted, answered, concluded, reported, sent.

import {type Action, can, type Deps, transact} from '#core'
import {conflict, forbidden} from '#lib'
import {proposalForm, readerOf} from '#modules/audit'
import {decisionPath, proposal} from '#services/approvals'
import {showIssued} from '#services/documents'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {adoptEdition, giveUpAssessment, startAssessment} from './assessment.actions.ts'
import {assessmentPaper, assessmentSheet} from './assessment.paper.ts'
import {assessmentOf} from './assessment.routes.ts'
import {
  assessmentPath,
  assessmentsPath,
  conclusionText,
  givenUp,
  isCompleted,
  isHeard,
  isOpen,
  sending,
} from './assessment.ts'
import {conclusionForm, givenUpForm, sendingForm} from './assessment-course.page.ts'
import {assessmentLetter} from './assessment-letter.paper.ts'
import {proposeAssessment, sendAssessment} from './assessment-report.actions.ts'
import {assessmentName} from './assessment-text.page.ts'
import {concludeAssessment, reopenAssessment} from './conclusion.actions.ts'
import {returnAnswers, sendDraft} from './practice-score.actions.ts'
import {aboveAssessment} from './practice-score.page.ts'
import {scoresOfAssessments} from './practice-score.store.ts'

const one = `${assessmentsPath}/:id`
const change = changing(assessmentOf, assessmentPath, 'assessment.said.')

export function assessmentCourseRoutes(router: Routes, deps: Deps): void {
  const seen = (ctx: Ctx) => Number(ctx.state.body.version) || 0
  actionRoute(router, `${one}/start`, (ctx) => change(ctx, deps, 'started', startAssessment))
  actionRoute(router, `${one}/edition`, (ctx) =>
    change(ctx, deps, 'adopted', (tx, id) => adoptEdition(tx, id, seen(ctx))),
  )
  actionRoute(router, `${one}/draft`, (ctx) => change(ctx, deps, 'draftSent', (tx, id) => sendDraft(tx, id, seen(ctx))))
  actionRoute(router, `${one}/answers`, (ctx) => change(ctx, deps, 'returned', returnAnswers))
  actionRoute(router, `${one}/reopening`, (ctx) => change(ctx, deps, 'reopened', reopenAssessment))
  formRoute(router, {
    path: `${one}/conclusion`,
    show: (ctx, formState) => showConclusion(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'concluded', (tx, id) => concludeAssessment(tx, id, readForm(conclusionText, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/removal`,
    show: (ctx, formState) => showGivingUp(ctx, deps, formState),
    submit: (ctx) => submitGivingUp(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/proposal`,
    show: (ctx, formState) => showProposal(ctx, deps, formState),
    submit: (ctx) => submitProposal(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/sending`,
    show: (ctx, formState) => showSending(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'sent', (tx, id) => sendAssessment(tx, deps, id, readForm(sending, ctx.state.body))),
  })
  router.get(`${one}/print`, (ctx) => showPaper(ctx as Ctx, deps, 'print'))
  router.get(`${one}/letter`, (ctx) => showPaper(ctx as Ctx, deps, 'letter'))
}

async function visibleFor(ctx: Ctx, deps: Deps, action: Action<'QualityAssessment'>) {
  const row = await assessmentOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'QualityAssessment', row)) throw forbidden()
  return row
}

async function showConclusion(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await visibleFor(ctx, deps, 'conclude')
  if (formState.values === null && !isOpen(row)) throw conflict('assessment.problem.notScoring')
  if (formState.values === null && !isHeard(row)) throw conflict('assessment.problem.notHeard')
  const scores = await scoresOfAssessments(deps.db, [row.id])
  show(
    ctx,
    deps,
    'quality/assessment/conclusion',
    conclusionForm({row, scores}, formState, readerOf(ctx, deps)),
    formState.status,
  )
}

async function showGivingUp(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await visibleFor(ctx, deps, 'edit')
  if (formState.values === null && isCompleted(row)) throw conflict('assessment.problem.reported')
  show(ctx, deps, 'form', givenUpForm(row, formState, readerOf(ctx, deps)), formState.status)
}

async function submitGivingUp(ctx: Ctx, deps: Deps): Promise<Done> {
  const id = String(ctx.params.id)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await giveUpAssessment(tx, id, readForm(givenUp, ctx.state.body))
    return assessmentsPath
  })
  return {location, flash: {key: 'assessment.said.givenUp'}}
}

async function showProposal(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await visibleFor(ctx, deps, 'propose')
  if (formState.values === null && row.state !== 'concluded') throw conflict('assessment.problem.notConcluded')
  const {lang} = ctx.state
  const t = translatorFor(ctx)
  const name = assessmentName(row, lang, t)
  const params = {name, back: assessmentPath(row.id), above: aboveAssessment(row, lang, t)}
  show(ctx, deps, 'form', proposalForm({...params, routes: assessmentPaper.routes}, formState, t), formState.status)
}

async function submitProposal(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await assessmentOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    decisionPath(await proposeAssessment(tx, deps, id, readForm(proposal, ctx.state.body))),
  )
  return {location, flash: {key: 'audit.said.proposed'}}
}

async function showSending(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await visibleFor(ctx, deps, 'edit')
  if (formState.values === null && row.reportedOn === null) throw conflict('assessment.problem.notReported')
  show(ctx, deps, 'form', sendingForm(row, formState, readerOf(ctx, deps)), formState.status)
}

/** Shows the memorandum to the governor, or the letter that sends the results to the Department afterwards. */
async function showPaper(ctx: Ctx, deps: Deps, kind: 'print' | 'letter'): Promise<void> {
  const {id} = await assessmentOf(ctx, deps)
  await showIssued(ctx, deps, kind === 'letter' ? assessmentLetter : assessmentSheet, id)
}
