import {type Action, can, type Parts} from '#core'
import {conflict, notFound} from '#lib'
import {completedEngagements, engagementsById, readerOf} from '#modules/audit'
import {addYears} from '#thai'
import {type Ctx, changing, formRoute, type Given, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {assessmentSubject, assessmentsAddress, isCompleted} from '../assessment/assessment.ts'
import {externalAssessmentOf} from '../assessor/external-assessment-of.ts'
import {addSampled, drawForAssessment, replaceSampled} from './engagement-sample.actions.ts'
import {addForm, drawForm, replacementForm, samplePage} from './engagement-sample.page.ts'
import {sampledOf, sampleOf} from './engagement-sample.store.ts'
import {askedFor, replacement, sampleAddress, sampleAsked} from './engagement-sample.ts'

const sample = `${assessmentsAddress}/:id/sample`
const change = changing(externalAssessmentOf, sampleAddress, 'assessor.sample.said.')

/** The pages about the engagements that assessors look into. */
export function sampleRoutes(router: Routes, parts: Parts): void {
  router.get(sample, (ctx) => showSample(ctx as Ctx, parts))
  formRoute(router, {
    path: `${sample}/new`,
    action: sample,
    show: (ctx, given) => showDraw(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'drawn', (work, id) => drawForAssessment(work, id, readForm(sampleAsked, ctx.state.body))),
  })
  formRoute(router, {
    path: `${sample}/engagements/new`,
    action: `${sample}/engagements`,
    show: (ctx, given) => showAdd(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'added', (work, id) => addSampled(work, id, readForm(askedFor, ctx.state.body))),
  })
  formRoute(router, {
    path: `${sample}/engagements/:sampled/replacement`,
    show: (ctx, given) => showReplacement(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'replaced', (work, id) =>
        replaceSampled(work, id, String(ctx.params.sampled), readForm(replacement, ctx.state.body)),
      ),
  })
}

async function showSample(ctx: Ctx, parts: Parts): Promise<void> {
  const assessment = await externalAssessmentOf(ctx, parts)
  const rows = await sampledOf(parts.db, assessment.id)
  const read = {
    assessment,
    sample: (await sampleOf(parts.db, assessment.id)) ?? null,
    rows,
    engagements: await engagementsById(
      parts.db,
      rows.map(({engagementId}) => engagementId),
    ),
  }
  show(ctx, parts, 'quality/sample/show', samplePage(read, readerOf(ctx, parts)))
}

async function openAssessment(ctx: Ctx, parts: Parts, action: Action<'QualityAssessment'>, {values}: Given) {
  const assessment = await externalAssessmentOf(ctx, parts, action)
  if (values === null && isCompleted(assessment)) throw conflict('assessor.problem.completed')
  return assessment
}

async function showDraw(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const assessment = await openAssessment(ctx, parts, 'sample', given)
  const before = (await sampleOf(parts.db, assessment.id)) ?? null
  show(ctx, parts, 'form', drawForm({assessment, before}, given, readerOf(ctx, parts)), given.status)
}

/**
 * Offers the engagements completed within a cycle that are not in the sample. Only the unit itself may see this list.
 */
async function showAdd(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const assessment = await openAssessment(ctx, parts, 'keep', given)
  const reader = readerOf(ctx, parts)
  const {today} = reader
  const there = new Set((await sampledOf(parts.db, assessment.id)).map(({engagementId}) => engagementId))
  const completed = await completedEngagements(parts.db, assessment.unitId, addYears(today, -cycleYears), today)
  const open = completed.filter(({id}) => !there.has(id))
  show(ctx, parts, 'form', addForm(assessment, open, given, reader), given.status)
}

const cycleYears = 5

async function showReplacement(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const assessment = await openAssessment(ctx, parts, 'sample', given)
  const row = (await sampledOf(parts.db, assessment.id)).find(({id}) => id === ctx.params.sampled)
  if (!row || !can(ctx.state.caller.ability, 'sample', assessmentSubject, assessment)) throw notFound()
  const engagement = (await engagementsById(parts.db, [row.engagementId])).get(row.engagementId)
  if (!engagement) throw notFound()
  show(ctx, parts, 'form', replacementForm({assessment, row, engagement}, given, readerOf(ctx, parts)), given.status)
}
