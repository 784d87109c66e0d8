import {can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, idsOf, notFound} from '#lib'
import {approvalRefs, ownAuditUnit, ownAuditUnits, readerOf} from '#modules/audit'
import {timelineFor} from '#services/history'
import {fiscalYearOf} from '#thai'
import {
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  panelsOf,
  queryOf,
  type Routes,
  show,
  translatorFor,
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
  assessmentPath,
  assessmentsPath,
  externalPath,
  isCompleted,
  isSelf,
  newExternalAssessment,
  newSelfAssessment,
} from './assessment.ts'
import {assessmentsPage, newExternalForm, newSelfForm} from './assessments.page.ts'
import {type Comparison, compared, comparisonPage, comparisons} from './comparison.page.ts'
import {scoresOfAssessments} from './practice-score.store.ts'
import type {QualityAssessmentTable} from './tables.ts'

export function assessmentRoutes(router: Routes, deps: Deps): void {
  router.get(assessmentsPath, (ctx) => showAssessments(ctx as Ctx, deps))
  formRoute(router, {
    path: `${assessmentsPath}/new`,
    action: assessmentsPath,
    show: (ctx, formState) => showNewSelf(ctx, deps, formState),
    submit: (ctx) => submitNewSelf(ctx, deps),
  })
  formRoute(router, {
    path: `${externalPath}/new`,
    action: externalPath,
    show: (ctx, formState) => showNewExternal(ctx, deps, formState),
    submit: (ctx) => submitNewExternal(ctx, deps),
  })
  router.get(`${assessmentsPath}/comparison`, (ctx) => showComparison(ctx as Ctx, deps))
  router.get(`${assessmentsPath}/:id`, (ctx) => showAssessment(ctx as Ctx, deps))
}

/** The assessment at this address, if the reader may see it. @throws Refusal not-found */
export async function assessmentOf(ctx: Ctx, deps: Deps): Promise<QualityAssessmentTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await assessments.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showAssessments(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'QualityAssessment')) throw notFound()
  const rows = await visibleAssessments(deps.db, ability)
  const scores = await scoresOfAssessments(deps.db, idsOf(rows.filter(isCompleted)))
  const [unit] = await ownAuditUnits(deps.db, ability, 'read', 'ImprovementAction')
  const cycle = unit ? await unitCycle(deps, unit.id) : null
  show(ctx, deps, 'quality/assessment/index', assessmentsPage({rows, scores, cycle}, readerOf(ctx, deps)))
}

/** Offers this year and the two before it, as far as they have no self-assessment. */
async function showNewSelf(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'prepare', 'QualityAssessment')) throw refused(ctx)
  const now = fiscalYearOf(deps.clock.today())
  const there = new Set((await visibleAssessments(deps.db, ability)).filter(isSelf).map((row) => row.fiscalYear))
  const years = [now, now - 1, now - 2].filter((year) => !there.has(year))
  show(ctx, deps, 'form', newSelfForm(years, formState, translatorFor(ctx)), formState.status)
}

/** Readers of assessments are told that they may not do this; for everybody else the page does not exist. */
const refused = (ctx: Ctx) =>
  canSome(ctx.state.caller.ability, 'read', 'QualityAssessment') ? forbidden() : notFound()

async function submitNewSelf(ctx: Ctx, deps: Deps): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'prepare', 'QualityAssessment')) throw refused(ctx)
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'prepare', 'QualityAssessment')
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    assessmentPath(await beginSelfAssessment(tx, unit.id, readForm(newSelfAssessment, ctx.state.body).year)),
  )
  return {location, flash: {key: 'assessment.said.begun'}, created: true}
}

/** Enough for the previous cycle, whose assessment can still be entered, and for the next one. */
const yearsAround = 6

async function showNewExternal(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'edit', 'QualityAssessment')) throw refused(ctx)
  const unit = await ownAuditUnit(deps.db, ability, 'edit', 'QualityAssessment')
  const {dueOn} = await unitCycle(deps, unit.id)
  const today = deps.clock.today()
  const ahead = dueOn !== null && dueOn > today ? dueOn : null
  const now = fiscalYearOf(today)
  const year = ahead ? fiscalYearOf(ahead) : now
  const years = Array.from({length: 2 * yearsAround + 1}, (_, at) => now + yearsAround - at)
  const form = newExternalForm({years, dueOn: ahead, year}, formState, ctx.state.lang, translatorFor(ctx))
  show(ctx, deps, 'form', form, formState.status)
}

async function submitNewExternal(ctx: Ctx, deps: Deps): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'edit', 'QualityAssessment')) throw refused(ctx)
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'edit', 'QualityAssessment')
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    assessmentPath(await prepareExternalAssessment(tx, unit.id, readForm(newExternalAssessment, ctx.state.body))),
  )
  return {location, flash: {key: 'assessment.said.prepared'}, created: true}
}

async function showComparison(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ImprovementAction')) throw notFound()
  const asked = queryOf(ctx).which
  const which: Comparison = comparisons.find((each) => each === asked) ?? 'all'
  const rows = compared(await visibleAssessments(deps.db, ability), which)
  const scores = await scoresOfAssessments(deps.db, idsOf(rows))
  show(ctx, deps, 'quality/assessment/comparison', comparisonPage({rows, scores, which}, readerOf(ctx, deps)))
}

async function showAssessment(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {db} = deps
  const row = await assessmentOf(ctx, deps)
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
    papers: unitSide ? await approvalRefs(db, 'QualityAssessment', id) : [],
    panels: await panelsOf(deps, caller, {subject: 'QualityAssessment', id}, lang),
    history: await timelineFor(deps, caller, 'QualityAssessment', id, lang),
  }
  show(ctx, deps, 'quality/assessment/show', assessmentPage(read, readerOf(ctx, deps)))
}
