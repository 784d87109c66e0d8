import {can, canSome, type Deps, type Tx, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, callerOf, type Done, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {formOf} from '../appraisal/appraisal.routes.ts'
import {sharesOfForm} from '../appraisal/appraisal.store.ts'
import {appraisalSubject, assessorForm, formPath, sharePath} from '../appraisal/appraisal.ts'
import {readerOf} from '../reader.ts'
import {unitsToAppraise} from '../round/round.store.ts'
import {assignAssessor, endAssessor, nameUnitAssessor} from './assessor.actions.ts'
import {assessorsPage, assignmentPage, endAssessorPage, newAssessorPage} from './unit-assessor.page.ts'
import {assessorsNamed} from './unit-assessor.store.ts'
import {assessorEnd, assessorsPath, unitAssessorForm, unitAssessorSubject} from './unit-assessor.ts'

const end = `${assessorsPath}/:id/end`

/** The pages on which HR names assessors where the register names none. */
export function assessorRoutes(router: Routes, deps: Deps): void {
  router.get(assessorsPath, async (ctx) => {
    const reader = keeperOf(ctx as Ctx, deps)
    show(
      ctx as Ctx,
      deps,
      'performance/assessor/index',
      assessorsPage(await assessorsNamed(deps.db, reader.ability), reader),
    )
  })
  formRoute(router, {
    path: `${assessorsPath}/new`,
    action: assessorsPath,
    show: async (ctx, formState) => {
      const reader = keeperOf(ctx, deps)
      const units = await unitsToAppraise(deps.db, reader.ability)
      show(ctx, deps, 'form', newAssessorPage(units, formState, reader), formState.status)
    },
    submit: (ctx) =>
      submit(ctx, deps, 'named', (tx) => nameUnitAssessor(tx, readForm(unitAssessorForm, ctx.state.body))),
  })
  formRoute(router, {
    path: end,
    show: async (ctx, formState) => {
      const reader = keeperOf(ctx, deps)
      const row = (await assessorsNamed(deps.db, reader.ability)).find(({id}) => id === ctx.params.id)
      if (!row) throw notFound()
      show(ctx, deps, 'form', endAssessorPage(row, formState, reader), formState.status)
    },
    submit: (ctx) =>
      submit(ctx, deps, 'ended', (tx) => endAssessor(tx, String(ctx.params.id), readForm(assessorEnd, ctx.state.body))),
  })
  formRoute(router, {
    path: `${sharePath({appraisalId: ':id', id: ':share'})}/assessor`,
    show: (ctx, formState) => showAssignment(ctx, deps, formState),
    submit: async (ctx) => {
      const {id} = await formOf(ctx, deps)
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        const place = {appraisalId: id, shareId: String(ctx.params.share)}
        await assignAssessor(tx, place, readForm(assessorForm, ctx.state.body))
        return formPath(id)
      })
      return {location, flash: {key: 'unitAssessor.said.assigned'}}
    },
  })
}

function keeperOf(ctx: Ctx, deps: Deps) {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'edit', unitAssessorSubject)) throw forbidden()
  return reader
}

async function submit(ctx: Ctx, deps: Deps, flashKey: string, act: (tx: Tx) => Promise<void>): Promise<Done> {
  keeperOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await act(tx)
    return assessorsPath
  })
  return {location, flash: {key: `unitAssessor.said.${flashKey}`}}
}

async function showAssignment(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const form = await formOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', appraisalSubject, form)) throw forbidden()
  const share = (await sharesOfForm(deps.db, form.id)).find(({id}) => id === ctx.params.share)
  if (!share) throw notFound()
  const page = assignmentPage({form, share, items: [], back: formPath(form.id)}, formState, readerOf(ctx, deps))
  show(ctx, deps, 'form', page, formState.status)
}
