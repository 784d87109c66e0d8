import {type Action, can, canSome, type Deps, gathered, type Tx, transact} from '#core'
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
  isFetched,
  panelsOf,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {agencies, agenciesById, auditUnitIds} from '../agencies.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {showDestroyedEngagement} from '../disposal/destroyed.page.ts'
import {ownAuditUnit, ownAuditUnits} from '../own-unit.ts'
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
import {engagementYears, listEngagements, unopenedItems, yearsBeside} from './engagement-list.store.ts'
import {
  engagementFiltersPage,
  engagementsPage,
  filtersPath,
  pageSize,
  readEngagementFilter,
} from './engagements.page.ts'
import {papersIn, readEngagementFile} from './read-engagement.ts'
import type {EngagementTable} from './tables.ts'

/** Runs a change on the record named by the address. */
export const changeEngagement = changing(engagementOf, engagementPath)

const one = `${engagementsPath}/:id`

export function engagementRoutes(router: Routes, deps: Deps): void {
  router.get(engagementsPath, (ctx) => showEngagements(ctx as Ctx, deps))
  router.get(filtersPath, (ctx) => showFilters(ctx as Ctx, deps))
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

/** The filter of the list. A peer from outside sees every engagement he was asked to review, whatever its year. */
async function requestedEngagements(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Engagement')) throw notFound()
  const [unit] = await ownAuditUnits(db, ability, 'read', 'Engagement')
  const unitIds = (await auditUnitIds(db, ability)).filter((unitId) => can(ability, 'read', 'Engagement', {unitId}))
  const {filter, before} = readEngagementFilter(queryOf(ctx), deps.clock.today())
  if (!unit && ctx.query.year === undefined)
    filter.year = (await engagementYears(db, ability, unitIds))[0] ?? filter.year
  return {unit, unitIds, filter, before}
}

async function showEngagements(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability, actor} = ctx.state.caller
  const {unit, unitIds, filter, before} = await requestedEngagements(ctx, deps)
  const planning = unit?.id ?? null
  const rows = await listEngagements(db, ability, unitIds, filter, {before, limit: pageSize + 1, planning})
  const [first] = rows
  const read = {
    filter,
    before,
    rows,
    agencies: await agenciesById(db, ability),
    years: first ? yearsBeside(first) : await engagementYears(db, ability, unitIds),
    outside: !unit,
    unopened: unit && first?.unopened !== 0 ? await unopenedItems(db, unit.id, filter.year) : [],
    leads: unit !== undefined && can(ability, 'lead', 'Engagement', unit),
    auditors: unit && filter.officialId !== undefined ? await visibleAuditors(db, ability) : [],
    ownId: actor.officialId,
  }
  show(ctx, deps, 'audit/engagement/index', engagementsPage(read, readerOf(ctx, deps)))
}

async function showFilters(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, actor} = ctx.state.caller
  const {unit, filter} = await requestedEngagements(ctx, deps)
  const auditors = unit ? await visibleAuditors(deps.db, ability) : []
  const read = {filter, auditors, ownId: actor.officialId, fetched: isFetched(ctx)}
  show(ctx, deps, 'filters', engagementFiltersPage(read, translatorFor(ctx)))
}

async function showEngagement(ctx: Ctx, all: Deps): Promise<void> {
  const deps = {...all, db: gathered(all.db)}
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
