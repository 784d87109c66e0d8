import {can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {actionRoute, type Ctx, changing, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {assessmentOf} from '../assessment/assessment.routes.ts'
import {assessmentsOf} from '../assessment/assessment.store.ts'
import {assessmentPath, assessmentsPath, isSelf} from '../assessment/assessment.ts'
import {aboveAssessment} from '../assessment/practice-score.page.ts'
import {colleaguesOf} from '../colleagues.ts'
import {stepForm} from './cycle.page.ts'
import {stepText} from './cycle.ts'
import {addStep, changeStep, removeStep} from './cycle-step.actions.ts'
import {stepById} from './cycle-step.store.ts'
import {workOf} from './step-work.ts'

const steps = `${assessmentsPath}/:id/steps`
const change = changing(assessmentOf, assessmentPath, 'cycle.said.')

export function cycleStepRoutes(router: Routes, deps: Deps): void {
  const typed = (ctx: Ctx) => readForm(stepText(deps.clock.today()), ctx.state.body)
  formRoute(router, {
    path: `${steps}/new`,
    action: steps,
    show: (ctx, formState) => showStep(ctx, deps, formState),
    submit: (ctx) => change(ctx, deps, 'added', (tx, id) => addStep(tx, id, typed(ctx))),
  })
  formRoute(router, {
    path: `${steps}/:step`,
    show: (ctx, formState) => showStep(ctx, deps, formState),
    submit: (ctx) => change(ctx, deps, 'changed', (tx, id) => changeStep(tx, id, String(ctx.params.step), typed(ctx))),
  })
  actionRoute(router, `${steps}/:step/removal`, (ctx) =>
    change(ctx, deps, 'removed', (tx, id) => removeStep(tx, id, String(ctx.params.step))),
  )
}

async function showStep(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await assessmentOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'prepare', 'QualityAssessment', row)) throw forbidden()
  const asked = ctx.params.step
  const step = asked ? await stepById(deps.db, row.id, asked) : null
  if (step === undefined || isSelf(row)) throw notFound()
  const {lang, t} = readerOf(ctx, deps)
  const colleagues = await colleaguesOf(deps.db, row.unitId)
  const work = step && workOf(step, {kind: row.kind, rows: await assessmentsOf(deps.db, row.unitId)}, lang, t)
  const above = aboveAssessment(row, lang, t)
  const page = stepForm({assessmentId: row.id, step, work, above, colleagues}, formState, {lang, t})
  show(ctx, deps, 'quality/cycle/step', page, formState.status)
}
