import {can, canSome, type Deps, recordSeen} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {filesForMany, uploadsOf} from '#services/files'
import {timelineFor} from '#services/history'
import {fullName} from '#thai'
import {type Ctx, changing, type FormState, formRoute, queryOf, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {agenciesById} from '../agencies.ts'
import {auditorNames, visibleAuditors} from '../auditor/auditor.store.ts'
import {sayingGap} from '../disposal/gap.store.ts'
import {barsOf, requireUnbarred} from '../finding/bars.ts'
import {findingOf} from '../finding/finding.routes.ts'
import {ownAuditUnits} from '../own-unit.ts'
import {readerOf} from '../reader.ts'
import type {StepKind} from './tables.ts'
import {correctStep, handOver, recordStep, withdrawStep} from './tort.actions.ts'
import {type TortRead, tortPage} from './tort.page.ts'
import {caseOf, cases, limitsOn, stepFiles, stepsOf, tortsOf} from './tort.store.ts'
import {counting, hasDamage, nextStage, possibleSteps, stepKinds, tortPath, tortsPath} from './tort.ts'
import {handoverPage, newStepPage, stepCorrectionPage, stepWithdrawalPage} from './tort-form.page.ts'
import {tortsPage} from './tort-standing.page.ts'
import {handover, withReason} from './tort-step.ts'

const one = tortPath(':id')
const change = changing(findingOf, tortPath, 'tort.said.')

/** The cases of tort liability. Each stands under the address of its finding. */
export function tortRoutes(router: Routes, deps: Deps): void {
  router.get(tortsPath, (ctx) => showList(ctx as Ctx, deps))
  router.get(`${tortsPath}/:id`, (ctx) => leadToCase(ctx as Ctx, deps))
  router.get(one, (ctx) => showCase(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/steps/new/:kind`,
    show: (ctx, formState) => showNewStep(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'recorded', (tx, id) =>
        recordStep(tx, id, kindOf(ctx), ctx.state.body, {uploads: uploadsOf(ctx.state.uploads), keys: deps.keys}),
      ),
  })
  formRoute(router, {
    path: `${one}/steps/:step`,
    show: (ctx, formState) => showCorrection(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'corrected', (tx, id) =>
        correctStep(tx, id, String(ctx.params.step), ctx.state.body, {
          uploads: uploadsOf(ctx.state.uploads),
          keys: deps.keys,
        }),
      ),
  })
  formRoute(router, {
    path: `${one}/withdrawal`,
    show: async (ctx, formState) => {
      const page = stepWithdrawalPage(await toChange(ctx, deps, 'edit'), formState, translatorFor(ctx))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: (ctx) =>
      change(ctx, deps, 'withdrawn', (tx, id) => withdrawStep(tx, id, readForm(withReason, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/handover`,
    show: (ctx, formState) => showHandover(ctx, deps, formState),
    submit: (ctx) => change(ctx, deps, 'handedOver', (tx, id) => handOver(tx, id, readForm(handover, ctx.state.body))),
  })
}

function kindOf(ctx: Ctx): StepKind {
  const kind = stepKinds.find((each) => each === ctx.params.kind)
  if (!kind) throw notFound()
  return kind
}

async function readTort(ctx: Ctx, deps: Deps): Promise<TortRead> {
  const {ability, actor} = ctx.state.caller
  const finding = await findingOf(ctx, deps)
  const today = deps.clock.today()
  await requireUnbarred({db: deps.db, actor, ability, today}, finding)
  const row = await caseOf(deps.db, ability, finding.id)
  if (!row && !hasDamage(finding)) throw notFound()
  const of = row ?? {unitId: finding.unitId, auditorId: actor.officialId}
  const [bar] = row?.auditorId ? await barsOf(deps.db, finding, row.auditorId, today) : []
  return {finding, row, of, bar: bar?.what ?? null, steps: row ? await stepsOf(deps.db, row.id) : []}
}

async function toChange(ctx: Ctx, deps: Deps, action: 'edit' | 'settle'): Promise<TortRead> {
  const read = await readTort(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'TortCase', read.of)) throw forbidden('tort.problem.notInCharge')
  return read
}

