import {can, type Deps, formatTrailActor, type Translate, transact} from '#core'
import {notFound} from '#lib'
import {
  accountNames,
  loadMfaContext,
  reauthenticationPath,
  requireRecentAuthentication,
  requireSignedInAccount,
} from '#services/accounts'
import type {Day} from '#thai'
import {type Ctx, confirmButton, formGroup, pageHead, type Routes, show, translatorFor} from '#web'
import {curlExample, powerQueryExample} from './examples.ts'
import {listTokenAreas, openApiPath} from './find-operation.ts'
import {acknowledgeApiToken, createApiToken, revokeToken} from './token.actions.ts'
import {tokenFields} from './token.fields.ts'
import {listVisibleTokens} from './token.store.ts'
import {
  allTokensPath,
  defaultTokenExpiryDate,
  parseTokenAreas,
  type TokenTable,
  tokenState,
  tokensPath,
} from './token.ts'

const formPath = `${tokensPath}/new`

export function tokenRoutes(router: Routes, deps: Deps): void {
  router.get(tokensPath, (ctx) => showTokens(ctx, deps, requireSignedInAccount(ctx).id))
  router.get(allTokensPath, (ctx) => showTokens(ctx, deps, null))
  // Creating a token requires recent authentication, because a token outlives the session and bypasses the second
  // factor.
  router.use(formPath, async (ctx, next) => {
    const visit = await loadMfaContext(ctx, deps)
    return visit.isFresh ? next() : ctx.redirect(reauthenticationPath(visit, formPath))
  })
  const form = formGroup(router, deps, {
    messages: 'token',
    load: requireSignedInAccount,
    above: (_, t) => parentCrumbs(t),
  })
  const fields = () => tokenFields(listTokenAreas(deps.modules), deps.clock.today())
  form('add', {
    path: formPath,
    postTo: tokensPath,
    load: (ctx) => requireRecentAuthentication(ctx, deps, formPath).then(() => requireSignedInAccount(ctx)),
    fields: fields(),
    adapt: fields,
    values: () => ({access: 'read', lastDay: defaultTokenExpiryDate(deps.clock.today())}),
    page: (_, t) => ({title: t('token.add'), lead: t('token.limits'), verb: t('token.add')}),
    run: async (tx, {id}, input) => ({input, made: await createApiToken(tx, deps, id, input)}),
    // The new token's secret is shown only once, in this response. Submitting the same form again redirects to the list
    // of tokens.
    respond({input, made}, _, ctx) {
      const t = translatorFor(ctx)
      const place = {...pageHead(t('token.made', {name: input.name}), ...parentCrumbs(t)), back: tokensPath}
      const page = {...place, ...input, id: made.id, token: made.secret, examples: buildExamples(ctx, deps)}
      show(ctx, deps, 'api/made', page, 201)
    },
  })
  form('revoke', {
    postTo: `${tokensPath}/:id/revocation`,
    run: (tx, _owner, _input, {param}) => revokeToken(tx, param('id')),
    redirect: (ownerId, {id}) => (ownerId === id ? tokensPath : allTokensPath),
    flash: 'token.revoked',
  })
  form('acknowledge', {
    postTo: `${tokensPath}/:id/acknowledgement`,
    handle: (_owner, _input, {ctx, param}) =>
      transact(deps, {...ctx.state.caller, submission: null}, (tx) => acknowledgeApiToken(tx, param('id'))),
    flash: null,
  })
}

const parentCrumbs = (t: Translate) => [
  {label: t('layout.account'), href: '/account'},
  {label: t('token.many'), href: tokensPath},
]

function buildExamples(ctx: Ctx, {config}: Deps) {
  const site = config.publicUrl ?? `${config.tls ? 'https' : 'http'}://${ctx.host}`
  return {curl: curlExample(site), powerQuery: powerQueryExample(site), description: openApiPath}
}

/** Renders the tokens of one account or, if `accountId` is null, the administrator's list of all tokens. */
async function showTokens(ctx: Ctx, deps: Deps, accountId: string | null): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const own = accountId !== null
  if (!own && !can(ability, 'oversee', 'Token', {})) throw notFound()
  const rows = await listVisibleTokens(deps.db, ability, accountId, today)
  const owners = await accountNames(deps.db, own ? [] : rows.map((row) => row.accountId))
  const parent = own
    ? {label: t('layout.account'), href: '/account'}
    : {label: t('identity.account.many'), href: '/accounts'}
  show(ctx, deps, 'api/tokens', {
    ...pageHead(t(own ? 'token.many' : 'token.all'), parent),
    lead: t(own ? 'token.lead' : 'token.leadAll'),
    add: own ? formPath : null,
    unknown: rows.flatMap((row) => (own && row.knownAt === null ? buildAcknowledgementPrompt(row, t) : [])),
    items: rows.map((row) => ({...buildTokenItem(row, today, t), owner: owners.get(row.accountId) ?? null})),
    examples: own ? buildExamples(ctx, deps) : null,
  })
}

const buildAcknowledgementPrompt = ({id, name, recordedAt: at, recordedByName}: TokenTable, t: Translate) => ({
  text: t('token.unknown.text', {name, at, who: formatTrailActor(recordedByName, null, t)}),
  action: `${tokensPath}/${id}/acknowledgement`,
})

function buildTokenItem(row: TokenTable, today: Day, t: Translate) {
  const {id, name, access, lastDay, lastUsedAt} = row
  const state = tokenState(row, today)
  const areas = parseTokenAreas(row)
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
