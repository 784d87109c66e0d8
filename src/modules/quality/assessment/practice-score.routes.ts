import {z} from 'zod'
import {can, type Deps, transact} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {filesForMany} from '#services/files'
import type {Day} from '#thai'
import {
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  panelsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {optionalChoice, optionalText, readForm} from '#web/fields'
import {evidenceSubject} from '../evidence/evidence.ts'
import {standingActions} from '../improvement/improvement.store.ts'
import {readReadiness} from '../readiness/read-readiness.ts'
import {addedTo} from '../readiness/shown-evidence.page.ts'
import {type Edition, edition} from '../standard/standard.ts'
import {assessmentOf} from './assessment.routes.ts'
import {assessmentsOf} from './assessment.store.ts'
import {assessmentPath, assessmentsPath, isCompleted, isOpen} from './assessment.ts'
import {practicePath} from './practice-rows.page.ts'
import {answerPractice, practiceOf, type ScoreLine, writePractice, writeScores} from './practice-score.actions.ts'
import {answerForm, type PracticeRead, practiceForm, practicePage} from './practice-score.page.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import {answerText, lackForDraft, practicesOf, practiceText, scoresOf} from './practice-score.ts'
import {lineFields, scoreTablePage} from './score-table.page.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

const one = `${assessmentsPath}/:id`

/** The subject under which other parts may add panels to a practice's page. */
const practiceSubject = 'PracticeScore'

export function practiceScoreRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${one}/scores`,
    show: (ctx, formState) => showTable(ctx, deps, formState),
    submit: (ctx) => submitTable(ctx, deps),
  })
  router.get(`${one}/practices/:practice`, (ctx) => showPractice(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/practices/:practice/edit`,
    show: (ctx, formState) => showForm(ctx, deps, 'score', formState),
    submit: (ctx) => submitPractice(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/practices/:practice/answer`,
    show: (ctx, formState) => showForm(ctx, deps, 'answer', formState),
    submit: (ctx) => submitAnswer(ctx, deps),
  })
}

/**
 * Makes sure that this can be done now. A refused form is shown all the same, with what was typed. @throws Refusal
 * forbidden; conflict
 */
function requireNow(ctx: Ctx, row: QualityAssessmentTable, action: 'score' | 'answer', formState: FormState): void {
  if (!can(ctx.state.caller.ability, action, 'QualityAssessment', row)) throw forbidden()
  if (formState.values !== null) return
  if (action === 'score' && !isOpen(row)) throw conflict('assessment.problem.notScoring')
  if (action === 'answer' && row.state !== 'answering') throw conflict('assessment.problem.notAnswering')
}

async function showTable(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await assessmentOf(ctx, deps)
  requireNow(ctx, row, 'score', formState)
  const scores = await scoresOfAssessments(deps.db, [row.id])
  const today = deps.clock.today()
  const shown = (await readReadiness(deps, {unitId: row.unitId, days: [today], years: 1})).get(today) ?? new Map()
  const last = (await assessmentsBefore(ctx, deps, row)).slice(0, 1)
  const before = await scoresOfAssessments(
    deps.db,
    last.map(({id}) => id),
  )
  const read = {row, by: edition(row.edition), scores, shown, before}
  const page = scoreTablePage(read, formState, readerOf(ctx, deps))
  show(ctx, deps, 'quality/assessment/scores', page, formState.status)
}

/** The lines as they were typed; lines that were not sent are left as they are. */
function readLines(by: Edition, body: Ctx['state']['body']): ScoreLine[] {
  const sent = practicesOf(by).filter(({practice}) => body[lineFields(practice.code).seen] !== undefined)
  const shape = sent.map(({practice}) => {
    const {score, reason, seen} = lineFields(practice.code)
    return {[score]: optionalChoice(scoresOf(by.scale)), [reason]: optionalText(8000), [seen]: optionalText(60)}
  })
  const read = readForm(z.object(Object.assign({}, ...shape) as z.ZodRawShape), body) as Record<string, string | null>
  return sent.map(({practice}) => {
    const {score, reason, seen} = lineFields(practice.code)
    return {practice: practice.code, score: read[score] ?? null, reason: read[reason] ?? null, seen: read[seen] ?? ''}
  })
}

async function submitTable(ctx: Ctx, deps: Deps): Promise<Done> {
  const row = await assessmentOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await writeScores(tx, row.id, readLines(edition(row.edition), ctx.state.body))
    return assessmentPath(row.id)
  })
  return {location, flash: {key: 'assessment.said.scored'}}
}

const isOfUnit = (ctx: Ctx, {unitId}: QualityAssessmentTable): boolean =>
  can(ctx.state.caller.ability, 'read', 'ImprovementAction', {unitId})

/** Earlier assessments, latest first. An external assessor gets none, so that he judges for himself. */
const assessmentsBefore = async (ctx: Ctx, deps: Deps, row: QualityAssessmentTable) =>
  isOfUnit(ctx, row) ? (await assessmentsOf(deps.db, row.unitId)).filter((each) => isBefore(each, row)) : []

async function readPractice(ctx: Ctx, deps: Deps): Promise<PracticeRead> {
  const {db} = deps
  const row = await assessmentOf(ctx, deps)
  const of = practiceOf(row, String(ctx.params.practice))
  const {code} = of.practice
  const score = (await scoresOfAssessments(db, [row.id])).find(({practice}) => practice === code)
  if (!score) throw notFound()
  const unitSide = isOfUnit(ctx, row)
  const others = await assessmentsBefore(ctx, deps, row)
  const scores = await scoresOfAssessments(
    db,
    others.slice(0, mostBefore).map(({id}) => id),
  )
  const earlier = unitSide && !isCompleted(row) ? await standingActions(db, row.unitId) : []
  const past = await readReadiness(deps, {unitId: row.unitId, days: daysOf(row, deps.clock.today()), years: 1})
  const addedIds = addedTo(of.standard, past).map(({id}) => id)
  return {
    row,
    by: edition(row.edition),
    of,
    score,
    before: others.flatMap((each) => {
      const theirs = scores.find(({assessmentId, practice}) => assessmentId === each.id && practice === code)
      return theirs ? [{row: each, score: theirs}] : []
    }),
    earlier: earlier.filter(({practice, assessmentId}) => practice === code && assessmentId !== row.id),
    shown: {past, files: await filesForMany(deps, evidenceSubject, addedIds, translatorFor(ctx))},
    panels: await panelsOf(deps, ctx.state.caller, {subject: practiceSubject, id: score.id}, ctx.state.lang),
  }
}

const mostBefore = 5

/** The day it was scored and today, so that evidence withdrawn in between is still shown. */
const daysOf = ({completedOn}: QualityAssessmentTable, today: Day): Day[] => [...new Set([completedOn ?? today, today])]

const isBefore = (each: QualityAssessmentTable, row: QualityAssessmentTable): boolean =>
  each.completedOn !== null && each.id !== row.id && each.edition === row.edition && each.fiscalYear <= row.fiscalYear

async function showPractice(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readPractice(ctx, deps)
  show(ctx, deps, 'quality/assessment/practice', practicePage(read, readerOf(ctx, deps)))
}

async function showForm(ctx: Ctx, deps: Deps, action: 'score' | 'answer', formState: FormState): Promise<void> {
  const read = await readPractice(ctx, deps)
  requireNow(ctx, read.row, action, formState)
  const reader = readerOf(ctx, deps)
  if (action === 'answer') return show(ctx, deps, 'form', answerForm(read, formState, reader), formState.status)
  show(ctx, deps, 'quality/assessment/practice-form', practiceForm(read, formState, reader), formState.status)
}

/** The next practice without a score or the gap of a low one, in the edition's order; else the assessment's page. */
function nextOpen(row: QualityAssessmentTable, scores: readonly PracticeScoreTable[], code: string): string {
  const codes = practicesOf(edition(row.edition)).map(({practice}) => practice.code)
  const at = codes.indexOf(code)
  const order = [...codes.slice(at + 1), ...codes.slice(0, at)]
  const lacking = scores.filter((each) => lackForDraft(each, edition(row.edition).scale))
  const open = order.find((each) => lacking.some(({practice}) => practice === each))
  return open ? `${practicePath(row.id, open)}/edit` : assessmentPath(row.id)
}

async function submitPractice(ctx: Ctx, deps: Deps): Promise<Done> {
  const row = await assessmentOf(ctx, deps)
  const {code} = practiceOf(row, String(ctx.params.practice)).practice
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await writePractice(tx, row.id, code, readForm(practiceText(edition(row.edition).scale), ctx.state.body))
    return nextOpen(row, await scoresOfAssessments(tx.db, [row.id]), code)
  })
  return {location, flash: {key: 'assessment.said.practice', values: {code}}}
}

async function submitAnswer(ctx: Ctx, deps: Deps): Promise<Done> {
  const row = await assessmentOf(ctx, deps)
  const {code} = practiceOf(row, String(ctx.params.practice)).practice
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await answerPractice(tx, row.id, code, readForm(answerText, ctx.state.body))
    return practicePath(row.id, code)
  })
  return {location, flash: {key: 'assessment.said.answered'}}
}
