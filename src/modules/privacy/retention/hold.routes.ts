import {can, type Deps, type Translate, type Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {loadTimeline} from '#services/history'
import type {LegalHoldTable} from '#services/jobs'
import {listRoutes} from '#services/lists'
import {bangkokDay, formatDay} from '#thai'
import {
  type Ctx,
  createRecordByIdLoader,
  fact,
  field,
  formGroup,
  listPage,
  pageHead,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {buildFieldError} from '#web/fields'
import {
  canPlaceHoldOnPerson,
  findRecordIdByReference,
  type LegalHoldScope,
  legalHoldScopes,
  listRecordTypesForLegalHold,
  type NewHold,
  placeHold,
  releaseHold,
} from './hold.actions.ts'
import {requireRetentionAccess} from './period.routes.ts'
import {legalHolds} from './retention.store.ts'
import {
  formatLegalHoldName,
  legalHoldPath,
  legalHoldSubject,
  legalHoldsPath,
  retentionCrumbs,
  retentionPageHead,
  stripNameTitles,
} from './retention.ts'

const newPath = (scope: LegalHoldScope) => `${legalHoldsPath}/new/${scope}`

/**
 * Lists the record types that the form for a new hold offers. Returns null if the user may not place a hold of this
 * scope.
 */
async function listKindChoices({state: {caller}}: Ctx, deps: Deps, scope: LegalHoldScope): Promise<string[] | null> {
  const unitId = await findRootUnitId(deps.db)
  if (scope === 'person') return canPlaceHoldOnPerson(caller.ability, unitId) ? [] : null
  const kinds = await listRecordTypesForLegalHold(deps, caller.ability, unitId, scope)
  return kinds.length > 0 ? kinds : null
}

export function legalHoldRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: legalHoldsPath, view: 'privacy/retention/holds', page: (ctx) => loadHolds(ctx, deps)})
  newHoldRoutes(router, deps)
  router.get(legalHoldPath(':id'), (ctx) => showHold(ctx, deps))
  const form = formGroup<LegalHoldTable>(router, deps, {
    messages: 'hold',
    keyOf: (name) => `hold.${name}`,
    above: (hold, t) => [
      ...retentionCrumbs('hold', t),
      {label: formatLegalHoldName(hold, t), href: legalHoldPath(hold.id)},
    ],
  })
  form('release', {
    path: `${legalHoldPath(':id')}/release`,
    load: createRecordByIdLoader(deps, legalHolds, 'release'),
    requireOpen({releasedOn}) {
      if (releasedOn) throw conflict('hold.problem.released')
    },
    fields: {releaseReason: field.textarea(2000, {rows: 3})},
    version: ({version}) => version,
    page: (_, t) => ({verb: t('hold.release.title')}),
    run: (tx, {id}, {releaseReason}, {version}) => releaseHold(tx, id, releaseReason, version),
  })
}

function newHoldRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'hold',
    keyOf: () => 'hold',
    above: (_, t) => retentionCrumbs('hold', t),
  })
  const kindAmong = (kinds: string[]) => ({kind: field.radios(kinds, 'retention.kind')})
  const reason = field.textarea(2000, {help: true, rows: 3})
  const placing = (scope: LegalHoldScope) => ({
    path: newPath(scope),
    load: async (ctx: Ctx) => orNotFound(await listKindChoices(ctx, deps, scope)),
    values: (kinds: string[]) => (kinds.length === 1 ? {kind: kinds[0]} : {}),
    page: (_: unknown, t: Translate) => ({title: t(`hold.new.${scope}`), lead: t(`hold.keeps.${scope}`)}),
    run: (tx: Tx, _: unknown, input: NewHold) => placeHold(tx, deps, scope, input),
    redirect: legalHoldPath,
    created: true as const,
  })
  form('record', {
    ...placing('record'),
    fields: {...kindAmong([]), reference: field.text(40, {help: true}), reason},
    adapt: kindAmong,
    async check({kind, reference}, _, {state}) {
      const reader = {db: deps.db, ability: state.caller.ability, today: deps.clock.today()}
      const isUnknown = kind && reference && !(await findRecordIdByReference(deps, reader, kind, reference))
      return isUnknown ? [buildFieldError('reference', 'hold.problem.unknown')] : []
    },
  })
  form('person', {
    ...placing('person'),
    fields: {person: field.text(240, {help: true}), reason},
    check: ({person}) =>
      person && !stripNameTitles(person).includes(' ') ? [buildFieldError('person', 'hold.problem.wholeName')] : [],
  })
  form('kind', {...placing('kind'), fields: {...kindAmong([]), reason}, adapt: kindAmong})
}

const holdBadge = ({releasedOn}: LegalHoldTable, t: Translate) =>
  releasedOn ? {tone: 'neutral', label: t('hold.state.released')} : {tone: 'attention', label: t('hold.state.held')}

async function loadHolds(ctx: Ctx, deps: Deps) {
  const ability = requireRetentionAccess(ctx)
  const t = translatorFor(ctx)
  const rows = await legalHolds.all(deps.db, ability).orderBy('id', 'desc').execute()
  const items = rows
    .toSorted((one, other) => Number(one.releasedOn !== null) - Number(other.releasedOn !== null))
    .map((hold) => ({
      href: legalHoldPath(hold.id),
      name: formatLegalHoldName(hold, t),
      under: hold.reason,
      placed: formatDay(bangkokDay(hold.recordedAt), ctx.state.lang, 'short'),
      badge: holdBadge(hold, t),
    }))
  const menu = []
  for (const scope of legalHoldScopes)
    if (await listKindChoices(ctx, deps, scope))
      menu.push({label: t(`hold.new.${scope}`), href: newPath(scope), icon: 'lock'})
  const [first, ...others] = menu
  const empty = {why: t('hold.none'), todo: null, action: null}
  const place = {
    ...retentionPageHead('hold', t),
    add: first?.href ?? null,
    addLabel: first?.label ?? '',
    menu: others,
    empty,
  }
  return listPage(
    place,
    'hold.what',
    items,
    [
      {label: 'hold.placedOn', of: (it) => it.placed, as: 'nowrap'},
      {label: 'disposal.field.state', of: (it) => it.badge},
    ],
    t,
  )
}

async function showHold(ctx: Ctx, deps: Deps): Promise<void> {
  const hold = await createRecordByIdLoader(deps, legalHolds, 'read')(ctx)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {events} = await loadTimeline(deps, caller, legalHoldSubject, hold.id, lang)
  const {reason, releasedOn, releaseReason} = hold
  const facts = {reason, ...(releasedOn && {releasedOn: formatDay(releasedOn, lang, 'long'), releaseReason})}
  const mayRelease = releasedOn === null && can(caller.ability, 'release', legalHoldSubject, hold)
  show(ctx, deps, 'privacy/retention/hold', {
    id: hold.id,
    version: hold.version,
    ...pageHead(formatLegalHoldName(hold, t), ...retentionCrumbs('hold', t)),
    badge: holdBadge(hold, t),
    lead: t(releasedOn ? 'hold.release.said' : `hold.keeps.${hold.scope}`),
    release: mayRelease ? `${legalHoldPath(hold.id)}/release` : null,
    facts: Object.entries(facts).map(([name, value]) => fact(t(`hold.field.${name}`), value)),
    history: events,
  })
}
