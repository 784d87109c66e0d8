import {type Deps, recordReadAccess} from '#core'
import {conflict, newId, notFound, readJson} from '#lib'
import {showIssuedDocument} from '#services/documents'
import {type Ctx, type FormValues, formModel, parseQueryParams, type Routes, translatorFor} from '#web'
import {createDocketCorrectionPreview} from '../correction/consequences.ts'
import {showOrderOfDestroyedDocket} from '../disposal/destroyed.routes.ts'
import {findReadableDocket} from '../docket/access.store.ts'
import {docketStepById, docketSteps} from '../docket/docket.store.ts'
import {appendQueryParam, docketPath, docketStepPath, newStepPath} from '../docket/docket.ts'
import {buildDocketRedirectOptions, canStillReadDocket, createDocketFormGroup} from '../docket/docket-form.ts'
import type {Dossier} from '../docket/dossier.ts'
import {requireDocket} from '../docket/lock.ts'
import {findDocketStepKind} from '../kinds.ts'
import {clearNameConfirmations} from './disclosure.ts'
import {issuedStepDocumentTemplate} from './issued-paper.ts'
import {listOrderNumberConfirmations} from './order-number.ts'
import {buildAmendmentNotices} from './paper.ts'
import {
  countStepsTaken,
  findStepAvailableDate,
  getStepAvailability,
  recordOrSubmitDocketStep,
  resolveStepAccused,
} from './step.actions.ts'
import {formatStepName} from './step.page.ts'
import {buildStepForm, stepDateFields} from './step-form.ts'

const stepRoutePattern = docketStepPath(':id', ':step')

export function stepRoutes(router: Routes, deps: Deps): void {
  router.get('/integrity/steps/:step', (ctx) => redirectToDocket(ctx, deps))
  const form = createDocketFormGroup(router, deps, 'docket')
  form('step', {
    path: newStepPath(':id', ':kind'),
    load: (ctx: Ctx) => loadNewStep(ctx, deps),
    requireOpen(at) {
      if (!getStepAvailability(at.kind, at) || (at.isProposed && at.kind.isOnlyFromPaper?.(at)))
        throw conflict('docket.problem.notNow')
    },
    adapt: () => stepDateFields,
    questions: (at, days, {state}) =>
      listOrderNumberConfirmations(at, at.kind, {letter: state.body.letter, onDay: Reflect.get(days, 'onDay')}),
    follows: async (db, at, t) => (at.kind.kind === 'revoked' ? createDocketCorrectionPreview(deps)(db, at, t) : []),
    page: ({kind, ...at}, t) => ({
      title: formatStepName(at, kind.kind, at.who?.id ?? null, t),
      lead: `${at.docket.title} · ${t(at.fromPaper ? 'docket.fromPaper.lead' : `${kind.area}.${kind.kind}.lead`)}`,
      verb: t(at.isProposed ? 'docket.propose' : 'docket.record'),
      action: at.fromPaper ? appendQueryParam(at.path, 'paper=1') : at.path,
    }),
    view: 'integrity/step/form',
    // The form is built here because each step kind has its own questions. `recordOrSubmitDocketStep` parses them after checking that
    // the step is available.
    async model({kind, ...at}, {page, state}, ctx) {
      const t = translatorFor(ctx)
      const {from, step} = parseQueryParams(ctx)
      const {fields, first} = await buildStepForm(kind, at, t, ctx)
      const earlier = from === undefined ? null : (await requireDocketStep(deps, at, from)).typed
      const values =
        state.values ?? (earlier ? clearNameConfirmations(readJson(earlier) as FormValues) : {...first, step})
      const shown = await page()
      const replaces = from ?? ctx.state.body.replaces
      return {
        ...shown,
        hidden: [
          {name: 'taken', value: String(countStepsTaken(kind, at))},
          ...(typeof replaces === 'string' ? [{name: 'replaces', value: replaces}] : []),
          ...shown.hidden,
        ],
        wordingHint: at.isProposed ? t('docket.wordingHint') : null,
        otherForm: at.isProposed
          ? {label: t('docket.fromPaper.link'), href: appendQueryParam(ctx.url, 'paper=1')}
          : null,
        form: {...formModel({fields, submission: newId()}, values, state.problems, t), confirmed: shown.form.confirmed},
      }
    },
    async run(tx, {docket: {id}, kind, fromPaper}, _, {ctx}) {
      const {body, uploads} = ctx.state
      await recordOrSubmitDocketStep(tx, deps, {
        docketId: id,
        kind: kind.kind,
        accusedId: parseQueryParams(ctx).accused ?? null,
        body,
        uploads,
        fromPaper,
      })
      return canStillReadDocket(tx, id)
    },
    ...buildDocketRedirectOptions(({isProposed}: NewStepForm) => `docket.said.${isProposed ? 'proposed' : 'recorded'}`),
  })
  router.get(`${stepRoutePattern}/paper`, (ctx) => showDocument(ctx, deps))
}

async function loadNewStep(ctx: Ctx, deps: Deps) {
  const kind = findDocketStepKind(String(ctx.params.kind))
  if (!kind?.by) throw notFound()
  const opened = await requireDocket(ctx, deps, kind.by)
  const {accused = null, paper} = parseQueryParams(ctx)
  const now = {...opened, who: resolveStepAccused(kind, opened, accused), today: deps.clock.today()}
  const fromPaper = Boolean(kind.signed && paper)
  const isProposed = Boolean(kind.signed && !paper)
  const today = findStepAvailableDate(kind, now, !isProposed) ?? now.today
  const path = newStepPath(opened.docket.id, kind.kind, now.who?.id)
  return {...now, today, deps, db: deps.db, ability: ctx.state.caller.ability, kind, fromPaper, isProposed, path}
}

type NewStepForm = Awaited<ReturnType<typeof loadNewStep>>

/**
 * Loads a step of this docket.
 * @throws Refusal not-found if the docket has no such step.
 */
async function requireDocketStep({db}: Deps, {docket}: Dossier, id: string | undefined) {
  const step = await docketStepById(db, id ?? '')
  if (step?.docketId !== docket.id) throw notFound()
  return step
}

/** Redirects from a step's URL to its docket, because an approval request stores only the step's ID. */
async function redirectToDocket(ctx: Ctx, {db}: Deps): Promise<void> {
  const step = await docketStepById(db, String(ctx.params.step))
  if (!step || !(await findReadableDocket(db, ctx.state.caller.ability, step.docketId))) throw notFound()
  ctx.status = 303
  ctx.redirect(`${docketPath(step.docketId)}#step-${step.id}`)
}

async function showDocument(ctx: Ctx, deps: Deps): Promise<void> {
  if (await showOrderOfDestroyedDocket(ctx, deps)) return
  const opened = await requireDocket(ctx, deps)
  const step = await requireDocketStep(deps, opened, ctx.params.step)
  if (step.paper === null) throw notFound()
  const seen = {unitId: opened.docket.unitId, after: {step: step.kind}}
  await recordReadAccess(deps, ctx.state.caller, async (tx) => docketSteps.tell(tx, step, 'viewed', seen))
  const t = translatorFor(ctx)
  const since =
    step.state === 'withdrawn' || step.state === 'revoked'
      ? [{text: t(step.state === 'revoked' ? 'docket.paperRevoked' : 'docket.paperWithdrawn'), href: null}]
      : buildAmendmentNotices(opened.steps, step.id, t)
  await showIssuedDocument(ctx, deps, issuedStepDocumentTemplate, step.id, {since})
}
