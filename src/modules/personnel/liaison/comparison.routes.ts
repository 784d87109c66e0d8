import {z} from 'zod'
import {canSome, type Deps, type Translate, transact} from '#core'
import {notFound} from '#lib'
import {readingPanel, receiveTable, sentOf, tableField} from '#services/imports'
import {bangkokDay} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  confirmButton,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  listPage,
  queryOf,
  type Routes,
  readTicks,
  rowsBefore,
  show,
  tickPage,
  ticksShown,
  translatorFor,
} from '#web'
import {choice, readForm} from '#web/fields'
import {confirmationFields} from '../official/unusual.ts'
import {directoryFor} from '../unit/unit-directory.ts'
import {removeComparison} from './comparison.actions.ts'
import {countDifferences, differencesFor, openByComparison} from './comparison.store.ts'
import {comparedFields, mostCompared} from './comparison.ts'
import {decide, decision} from './difference.actions.ts'
import {byWhom, differenceRow} from './difference.page.ts'
import {
  comparisonPath,
  comparisons,
  comparisonsPath,
  coverings,
  liaisonCrumb,
  sectionPlace,
  systems,
} from './liaison.ts'

const sending = z.object({system: choice(systems), covers: choice(coverings)})

export function comparisonRoutes(router: Routes, deps: Deps): void {
  router.get(comparisonsPath, (ctx) => showList(ctx as Ctx, deps))
  formRoute(router, {
    path: `${comparisonsPath}/new`,
    show: async (ctx, formState) => showSend(ctx, deps, formState),
    submit: (ctx) => {
      const noFile = ctx.state.uploads.length > 0 ? [] : [{field: 'file', message: {key: 'table.problem.noFile'}}]
      return receiveTable(allowed(ctx), deps, 'comparison', readForm(sending, ctx.state.body, noFile))
    },
  })
  formRoute(router, {
    path: `${comparisonsPath}/:id`,
    show: (ctx, formState) => showOne(ctx, deps, formState),
    submit: async (ctx) => {
      const {id} = await comparisonOf(ctx, deps)
      const input = readTicks(decision, ctx.state.body)
      const {about} = readRequest(ctx)
      const count = await transact(deps, callerOf(ctx), (tx) => decide(tx, deps.keys, id, about, input))
      return {location: viewPath(id, 'open', about), flash: {key: `comparison.said.${input.right}`, values: {count}}}
    },
  })
  actionRoute(router, `${comparisonsPath}/:id/removal`, async (ctx) => {
    await transact(deps, callerOf(ctx), (tx) => removeComparison(tx, String(ctx.params.id)))
    return {location: comparisonsPath, flash: {key: 'comparison.said.removed'}}
  })
}

function allowed(ctx: Ctx): Ctx {
  if (!canSome(ctx.state.caller.ability, 'edit', 'Comparison')) throw notFound()
  return ctx
}

async function comparisonOf(ctx: Ctx, {db}: Deps) {
  const row = await comparisons.one(db, ctx.state.caller.ability, String(ctx.params.id))
  if (!row) throw notFound()
  return row
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = allowed(ctx).state.caller
  const t = translatorFor(ctx)
  const rows = await comparisons.all(deps.db, ability).orderBy('id', 'desc').limit(200).execute()
  const open = await openByComparison(deps.db, ability)
  const place = {
    ...sectionPlace(ability, comparisonsPath, t),
    lead: t('comparison.listLead'),
    add: `${comparisonsPath}/new`,
    addLabel: t('comparison.add'),
    empty: {why: t('comparison.none'), todo: t('comparison.addLead'), action: null},
  }
  const items = rows.map(({id, fileName, system, people, recordedAt, recordedByName}) => ({
    ...{href: comparisonPath(id), name: fileName, under: byWhom(recordedByName, bangkokDay(recordedAt), t)},
    ...{system, people, open: open.get(id) ?? 0},
  }))
  const list = listPage(
    place,
    'comparison.field.fileName',
    items,
    [
      {label: 'comparison.field.system', of: ({system}) => system},
      {label: 'comparison.field.people', of: ({people}) => people.toLocaleString('en'), as: 'number'},
      {label: 'comparison.state.open', of: ({open}) => open.toLocaleString('en'), as: 'number'},
    ],
    t,
  )
  show(ctx, deps, 'list', list)
}

const radios = (name: string, values: readonly string[], label: (value: string) => string): FieldDefinition => ({
  name,
  kind: 'radios',
  label: `comparison.field.${name}`,
  options: values.map((value) => ({value, label: label(value)})),
})

function showSend(ctx: Ctx, deps: Deps, formState: FormState): void {
  const t = translatorFor(allowed(ctx))
  const place = {
    title: t('comparison.add'),
    above: [liaisonCrumb(t)],
    lead: t('comparison.addLead'),
    verb: t('comparison.send'),
    action: `${comparisonsPath}/new`,
    back: comparisonsPath,
  }
  const fields = [
    radios('system', systems, String),
    radios('covers', coverings, (each) => t(`comparison.covers.${each}`)),
    tableField('listed.file', mostCompared),
  ]
  show(ctx, deps, 'form', formPage(place, fields, formState, t, {covers: 'named'}), formState.status)
}

