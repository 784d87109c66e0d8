import type {z} from 'zod'
import {type Action, can, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {actionRoute, type Ctx, callerOf, type Done, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {closeAccount, makeAccount, renameAccount, reopenAccount, tieAccount} from './account.actions.ts'
import {accountPage} from './account.page.ts'
import {visibleAccount} from './account.store.ts'
import {accountChange, accountClosure, accountReopening, accountSearch, accountTie, newAccount} from './account.ts'
import {closurePage, newAccountPage, personPage, renamePage} from './account-form.page.ts'
import {linkFor, type MadeLink} from './account-link.actions.ts'
import {madeLinkPage} from './account-link.page.ts'
import {accountsPage} from './account-list.page.ts'

/** The administrator's pages of accounts. */
export function accountRoutes(router: Routes, deps: Deps): void {
  router.get('/accounts', async (ctx) => {
    administers(ctx as Ctx)
    const search = accountSearch.parse({...ctx.query})
    show(ctx as Ctx, deps, 'accounts/account/index', await accountsPage(ctx as Ctx, deps, search))
  })
  formRoute(router, {
    path: '/accounts/new',
    action: '/accounts',
    show: async (ctx, formState) => {
      administers(ctx)
      show(ctx, deps, 'accounts/account/form', await newAccountPage(ctx, deps, formState), formState.status)
    },
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get('/accounts/:id', async (ctx) => {
    if (isOwn(ctx as Ctx)) return ctx.redirect('/account')
    administers(ctx as Ctx)
    const account = await accountOf(ctx as Ctx, deps)
    show(ctx as Ctx, deps, 'accounts/account/show', await accountPage(ctx as Ctx, deps, account))
  })
  changeRoutes(router, deps)
  stateRoutes(router, deps)
}

function changeRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: '/accounts/:id/edit',
    action: '/accounts/:id',
    show: async (ctx, formState) => {
      const account = await accountOf(ctx, deps, 'change')
      show(ctx, deps, 'accounts/account/edit', renamePage(ctx, account, formState), formState.status)
    },
    submit: (ctx) => act(ctx, deps, accountChange, renameAccount, 'identity.account.said.renamed'),
  })
  formRoute(router, {
    path: '/accounts/:id/person',
    show: async (ctx, formState) => {
      const account = await accountOf(ctx, deps, 'tie')
      show(ctx, deps, 'accounts/account/person', await personPage(ctx, deps, account, formState), formState.status)
    },
    submit: (ctx) => act(ctx, deps, accountTie, tieAccount, 'identity.account.said.tied'),
  })
}

function stateRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: '/accounts/:id/closure',
    show: async (ctx, formState) => {
      const account = await accountOf(ctx, deps, 'close')
      show(ctx, deps, 'accounts/account/closure', closurePage(ctx, account, formState), formState.status)
    },
    submit: (ctx) => act(ctx, deps, accountClosure, closeAccount, 'identity.account.said.closed'),
  })
  actionRoute(router, '/accounts/:id/reopening', (ctx) =>
    act(ctx, deps, accountReopening, reopenAccount, 'identity.account.said.reopened'),
  )
  actionRoute(router, '/accounts/:id/links', async (ctx) => {
    const id = idOf(ctx)
    return linkMade(ctx, deps, 200, async (tx) => ({id, made: await linkFor(tx, id)}))
  })
}

const mayAdminister = (ctx: Ctx): boolean => can(ctx.state.caller.ability, 'create', 'Account', {})

/** These pages are the administrator's; one's own account is at `/account`. */
function administers(ctx: Ctx): void {
  if (!mayAdminister(ctx)) throw forbidden()
}

/** Links in the trail lead people to their own accounts, which they may open although they administer none. */
const isOwn = (ctx: Ctx): boolean => !mayAdminister(ctx) && ctx.params.id === ctx.state.account?.id

function idOf(ctx: Ctx): string {
  const {id = ''} = ctx.params
  if (!idPattern.test(id)) throw notFound()
  return id
}

async function accountOf(ctx: Ctx, deps: Deps, action: Action<'Account'> = 'read') {
  const {ability} = ctx.state.caller
  const account = await visibleAccount(deps.db, ability, idOf(ctx))
  if (!account) throw notFound()
  if (!can(ability, action, 'Account', account)) throw forbidden()
  return account
}

/** Reads the form, applies `action` to the account named in the path, and returns to its page. */
async function act<S extends z.ZodType>(
  ctx: Ctx,
  deps: Deps,
  schema: S,
  action: (tx: Tx, id: string, input: z.output<S>) => Promise<void>,
  flashKey: string,
): Promise<Done> {
  const id = idOf(ctx)
  const input = readForm(schema, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await action(tx, id, input)
    return `/accounts/${id}`
  })
  return {location, flash: {key: flashKey}}
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<null> {
  const input = readForm(newAccount, ctx.state.body)
  return linkMade(ctx, deps, 201, async (tx) => {
    const id = await makeAccount(tx, input)
    return {id, made: await linkFor(tx, id)}
  })
}

/** Makes a link and answers with the only page that ever shows it. Submitted again, the form leads to the account. */
async function linkMade(
  ctx: Ctx,
  deps: Deps,
  status: number,
  make: (tx: Tx) => Promise<{id: string; made: MadeLink}>,
): Promise<null> {
  let shown: {id: string; made: MadeLink} | null = null
  await transact(deps, callerOf(ctx), async (tx) => {
    shown = await make(tx)
    return `/accounts/${shown.id}`
  })
  if (shown) show(ctx, deps, 'accounts/account-link/made', await madeLinkPage(ctx, deps, shown), status)
  return null
}
