import {z} from 'zod'
import {type Deps, recordSeen} from '#core'
import {conflict, notFound} from '#lib'
import {showIssued} from '#services/documents'
import {uploadsOf} from '#services/files'
import {
  type Ctx,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm, requiredText} from '#web/fields'
import {showOrderLeft} from '../disposal/destroyed.routes.ts'
import {knownDocket} from '../docket/access.store.ts'
import {changeDocket} from '../docket/changing.ts'
import {docketCrumbs} from '../docket/docket.page.ts'
import {stepById, steps} from '../docket/docket.store.ts'
import {docketPath, newStepPath, stepPath} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {openDocket} from '../docket/lock.ts'
import {kindOf} from '../kinds.ts'
import {stepPaper} from './paper.ts'
import {numberStep, takeStep, timesTaken, whenOf, whoOf, withdrawStep} from './step.actions.ts'
import {stepName} from './step.page.ts'
import {formOf} from './step-form.ts'

const one = stepPath(':id', ':step')

export function stepRoutes(router: Routes, deps: Deps): void {
  router.get('/integrity/steps/:step', (ctx) => leadToDocket(ctx, deps))
  formRoute(router, {
    path: newStepPath(':id', ':kind'),
    show: (ctx, formState) => showNewStep(ctx, deps, formState),
    submit(ctx) {
      const kind = String(ctx.params.kind)
      const taken = {
        kind,
        accusedId: queryOf(ctx).accused ?? null,
        body: ctx.state.body,
        uploads: uploadsOf(ctx.state.uploads),
      }
      const flashKey = kindOf(kind)?.signed ? 'proposed' : 'recorded'
      return changeDocket(ctx, deps, `docket.said.${flashKey}`, (tx, docketId) =>
        takeStep(tx, deps, {...taken, docketId}),
      )
    },
  })
  router.get(`${one}/paper`, (ctx) => showPaper(ctx, deps))
  for (const [name, field, act] of [
    ['withdrawal', {name: 'reason', kind: 'textarea', label: 'docket.field.withdrawnReason', max: 1000}, withdrawStep],
    ['number', {name: 'letter', kind: 'text', label: 'docket.field.letter', max: 120}, numberStep],
  ] as const)
    formRoute(router, {
      path: `${one}/${name}`,
      show: (ctx, formState) => showChange(ctx, deps, name, field, formState),
      submit: (ctx) =>
        changeDocket(ctx, deps, `docket.said.${name}`, (tx, id) => {
          const typed = readForm(z.object({[field.name]: requiredText(field.max)}), ctx.state.body)
          return act(tx, deps, id, String(ctx.params.step), String(typed[field.name]))
        }),
    })
}

/** @throws Refusal not-found */
async function stepIn({db}: Deps, {docket}: Dossier, id: string | undefined) {
  const step = await stepById(db, id ?? '')
  if (step?.docketId !== docket.id) throw notFound()
  return step
}

/** A paper for decision knows only its step. */
async function leadToDocket(ctx: Ctx, {db}: Deps): Promise<void> {
  const step = await stepById(db, String(ctx.params.step))
  if (!step || !(await knownDocket(db, ctx.state.caller.ability, step.docketId))) throw notFound()
  ctx.status = 303
  ctx.redirect(`${docketPath(step.docketId)}#step-${step.id}`)
}

async function showNewStep(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const kind = kindOf(String(ctx.params.kind))
  if (!kind?.by) throw notFound()
  const opened = await openDocket(ctx, deps, kind.by)
  const {accused = null, from} = queryOf(ctx)
  const t = translatorFor(ctx)
  const {id} = opened.docket
  const {ability} = ctx.state.caller
  const at = {...opened, who: whoOf(kind, opened, accused), today: deps.clock.today(), deps, db: deps.db, ability}
  // whoever came second still gets back what he typed
  if (formState.values === null && !whenOf(kind, at)) throw conflict('docket.problem.notNow')
  const {fields, first} = await formOf(kind, at, t)
  const earlier = from === undefined ? null : (await stepIn(deps, opened, from)).typed
  const place = {
    title: stepName(opened, kind.kind, at.who?.id ?? null, t),
    above: docketCrumbs(opened.docket, t),
    lead: t(`${kind.area}.${kind.kind}.lead`),
    verb: t(kind.signed ? 'docket.propose' : 'docket.record'),
    action: newStepPath(id, kind.kind, at.who?.id),
    back: docketPath(id),
    hidden: [{name: 'taken', value: String(timesTaken(kind, at))}],
  }
  show(
    ctx,
    deps,
    'form',
    formPage(place, fields, formState, t, earlier ? JSON.parse(earlier) : first),
    formState.status,
  )
}

async function showChange(
  ctx: Ctx,
  deps: Deps,
  name: string,
  field: FieldDefinition,
  formState: FormState,
): Promise<void> {
  const opened = await openDocket(ctx, deps, 'inquire')
  const step = await stepIn(deps, opened, ctx.params.step)
  const t = translatorFor(ctx)
  const place = {
    title: t(`docket.${name}.title`),
    above: docketCrumbs(opened.docket, t),
    lead: t(`docket.${name}.lead`, {step: stepName(opened, step.kind, step.accusedId, t), day: step.onDay}),
    verb: t(`docket.${name}.title`),
    action: `${stepPath(step.docketId, step.id)}/${name}`,
    back: docketPath(step.docketId),
  }
  show(ctx, deps, 'form', formPage(place, [field], formState, t), formState.status)
}

async function showPaper(ctx: Ctx, deps: Deps): Promise<void> {
  if (await showOrderLeft(ctx, deps)) return
  const opened = await openDocket(ctx, deps)
  const step = await stepIn(deps, opened, ctx.params.step)
  if (step.paper === null) throw notFound()
  const seen = {unitId: opened.docket.unitId, after: {step: step.kind}}
  await recordSeen(deps, ctx.state.caller, async (tx) => steps.tell(tx, step, 'viewed', seen))
  const since = step.state === 'withdrawn' ? [{text: translatorFor(ctx)('docket.paperWithdrawn'), href: null}] : []
  await showIssued(ctx, deps, stepPaper, step.id, {since})
}
