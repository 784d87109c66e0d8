import {type Action, batched, can, canSome, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  panelsOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {agencies} from '../agencies.ts'
import {showDestroyedEngagement} from '../disposal/destroyed.page.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {readerOf} from '../reader.ts'
import {
  addObjective,
  agreeAdvice,
  changeObjective,
  concludeEngagement,
  giveAdvice,
  openPlanned,
  openSpecial,
  planEngagement,
  removeObjective,
} from './engagement.actions.ts'
import {engagementPage} from './engagement.page.ts'
import {objectivesOf, visibleEngagement, visibleOrDestroyed} from './engagement.store.ts'
import {
  engagementAgreement,
  engagementAnswer,
  engagementConclusion,
  engagementObjective,
  engagementPath,
  engagementPlan,
  engagementsPath,
  objectiveConclusion,
  specialEngagement,
} from './engagement.ts'
import {
  agreementForm,
  answerForm,
  conclusionForm,
  objectiveConclusionForm,
  objectiveForm,
  ownForm,
  planForm,
  specialForm,
} from './engagement-form.page.ts'
import {engagementListRoutes} from './engagement-list.routes.ts'
import {papersIn, readEngagementFile} from './read-engagement.ts'
import type {EngagementTable} from './tables.ts'

/** Runs a change on the record named by the address. */
export const changeEngagement = changing(engagementOf, engagementPath)

const one = `${engagementsPath}/:id`

export function engagementRoutes(router: Routes, deps: Deps): void {
  engagementListRoutes(router, deps)
  formRoute(router, {
    path: `${engagementsPath}/new`,
    action: engagementsPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  actionRoute(router, `${engagementsPath}/planned/:item`, (ctx) => submitPlanned(ctx, deps))
  router.get(one, (ctx) => showEngagement(ctx as Ctx, deps))
  const form = (
    place: string,
    action: Action<'Engagement'>,
    of: Form,
    act: Act,
    flashKey = 'audit.said.edited',
    post = place,
  ) =>
    formRoute(router, {
      path: `${one}${place}`,
      action: `${one}${post}`,
      show: (ctx, formState) => showOwnForm(ctx, deps, action, of, formState),
      submit: (ctx) => changeEngagement(ctx, deps, flashKey, (tx, id) => act(tx, id, ctx)),
    })
  form('/plan', 'work', planForm, (tx, id, ctx) => planEngagement(tx, id, readForm(engagementPlan, ctx.state.body)))
  form('/conclusion', 'work', conclusionForm, (tx, id, ctx) =>
    concludeEngagement(tx, id, readForm(engagementConclusion, ctx.state.body)),
  )
  form('/agreement', 'work', agreementForm, (tx, id, ctx) =>
    agreeAdvice(tx, id, readForm(engagementAgreement, ctx.state.body)),
  )
  form('/answer', 'work', answerForm, (tx, id, ctx) => giveAdvice(tx, id, readForm(engagementAnswer, ctx.state.body)))
  form(
    '/objectives/new',
    'work',
    () => objectiveForm(null),
    (tx, id, ctx) => addObjective(tx, id, readForm(engagementObjective, ctx.state.body)),
    'engagement.said.objectiveAdded',
    '/objectives',
  )
  const objective = (place: string, of: typeof objectiveConclusionForm, act: Act) =>
    formRoute(router, {
      path: `${one}/objectives/:objective/${place}`,
      show: (ctx, formState) => showObjectiveForm(ctx, deps, of, formState),
      submit: (ctx) => changeEngagement(ctx, deps, 'audit.said.edited', (tx, id) => act(tx, id, ctx)),
    })
  objective('edit', objectiveForm, (tx, id, ctx) =>
    changeObjective(tx, id, String(ctx.params.objective), readForm(engagementObjective, ctx.state.body)),
  )
  objective('conclusion', objectiveConclusionForm, (tx, id, ctx) =>
    changeObjective(tx, id, String(ctx.params.objective), readForm(objectiveConclusion, ctx.state.body)),
  )
  actionRoute(router, `${one}/objectives/:objective/removal`, (ctx) =>
    changeEngagement(ctx, deps, 'engagement.said.objectiveRemoved', (tx, id) =>
      removeObjective(tx, id, String(ctx.params.objective)),
    ),
  )
}

type Act = (tx: Tx, id: string, ctx: Ctx) => Promise<unknown>
type Form = (of: EngagementTable) => Parameters<typeof ownForm>[1]

/** The engagement named by the address, if this reader may see it. */
export async function engagementOf(ctx: Ctx, deps: Deps) {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleEngagement(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showEngagement(ctx: Ctx, all: Deps): Promise<void> {
  const deps = {...all, db: batched(all.db)}
  const {caller, lang} = ctx.state
  const {id = ''} = ctx.params
  const engagement = idPattern.test(id) ? await visibleOrDestroyed(deps.db, caller.ability, id) : undefined
  if (!engagement) throw notFound()
  const reader = readerOf(ctx, deps)
  if (engagement.destroyedOn) {
    const above = {label: reader.t('engagement.nav'), href: `${engagementsPath}?year=${engagement.fiscalYear}`}
    return showDestroyedEngagement(ctx, deps, engagement, engagement.destroyedOn, above)
  }
  const [file, panels, history] = await Promise.all([
    readEngagementFile(deps.db, engagement, reader.today),
    panelsOf(deps, caller, {subject: 'Engagement', id: engagement.id}, lang),
    // a whole audit leaves a long history: the page shows its latest part and links to the rest
    timelineFor(deps, caller, 'Engagement', engagement.id, lang, 8),
  ])
  const inPlan = engagement.planItemId === null ? null : engagement.inPlan !== null
  const read = {engagement, inPlan, file, panels, papers: papersIn(file), history}
  show(ctx, deps, 'audit/engagement/show', engagementPage(read, reader))
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'lead', 'Engagement')) throw forbidden()
  show(
    ctx,
    deps,
    'form',
    specialForm(await agencies(deps.db, ability), formState, translatorFor(ctx)),
    formState.status,
  )
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'lead', 'Engagement')
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    engagementPath(await openSpecial(tx, unit.id, readForm(specialEngagement, ctx.state.body))),
  )
  return {location, flash: {key: 'engagement.said.opened'}, created: true}
}

async function submitPlanned(ctx: Ctx, deps: Deps): Promise<Done> {
  const item = String(ctx.params.item)
  if (!idPattern.test(item)) throw notFound()
  const location = await transact(deps, callerOf(ctx), async (tx) => engagementPath(await openPlanned(tx, item)))
  return {location, flash: {key: 'engagement.said.opened'}, created: true}
}

/** Forms are shown only to those who may submit them. */
export async function showOwnForm(
  ctx: Ctx,
  deps: Deps,
  action: Action<'Engagement'>,
  of: Form,
  formState: FormState,
): Promise<void> {
  const engagement = await engagementOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Engagement', engagement)) throw forbidden()
  show(ctx, deps, 'form', ownForm(engagement, of(engagement), formState, translatorFor(ctx)), formState.status)
}

async function showObjectiveForm(ctx: Ctx, deps: Deps, of: typeof objectiveConclusionForm, formState: FormState) {
  const engagement = await engagementOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'work', 'Engagement', engagement)) throw forbidden()
  const objective = (await objectivesOf(deps.db, engagement.id)).find(({id}) => id === ctx.params.objective)
  if (!objective) throw notFound()
  show(ctx, deps, 'form', ownForm(engagement, of(objective), formState, translatorFor(ctx)), formState.status)
}
