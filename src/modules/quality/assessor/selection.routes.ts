import {type Action, canSome, type Deps} from '#core'
import {conflict, notFound} from '#lib'
import {readerOf} from '#modules/audit'
import {type Ctx, changing, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {assessmentsPath, isCompleted} from '../assessment/assessment.ts'
import {visibleAssessors} from './assessor.store.ts'
import {assessorSubject, selection, selectionEnd, stateOf, teamPath} from './assessor.ts'
import {externalAssessmentOf} from './external-assessment-of.ts'
import {readTeam} from './read-team.ts'
import {endSelection, selectAssessor} from './selection.actions.ts'
import {endForm, selectionForm, teamPage} from './selection.page.ts'
import {tiesOn} from './tie.store.ts'

const team = `${assessmentsPath}/:id/assessors`
const change = changing(teamOf, teamPath, 'assessor.said.')

/** The pages on which the head of the audit unit chooses assessors and ends their part. */
export function selectionRoutes(router: Routes, deps: Deps): void {
  router.get(team, (ctx) => showTeam(ctx as Ctx, deps))
  formRoute(router, {
    path: `${team}/new`,
    action: team,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'selected', (tx, id) => selectAssessor(tx, id, readForm(selection, ctx.state.body))),
  })
  formRoute(router, {
    path: `${team}/:part/end`,
    show: (ctx, formState) => showEnd(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'ended', (tx, id) =>
        endSelection(tx, id, String(ctx.params.part), readForm(selectionEnd, ctx.state.body)),
      ),
  })
}

/** The assessment, for those who may know its assessors. The assessors themselves may not read the register. */
async function teamOf(ctx: Ctx, deps: Deps, action?: Action<'QualityAssessment'>) {
  if (!canSome(ctx.state.caller.ability, 'read', assessorSubject)) throw notFound()
  return externalAssessmentOf(ctx, deps, action)
}

async function showTeam(ctx: Ctx, deps: Deps): Promise<void> {
  const assessment = await teamOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const chosen = await readTeam(deps.db, assessment, reader.today)
  show(ctx, deps, 'quality/assessor/team', teamPage({assessment, chosen}, reader))
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const assessment = await teamOf(ctx, deps, 'edit')
  if (formState.values === null && isCompleted(assessment)) throw conflict('assessor.problem.completed')
  const reader = readerOf(ctx, deps)
  const rows = (await visibleAssessors(deps.db, reader.ability)).filter(({unitId}) => unitId === assessment.unitId)
  const ties = await tiesOn(deps.db, assessment.unitId, rows, reader.today)
  show(ctx, deps, 'form', selectionForm({assessment, rows, ties}, formState, reader), formState.status)
}

async function showEnd(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const assessment = await teamOf(ctx, deps, 'edit')
  const reader = readerOf(ctx, deps)
  const chosen = (await readTeam(deps.db, assessment, reader.today)).find(({part}) => part.id === ctx.params.part)
  if (!chosen) throw notFound()
  if (formState.values === null && stateOf(chosen.part, reader.today) === 'ended') throw conflict('refusal.changed')
  show(ctx, deps, 'form', endForm(assessment, chosen, formState, reader), formState.status)
}
