import {can, type Deps, type Translate, type Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import {loadTimeline} from '#services/history'
import type {LegalHoldTable} from '#services/jobs'
import {serveList} from '#services/lists'
import {formatDay} from '#thai'
import {
  type Ctx,
  createRecordByIdLoader,
  fact,
  field,
  formGroup,
  pageHead,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {buildFieldError} from '#web/fields'
import {
  findRecordIdByReference,
  type LegalHoldScope,
  listHoldKindChoices,
  type NewHold,
  placeHold,
  releaseHold,
} from './hold.actions.ts'
import {legalHoldList} from './hold.list.ts'
import {legalHolds} from './retention.store.ts'
import {
  formatLegalHoldName,
  legalHoldBadge,
  legalHoldPath,
  legalHoldSubject,
  newLegalHoldPath,
  retentionCrumbs,
  stripNameTitles,
} from './retention.ts'

export function legalHoldRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, legalHoldList)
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
    path: newLegalHoldPath(scope),
    load: async (ctx: Ctx) => orNotFound(await listHoldKindChoices(deps, ctx.state.caller.ability, scope)),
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
    badge: legalHoldBadge(hold, t),
    lead: t(releasedOn ? 'hold.release.said' : `hold.keeps.${hold.scope}`),
    release: mayRelease ? `${legalHoldPath(hold.id)}/release` : null,
    facts: Object.entries(facts).map(([name, value]) => fact(t(`hold.field.${name}`), value)),
    history: events,
  })
}
