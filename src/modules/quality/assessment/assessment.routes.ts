import {can, canSome, inWork, type Parts} from '#core'
import {forbidden, idPattern, idsOf, notFound} from '#lib'
import {ownAuditUnit, ownAuditUnits, paperRefs, readerOf} from '#modules/audit'
import {timelineFor} from '#services/history'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  callerOf,
  type Done,
  formRoute,
  type Given,
  panelsOf,
  queryOf,
  type Routes,
  show,
  wordsFor,
} from '#web'
import {readForm} from '#web/fields'
import {stepsOfAssessment} from '../cycle/cycle-step.store.ts'
import {unitCycle} from '../cycle/unit-cycle.ts'
import {actionsOfAssessment, standingActions} from '../improvement/improvement.store.ts'
import {edition} from '../standard/standard.ts'
import {beginSelfAssessment, prepareExternalAssessment} from './assessment.actions.ts'
import {assessmentPage} from './assessment.page.ts'
import {assessments, assessmentsOf, visibleAssessments} from './assessment.store.ts'
import {
  assessmentAddress,
  assessmentsAddress,
  externalAddress,
  isCompleted,
  isSelf,
  newExternalAssessment,
  newSelfAssessment,
} from './assessment.ts'
import {assessmentsPage, newExternalForm, newSelfForm} from './assessments.page.ts'
import {type Comparison, compared, comparisonPage, comparisons} from './comparison.page.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import type {QualityAssessmentTable} from './tables.ts'

export function assessmentRoutes(router: Routes, parts: Parts): void {
  router.get(assessmentsAddress, (ctx) => showAssessments(ctx as Ctx, parts))
  formRoute(router, {
    path: `${assessmentsAddress}/new`,
    action: assessmentsAddress,
    show: (ctx, given) => showNewSelf(ctx, parts, given),
    submit: (ctx) => submitNewSelf(ctx, parts),
  })
  formRoute(router, {
    path: `${externalAddress}/new`,
    action: externalAddress,
    show: (ctx, given) => showNewExternal(ctx, parts, given),
    submit: (ctx) => submitNewExternal(ctx, parts),
  })
  router.get(`${assessmentsAddress}/comparison`, (ctx) => showComparison(ctx as Ctx, parts))
  router.get(`${assessmentsAddress}/:id`, (ctx) => showAssessment(ctx as Ctx, parts))
}

/** The assessment at this address, if the reader may see it. @throws Refusal not-found */
export async function assessmentOf(ctx: Ctx, parts: Parts): Promise<QualityAssessmentTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await assessments.one(parts.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showAssessments(ctx: Ctx, parts: Parts): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'QualityAssessment')) throw notFound()
  const rows = await visibleAssessments(parts.db, ability)
  const scores = await scoresOfAssessments(parts.db, idsOf(rows.filter(isCompleted)))
  const [unit] = await ownAuditUnits(parts.db, ability, 'read', 'ImprovementAction')
  const cycle = unit ? await unitCycle(parts, unit.id) : null
  show(ctx, parts, 'quality/assessment/index', assessmentsPage({rows, scores, cycle}, readerOf(ctx, parts)))
}

/** Offers this year and the two before it, as far as they have no self-assessment. */
async function showNewSelf(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'prepare', 'QualityAssessment')) throw refused(ctx)
  const now = fiscalYearOf(parts.clock.today())
  const there = new Set((await visibleAssessments(parts.db, ability)).filter(isSelf).map((row) => row.fiscalYear))
  const years = [now, now - 1, now - 2].filter((year) => !there.has(year))
  show(ctx, parts, 'form', newSelfForm(years, given, wordsFor(ctx)), given.status)
}

/** Readers of assessments are told that they may not do this; for everybody else the page does not exist. */
const refused = (ctx: Ctx) =>
  canSome(ctx.state.caller.ability, 'read', 'QualityAssessment') ? forbidden() : notFound()

async function submitNewSelf(ctx: Ctx, parts: Parts): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'prepare', 'QualityAssessment')) throw refused(ctx)
  const unit = await ownAuditUnit(parts.db, ctx.state.caller.ability, 'prepare', 'QualityAssessment')
  const location = await inWork(parts, callerOf(ctx), async (work) =>
    assessmentAddress(await beginSelfAssessment(work, unit.id, readForm(newSelfAssessment, ctx.state.body).year)),
  )
  return {location, said: {key: 'assessment.said.begun'}, created: true}
}

/** Enough for the previous cycle, whose assessment can still be entered, and for the next one. */
const yearsAround = 6

async function showNewExternal(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'keep', 'QualityAssessment')) throw refused(ctx)
  const unit = await ownAuditUnit(parts.db, ability, 'keep', 'QualityAssessment')
  const {dueOn} = await unitCycle(parts, unit.id)
  const today = parts.clock.today()
  const ahead = dueOn !== null && dueOn > today ? dueOn : null
  const now = fiscalYearOf(today)
  const year = ahead ? fiscalYearOf(ahead) : now
  const years = Array.from({length: 2 * yearsAround + 1}, (_, at) => now + yearsAround - at)
  const form = newExternalForm({years, dueOn: ahead, year}, given, ctx.state.lang, wordsFor(ctx))
  show(ctx, parts, 'form', form, given.status)
}

async function submitNewExternal(ctx: Ctx, parts: Parts): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'keep', 'QualityAssessment')) throw refused(ctx)
  const unit = await ownAuditUnit(parts.db, ctx.state.caller.ability, 'keep', 'QualityAssessment')
  const location = await inWork(parts, callerOf(ctx), async (work) =>
    assessmentAddress(await prepareExternalAssessment(work, unit.id, readForm(newExternalAssessment, ctx.state.body))),
  )
  return {location, said: {key: 'assessment.said.prepared'}, created: true}
}

async function showComparison(ctx: Ctx, parts: Parts): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ImprovementAction')) throw notFound()
  const asked = queryOf(ctx).which
  const which: Comparison = comparisons.find((each) => each === asked) ?? 'all'
  const rows = compared(await visibleAssessments(parts.db, ability), which)
  const scores = await scoresOfAssessments(parts.db, idsOf(rows))
  show(ctx, parts, 'quality/assessment/comparison', comparisonPage({rows, scores, which}, readerOf(ctx, parts)))
}

async function showAssessment(ctx: Ctx, parts: Parts): Promise<void> {
  const {caller, lang} = ctx.state
  const {db} = parts
  const row = await assessmentOf(ctx, parts)
  const {id, unitId} = row
  // an external assessor sees the assessment, but none of the unit's own plans
  const unitSide = can(caller.ability, 'read', 'ImprovementAction', {unitId})
  const open = unitSide && !isCompleted(row) ? await standingActions(db, unitId) : []
  const prepared = unitSide && !isSelf(row)
  const read = {
    row,
    by: edition(row.edition),
    scores: await scoresOfAssessments(db, [id]),
    steps: prepared ? await stepsOfAssessment(db, id) : null,
    ofUnit: prepared ? await assessmentsOf(db, unitId) : [],
    actions: unitSide && row.completedOn !== null ? await actionsOfAssessment(db, id) : null,
    earlier: open.filter(({assessmentId}) => assessmentId !== id),
    papers: unitSide ? await paperRefs(db, 'QualityAssessment', id) : [],
    panels: await panelsOf(parts, caller, {subject: 'QualityAssessment', id}, lang),
    history: await timelineFor(parts, caller, 'QualityAssessment', id, lang),
  }
  show(ctx, parts, 'quality/assessment/show', assessmentPage(read, readerOf(ctx, parts)))
}