const states = ['open', 'corrected', 'toKey', 'keyed', 'unread'] as const
const abouts = [...comparedFields, 'onlyHere', 'onlyThere']

function readRequest(ctx: Ctx) {
  const {view, about} = queryOf(ctx)
  return {state: states.find((each) => each === view) ?? 'open', about: abouts.find((each) => each === about) ?? null}
}

const viewPath = (id: string, state: string, about: string | null = null) =>
  `${comparisonPath(id)}?view=${state}${about ? `&about=${about}` : ''}`

const decisionFields = (system: string, form: FormState, t: Translate): FieldDefinition[] => [
  radios('right', ['ours', 'theirs'], (each) => t(`comparison.right.${each}`, {system})),
  {name: 'since', kind: 'date', label: 'comparison.field.since', help: 'comparison.sinceHelp', optional: true},
  ...confirmationFields(form),
]

const unreadCallout = (id: string, t: Translate) => ({
  tone: 'attention',
  title: t('comparison.someUnread'),
  text: null,
  items: [{text: t('comparison.seeUnread'), href: viewPath(id, 'unread')}],
})

async function showOne(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {id, system, fileName, people, alike, compared, covers} = await comparisonOf(ctx, deps)
  const {ability, actor} = ctx.state.caller
  const t = translatorFor(ctx)
  const before = rowsBefore(ctx)
  const {state, about} = readRequest(ctx)
  const which = {comparisonId: id, state, ...(about && {about})}
  const rows = await differencesFor(deps.db, ability, which)
    .limit(ticksShown + 1)
    .offset(before)
    .execute()
  const counts = await countDifferences(deps.db, ability, {comparisonId: id}, actor.officialId)
  const among = (one: string, field: string | null) =>
    counts.filter((each) => each.state === one && (field === null || each.about === field))
  const tab = (label: string, one: string, field: string | null, current: boolean) => ({
    label: t('liaison.counted', {label: t(label), count: among(one, field).reduce((sum, {count}) => sum + count, 0)}),
    href: viewPath(id, one, field),
    current,
  })
  const ofStates = states.map((each) => tab(`comparison.state.${each}`, each, null, each === state))
  const ofFields = [null, ...abouts.filter((each) => each === about || among(state, each).length > 0)].map((each) =>
    tab(each ? `comparison.about.${each}` : 'comparison.allFields', state, each, each === about),
  )
  const isUntouched = counts.every((each) => each.state === 'open' || each.state === 'unread')
  const fields = (JSON.parse(compared) as string[]).map((each) => t(`comparison.about.${each}`)).join(', ')
  const isSettled = state !== 'open' && state !== 'unread'
  const total = among(state, about).reduce((sum, {count, own}) => sum + count - own, 0)
  const removal = {
    action: `${comparisonPath(id)}/removal`,
    label: t('comparison.remove'),
    what: t('comparison.removeWhat'),
  }
  const place = {
    title: t('comparison.titleOf', {system, fileName}),
    crumbs: [liaisonCrumb(t), {label: fileName, href: null}],
    lead: t('comparison.lead', {
      people,
      alike,
      fields: fields || t('layout.none'),
      covers: t(`comparison.covers.${covers}`),
    }),
    address: viewPath(id, state, about),
    tabs: [
      {label: t('comparison.field.state'), tabs: ofStates},
      ...(ofFields.length > 1 ? [{label: t('comparison.field.about'), tabs: ofFields}] : []),
    ],
    heads: [
      'name',
      ...(state === 'unread' ? ['row', 'problem'] : ['about', 'ours', 'theirs']),
      ...(isSettled ? ['by'] : []),
    ].map((each) => `comparison.field.${each}`),
    none: t('comparison.noRows'),
    act: state === 'open' ? {verb: t('comparison.decide'), total, fields: decisionFields(system, formState, t)} : null,
    unread: state === 'open' && among('unread', null).length > 0 ? unreadCallout(id, t) : null,
    reading: readingPanel(ctx, await sentOf(deps, id), isUntouched),
    removal: isUntouched ? confirmButton({...removal, danger: true}, t) : null,
  }
  const locale = {directory: await directoryFor(deps.db, ability), lang: ctx.state.lang, t}
  const items = rows.map((row) => {
    const {cells, ...who} = differenceRow(row, locale)
    const isOwn = row.officialId !== null && row.officialId === actor.officialId
    const by = isSettled ? [byWhom(row.settledByName, row.settledOn, t)] : []
    return {...who, ...(isOwn && {id: null, under: t('liaison.own')}), cells: [...cells, ...by]}
  })
  show(ctx, deps, 'personnel/liaison/comparison', tickPage(place, items, before, formState, t), formState.status)
}
