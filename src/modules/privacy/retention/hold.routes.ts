import {can, type Deps, type Translate, transact} from '#core'
import {conflict, notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {timelineFor} from '#services/history'
import type {HoldTable} from '#services/jobs'
import {bangkokDay, formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormState,
  field,
  formGroup,
  formPage,
  formRoute,
  listPage,
  loadById,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {kindsToHold, mayHoldPeople, placeHold, releaseHold, type Scope, scopes} from './hold.actions.ts'
import {mustKnow} from './period.routes.ts'
import {holds} from './retention.store.ts'
import {crumbsTo, holdName, holdPath, holdSubject, holdsPath, placeOf} from './retention.ts'

const newPath = (scope: Scope) => `${holdsPath}/new/${scope}`

/** The kinds to choose from; null where the reader may place no such hold. */
async function offeredTo({state: {caller}}: Ctx, deps: Deps, scope: Scope): Promise<string[] | null> {
  const unitId = await provinceUnit(deps.db)
  if (scope === 'person') return mayHoldPeople(caller.ability, unitId) ? [] : null
  const kinds = await kindsToHold(deps, caller.ability, unitId, scope)
  return kinds.length > 0 ? kinds : null
}

export function holdRoutes(router: Routes, deps: Deps): void {
  router.get(holdsPath, (ctx) => showHolds(ctx as Ctx, deps))
  for (const scope of scopes)
    formRoute(router, {
      path: newPath(scope),
      show: (ctx, formState) => showForm(ctx, deps, scope, formState),
      async submit(ctx) {
        if (!(await offeredTo(ctx, deps, scope))) throw notFound()
        const location = await transact(deps, callerOf(ctx), async (tx) =>
          holdPath(await placeHold(tx, deps, scope, ctx.state.body)),
        )
        return {location, flash: {key: 'hold.said'}, created: true}
      },
    })
  router.get(holdPath(':id'), (ctx) => showHold(ctx as Ctx, deps))
  const form = formGroup<HoldTable>(router, deps, {
    messages: 'hold',
    keyOf: (name) => `hold.${name}`,
    above: (hold, t) => [...crumbsTo('hold', t), {label: holdName(hold, t), href: holdPath(hold.id)}],
  })
  form('release', {
    path: `${holdPath(':id')}/release`,
    async load(ctx: Ctx) {
      const hold = await loadById(deps, holds, 'release')(ctx)
      if (ctx.method !== 'POST' && hold.releasedOn) throw conflict('hold.problem.released')
      return hold
    },
    fields: {releaseReason: field.textarea(2000, {rows: 3})},
    version: ({version}) => version,
    page: (_, t) => ({verb: t('hold.release.title')}),
    run: (tx, {id}, {releaseReason}, {version}) => releaseHold(tx, id, releaseReason, version),
  })
}

const badgeOf = ({releasedOn}: HoldTable, t: Translate) =>
  releasedOn ? {tone: 'neutral', label: t('hold.state.released')} : {tone: 'attention', label: t('hold.state.held')}

async function showHolds(ctx: Ctx, deps: Deps): Promise<void> {
  const ability = mustKnow(ctx)
  const t = translatorFor(ctx)
  const rows = await holds.all(deps.db, ability).orderBy('id', 'desc').execute()
  const items = rows
    .toSorted((one, other) => Number(one.releasedOn !== null) - Number(other.releasedOn !== null))
    .map((hold) => ({
      href: holdPath(hold.id),
      name: holdName(hold, t),
      under: hold.reason,
      placed: formatDay(bangkokDay(hold.recordedAt), ctx.state.lang, 'short'),
      badge: badgeOf(hold, t),
    }))
  const menu = []
  for (const scope of scopes)
    if (await offeredTo(ctx, deps, scope))
      menu.push({label: t(`hold.new.${scope}`), href: newPath(scope), icon: 'lock'})
  const [first, ...others] = menu
  const empty = {why: t('hold.none'), todo: null, action: null}
  const place = {...placeOf('hold', t), add: first?.href ?? null, addLabel: first?.label ?? '', menu: others, empty}
  const page = listPage(
    place,
    'hold.what',
    items,
    [
      {label: 'hold.placedOn', of: (it) => it.placed, as: 'nowrap'},
      {label: 'disposal.field.state', of: (it) => it.badge},
    ],
    t,
  )
  show(ctx, deps, 'privacy/retention/holds', page)
}

async function showForm(ctx: Ctx, deps: Deps, scope: Scope, formState: FormState): Promise<void> {
  const kinds = await offeredTo(ctx, deps, scope)
  const t = translatorFor(ctx)
  if (!kinds) throw notFound()
  const options = kinds.map((value) => ({value, label: t(`retention.kind.${value}`)}))
  const kind = {name: 'kind', kind: 'radios', label: 'hold.field.kind', options} as const
  const text = (name: string, max: number) =>
    ({name, kind: 'text', label: `hold.field.${name}`, help: `hold.help.${name}`, max}) as const
  const fields: FieldDefinition[] = [
    ...{record: [kind, text('reference', 40)], person: [text('person', 240)], kind: [kind]}[scope],
    {name: 'reason', kind: 'textarea', label: 'hold.field.reason', help: 'hold.help.reason', max: 2000, rows: 3},
  ]
  const place = {
    title: t(`hold.new.${scope}`),
    above: crumbsTo('hold', t),
    lead: t(`hold.keeps.${scope}`),
    verb: t('hold.submit'),
    action: newPath(scope),
    back: holdsPath,
  }
  show(
    ctx,
    deps,
    'form',
    formPage(place, fields, formState, t, kinds.length === 1 ? {kind: kinds[0]} : {}),
    formState.status,
  )
}

async function showHold(ctx: Ctx, deps: Deps): Promise<void> {
  const hold = await loadById(deps, holds, 'read')(ctx)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {events} = await timelineFor(deps, caller, holdSubject, hold.id, lang)
  const {reason, releasedOn, releaseReason} = hold
  const facts = {reason, ...(releasedOn && {releasedOn: formatDay(releasedOn, lang, 'long'), releaseReason})}
  const mayRelease = releasedOn === null && can(caller.ability, 'release', holdSubject, hold)
  show(ctx, deps, 'privacy/retention/hold', {
    id: hold.id,
    version: hold.version,
    title: holdName(hold, t),
    crumbs: [...crumbsTo('hold', t), {label: holdName(hold, t), href: null}],
    badge: badgeOf(hold, t),
    lead: t(releasedOn ? 'hold.release.said' : `hold.keeps.${hold.scope}`),
    release: mayRelease ? `${holdPath(hold.id)}/release` : null,
    facts: Object.entries(facts).map(([name, value]) => ({
      label: t(`hold.field.${name}`),
      value,
      href: null,
      note: null,
    })),
    history: events,
  })
}
