import {can, canSome, inWork, type Parts, type Work} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, callerOf, type Done, formRoute, type Given, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {formOf} from '../appraisal/appraisal.routes.ts'
import {sharesOfForm} from '../appraisal/appraisal.store.ts'
import {appraisalSubject, assessorForm, formAddress, shareAddress} from '../appraisal/appraisal.ts'
import {readerOf} from '../reader.ts'
import {unitsToAppraise} from '../round/round.store.ts'
import {assignAssessor, endAssessor, nameUnitAssessor} from './assessor.actions.ts'
import {assessorsPage, assignmentPage, endAssessorPage, newAssessorPage} from './unit-assessor.page.ts'
import {assessorsNamed} from './unit-assessor.store.ts'
import {assessorEnd, assessorsAddress, unitAssessorForm, unitAssessorSubject} from './unit-assessor.ts'

const end = `${assessorsAddress}/:id/end`

/** The pages on which HR names assessors where the register names none. */
export function assessorRoutes(router: Routes, parts: Parts): void {
  router.get(assessorsAddress, async (ctx) => {
    const reader = keeperOf(ctx as Ctx, parts)
    show(
      ctx as Ctx,
      parts,
      'performance/assessor/index',
      assessorsPage(await assessorsNamed(parts.db, reader.ability), reader),
    )
  })
  formRoute(router, {
    path: `${assessorsAddress}/new`,
    action: assessorsAddress,
    show: async (ctx, given) => {
      const reader = keeperOf(ctx, parts)
      const units = await unitsToAppraise(parts.db, reader.ability)
      show(ctx, parts, 'form', newAssessorPage(units, given, reader), given.status)
    },
    submit: (ctx) =>
      submit(ctx, parts, 'named', (work) => nameUnitAssessor(work, readForm(unitAssessorForm, ctx.state.body))),
  })
  formRoute(router, {
    path: end,
    show: async (ctx, given) => {
      const reader = keeperOf(ctx, parts)
      const row = (await assessorsNamed(parts.db, reader.ability)).find(({id}) => id === ctx.params.id)
      if (!row) throw notFound()
      show(ctx, parts, 'form', endAssessorPage(row, given, reader), given.status)
    },
    submit: (ctx) =>
      submit(ctx, parts, 'ended', (work) =>
        endAssessor(work, String(ctx.params.id), readForm(assessorEnd, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${shareAddress({appraisalId: ':id', id: ':share'})}/assessor`,
    show: (ctx, given) => showAssignment(ctx, parts, given),
    submit: async (ctx) => {
      const {id} = await formOf(ctx, parts)
      const location = await inWork(parts, callerOf(ctx), async (work) => {
        const place = {appraisalId: id, shareId: String(ctx.params.share)}
        await assignAssessor(work, place, readForm(assessorForm, ctx.state.body))
        return formAddress(id)
      })
      return {location, said: {key: 'unitAssessor.said.assigned'}}
    },
  })
}

function keeperOf(ctx: Ctx, parts: Parts) {
  const reader = readerOf(ctx, parts)
  if (!canSome(reader.ability, 'keep', unitAssessorSubject)) throw forbidden()
  return reader
}

async function submit(ctx: Ctx, parts: Parts, said: string, act: (work: Work) => Promise<void>): Promise<Done> {
  keeperOf(ctx, parts)
  const location = await inWork(parts, callerOf(ctx), async (work) => {
    await act(work)
    return assessorsAddress
  })
  return {location, said: {key: `unitAssessor.said.${said}`}}
}

async function showAssignment(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const form = await formOf(ctx, parts)
  if (!can(ctx.state.caller.ability, 'keep', appraisalSubject, form)) throw forbidden()
  const share = (await sharesOfForm(parts.db, form.id)).find(({id}) => id === ctx.params.share)
  if (!share) throw notFound()
  const page = assignmentPage({form, share, items: [], back: formAddress(form.id)}, given, readerOf(ctx, parts))
  show(ctx, parts, 'form', page, given.status)
}
