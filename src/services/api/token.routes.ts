import {actorText, can, type Deps, type Translate, transact} from '#core'
import {notFound} from '#lib'
import {accountNames, ownerOf, proofFor, requireRecentProof, visitOf} from '#services/accounts'
import {type Day, formatDay} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  confirmButton,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {curlExample, powerQueryExample} from './examples.ts'
import {areasOf, descriptionPath} from './reach.ts'
import {knowToken, type MadeToken, makeToken, revokeToken} from './token.actions.ts'
import {listedTokens} from './token.store.ts'
import {
  accesses,
  allTokensPath,
  areasIn,
  longestName,
  type TokenTable,
  tokenInput,
  tokenState,
  tokensPath,
  usualLastDay,
} from './token.ts'

const formPath = `${tokensPath}/new`

export function tokenRoutes(router: Routes, deps: Deps): void {
  router.get(tokensPath, (ctx) => showTokens(ctx as Ctx, deps, ownerOf(ctx as Ctx).id))
  router.get(allTokensPath, (ctx) => showTokens(ctx as Ctx, deps, null))
  formRoute(router, {
    path: formPath,
    action: tokensPath,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) => submit(ctx, deps),
  })
  actionRoute(router, `${tokensPath}/:id/revocation`, async (ctx) => {
    const location = await transact(deps, callerOf(ctx), async (tx) =>
      (await revokeToken(tx, String(ctx.params.id))) === ownerOf(ctx).id ? tokensPath : allTokensPath,
    )
    return {location, flash: {key: 'token.revoked'}}
  })
  actionRoute(router, `${tokensPath}/:id/acknowledgement`, async (ctx) => {
    await transact(deps, {...callerOf(ctx), submission: null}, (tx) => knowToken(tx, String(ctx.params.id)))
    return {location: tokensPath}
  })
}

const above = (t: Translate) => [
  {label: t('layout.account'), href: '/account'},
  {label: t('token.many'), href: tokensPath},
]

function examplesFor(ctx: Ctx, {config}: Deps) {
  const site = config.publicUrl ?? `${config.tls ? 'https' : 'http'}://${ctx.host}`
  return {curl: curlExample(site), powerQuery: powerQueryExample(site), description: descriptionPath}
}

/** The reader's own tokens; with `accountId` null everybody's, for the administrator. */
async function showTokens(ctx: Ctx, deps: Deps, accountId: string | null): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const own = accountId !== null
  if (!own && !can(ability, 'oversee', 'Token', {})) throw notFound()
  const rows = await listedTokens(deps.db, ability, accountId, today)
  const owners = await accountNames(deps.db, own ? [] : rows.map((row) => row.accountId))
  const title = t(own ? 'token.many' : 'token.all')
  const parent = own
    ? {label: t('layout.account'), href: '/account'}
    : {label: t('identity.account.many'), href: '/accounts'}
  show(ctx, deps, 'api/tokens', {
    title,
    crumbs: [parent, {label: title, href: null}],
    lead: t(own ? 'token.lead' : 'token.leadAll'),
    add: own ? formPath : null,
    unknown: rows.flatMap((row) => (own && row.knownAt === null ? unknownOf(row, t) : [])),
    items: rows.map((row) => ({...itemOf(row, today, t), owner: owners.get(row.accountId) ?? null})),
    examples: own ? examplesFor(ctx, deps) : null,
  })
}

const unknownOf = ({id, name, recordedAt: at, recordedByName}: TokenTable, t: Translate) => ({
  text: t('token.unknown.text', {name, at, who: actorText(recordedByName, null, t)}),
  action: `${tokensPath}/${id}/acknowledgement`,
})

function itemOf(row: TokenTable, today: Day, t: Translate) {
  const {id, name, access, lastDay, lastUsedAt} = row
  const state = tokenState(row, today)
  const areas = areasIn(row)
  const button = {action: `${tokensPath}/${id}/revocation`, label: t('token.revoke'), danger: true} as const
  return {
    ...{id, name, areas, access, lastDay, lastUsedAt, state},
    mark: id.slice(-6),
    scope: areas.map((area) => t(`token.areas.${area}`)).join(', '),
    may: t(`token.access.${access}`),
    badge: {tone: state === 'live' ? 'good' : 'neutral', label: t(`token.state.${state}`)},
    revoke: state === 'live' ? confirmButton({...button, what: t('token.revokeWhat', {name})}, t) : null,
  }
}

/** A token outlives the session and skips the second factor, so making one needs a recent proof. */
async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const visit = await visitOf(ctx, deps)
  if (!visit.isFresh) return ctx.redirect(proofFor(visit, formPath))
  const t = translatorFor(ctx)
  const options = (name: string, values: readonly string[]) =>
    values.map((value) => ({value, label: t(`token.${name}.${value}`)}))
  const fields: FieldDefinition[] = [
    {name: 'name', kind: 'text', label: 'token.field.name', help: 'token.help.name', max: longestName},
    {name: 'areas', kind: 'checkboxes', label: 'token.field.areas', options: options('areas', areasOf(deps.modules))},
    {name: 'access', kind: 'radios', label: 'token.field.access', options: options('access', accesses)},
    {name: 'lastDay', kind: 'date', label: 'token.field.lastDay', help: 'token.help.lastDay'},
  ]
  const place = {title: t('token.add'), above: above(t), lead: t('token.limits'), verb: t('token.add')}
  const usual = {access: 'read', lastDay: formatDay(usualLastDay(deps.clock.today()), ctx.state.lang, 'numeric')}
  const page = formPage({...place, action: tokensPath, back: tokensPath}, fields, formState, t, usual)
  show(ctx, deps, 'form', page, formState.status)
}

/** Only this response shows the secret: a form that is sent again leads to the list. */
async function submit(ctx: Ctx, deps: Deps): Promise<null> {
  await requireRecentProof(ctx, deps, formPath)
  const input = readForm(tokenInput(areasOf(deps.modules), deps.clock.today()), ctx.state.body)
  const made: Partial<MadeToken> = {}
  await transact(deps, callerOf(ctx), async (tx) => {
    Object.assign(made, await makeToken(tx, deps, ownerOf(ctx).id, input))
    return tokensPath
  })
  const t = translatorFor(ctx)
  const title = t('token.made', {name: input.name})
  const place = {title, crumbs: [...above(t), {label: title, href: null}], back: tokensPath}
  show(
    ctx,
    deps,
    'api/made',
    {...place, ...input, id: made.id, token: made.secret, examples: examplesFor(ctx, deps)},
    201,
  )
  return null
}
