import {type Action, can, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {completedEngagements, engagementsById, readerOf} from '#modules/audit'
import {addYears} from '#thai'
import {type Ctx, changing, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {assessmentSubject, assessmentsPath, isCompleted} from '../assessment/assessment.ts'
import {externalAssessmentOf} from '../assessor/external-assessment-of.ts'
import {addSampled, drawForAssessment, replaceSampled} from './engagement-sample.actions.ts'
import {addForm, drawForm, replacementForm, samplePage} from './engagement-sample.page.ts'
import {sampledOf, sampleOf} from './engagement-sample.store.ts'
import {askedFor, replacement, sampleAsked, samplePath} from './engagement-sample.ts'

const sample = `${assessmentsPath}/:id/sample`
const change = changing(externalAssessmentOf, samplePath, 'assessor.sample.said.')

/** The pages about the engagements that assessors look into. */
export function sampleRoutes(router: Routes, deps: Deps): void {
  router.get(sample, (ctx) => showSample(ctx as Ctx, deps))
  formRoute(router, {
    path: `${sample}/new`,
    action: sample,
    show: (ctx, formState) => showDraw(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'drawn', (tx, id) => drawForAssessment(tx, id, readForm(sampleAsked, ctx.state.body))),
  })
  formRoute(router, {
    path: `${sample}/engagements/new`,
    action: `${sample}/engagements`,
    show: (ctx, formState) => showAdd(ctx, deps, formState),
    submit: (ctx) => change(ctx, deps, 'added', (tx, id) => addSampled(tx, id, readForm(askedFor, ctx.state.body))),
  })
  formRoute(router, {
    path: `${sample}/engagements/:sampled/replacement`,
    show: (ctx, formState) => showReplacement(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'replaced', (tx, id) =>
        replaceSampled(tx, id, String(ctx.params.sampled), readForm(replacement, ctx.state.body)),
      ),
  })
}

async function showSample(ctx: Ctx, deps: Deps): Promise<void> {
  const assessment = await externalAssessmentOf(ctx, deps)
  const rows = await sampledOf(deps.db, assessment.id)
  const read = {
    assessment,
    sample: (await sampleOf(deps.db, assessment.id)) ?? null,
    rows,
    engagements: await engagementsById(
      deps.db,
      rows.map(({engagementId}) => engagementId),
    ),
  }
  show(ctx, deps, 'quality/sample/show', samplePage(read, readerOf(ctx, deps)))
}

async function openAssessment(ctx: Ctx, deps: Deps, action: Action<'QualityAssessment'>, {values}: FormState) {
  const assessment = await externalAssessmentOf(ctx, deps, action)
  if (values === null && isCompleted(assessment)) throw conflict('assessor.problem.completed')
  return assessment
}

async function showDraw(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const assessment = await openAssessment(ctx, deps, 'sample', formState)
  const before = (await sampleOf(deps.db, assessment.id)) ?? null
  show(ctx, deps, 'form', drawForm({assessment, before}, formState, readerOf(ctx, deps)), formState.status)
}

/**
 * Offers the engagements completed within a cycle that are not in the sample. Only the unit itself may see this list.
 */
async function showAdd(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const assessment = await openAssessment(ctx, deps, 'edit', formState)
  const reader = readerOf(ctx, deps)
  const {today} = reader
  const there = new Set((await sampledOf(deps.db, assessment.id)).map(({engagementId}) => engagementId))
  const completed = await completedEngagements(deps.db, assessment.unitId, addYears(today, -cycleYears), today)
  const open = completed.filter(({id}) => !there.has(id))
  show(ctx, deps, 'form', addForm(assessment, open, formState, reader), formState.status)
}

const cycleYears = 5

async function showReplacement(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const assessment = await openAssessment(ctx, deps, 'sample', formState)
  const row = (await sampledOf(deps.db, assessment.id)).find(({id}) => id === ctx.params.sampled)
  if (!row || !can(ctx.state.caller.ability, 'sample', assessmentSubject, assessment)) throw notFound()
  const engagement = (await engagementsById(deps.db, [row.engagementId])).get(row.engagementId)
  if (!engagement) throw notFound()
  show(
    ctx,
    deps,
    'form',
    replacementForm({assessment, row, engagement}, formState, readerOf(ctx, deps)),
    formState.status,
  )
}
