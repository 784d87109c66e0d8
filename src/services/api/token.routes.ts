import {type Deps, type Translate, transact} from '#core'
import {
  loadMfaContext,
  reauthenticationPath,
  requireRecentAuthentication,
  requireSignedInAccount,
} from '#services/accounts'
import {serveList} from '#services/lists'
import {formGroup, pageHead, type Routes, show, translatorFor} from '#web'
import {listTokenAreas} from './find-operation.ts'
import {acknowledgeApiToken, createApiToken, revokeToken} from './token.actions.ts'
import {tokenFields} from './token.fields.ts'
import {buildApiExamples, lists} from './token.list.ts'
import {allTokensPath, defaultTokenExpiryDate, tokensPath} from './token.ts'

const formPath = `${tokensPath}/new`

export function tokenRoutes(router: Routes, deps: Deps): void {
  for (const list of lists) serveList(router, deps, list)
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
      const page = {...place, ...input, id: made.id, token: made.secret, examples: buildApiExamples(ctx, deps)}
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