/** Whoever is shown a name is on record. */
async function noteViewed(ctx: Ctx, deps: Deps, {row, steps}: TortRead): Promise<void> {
  const {caller} = ctx.state
  if (row && can(caller.ability, 'confide', 'TortCase', row) && steps.some(({persons}) => persons !== null))
    await recordSeen(deps, caller, async (tx) => cases.tell(tx, row, 'viewed'))
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  const {ability, today} = reader
  if (!canSome(ability, 'read', 'TortCase')) throw forbidden()
  const closed = queryOf(ctx).state === 'closed'
  const torts = await tortsOf(deps.db, ability, closed ? 'closed' : 'open', today)
  const page = tortsPage({torts, closed, agencies: await agenciesById(deps.db, ability)}, reader)
  const [unit] = closed ? await ownAuditUnits(deps.db, ability, 'read', 'TortCase') : []
  show(ctx, deps, 'list', unit ? await sayingGap(page, deps.db, {unitId: unit.id}, reader.t) : page)
}

/** The trail knows a case by its own id. */
async function leadToCase(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await cases.one(deps.db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) throw notFound()
  ctx.status = 303
  ctx.redirect(tortPath(row.findingId))
}

async function showCase(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readTort(ctx, deps)
  const reader = readerOf(ctx, deps)
  const {row, steps} = read
  const auditorId = row?.auditorId ?? ''
  await noteViewed(ctx, deps, read)
  const beside = {
    limits: await limitsOn(deps.db, reader.today),
    auditorName: (await auditorNames(deps.db, [auditorId])).get(auditorId) ?? null,
    files: await filesForMany(
      deps,
      stepFiles,
      steps.map(({id}) => id),
      reader.t,
    ),
    history: row
      ? await timelineFor(deps, ctx.state.caller, 'TortCase', row.id, reader.lang, 5)
      : {events: [], all: null},
  }
  show(ctx, deps, 'audit/tort/show', tortPage(read, beside, reader))
}

async function showNewStep(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const kind = kindOf(ctx)
  // who was second to begin a case is not in charge of it, and still gets back what he typed
  const read = formState.values === null ? await toChange(ctx, deps, 'edit') : await readTort(ctx, deps)
  const taken = counting(read.steps)
  if (formState.values === null) {
    if (!possibleSteps(read.finding, taken).includes(kind)) throw conflict('tort.problem.notNow')
    const early = kind === 'closed' && nextStage(read.finding, taken) !== 'closing'
    if (early && !can(ctx.state.caller.ability, 'settle', 'TortCase', read.of))
      throw forbidden('tort.problem.endsEarly')
    if (kind === 'order') await noteViewed(ctx, deps, read)
  }
  show(ctx, deps, 'form', newStepPage(read, kind, formState, translatorFor(ctx)), formState.status)
}

async function showCorrection(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const read = await toChange(ctx, deps, 'edit')
  const step = (formState.values === null ? counting(read.steps) : read.steps).find(({id}) => id === ctx.params.step)
  if (!step) throw notFound()
  await noteViewed(ctx, deps, {...read, steps: [step]})
  show(ctx, deps, 'form', stepCorrectionPage(read, step, formState, translatorFor(ctx)), formState.status)
}

async function showHandover(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const read = await toChange(ctx, deps, 'settle')
  const auditors = (await visibleAuditors(deps.db, ctx.state.caller.ability))
    .filter(({unitId}) => unitId === read.of.unitId)
    .map((auditor) => ({value: auditor.id, label: fullName(auditor)}))
  show(ctx, deps, 'form', handoverPage(read, auditors, formState, translatorFor(ctx)), formState.status)
}
