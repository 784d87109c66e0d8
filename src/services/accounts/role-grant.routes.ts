import type {z} from 'zod'
import {type Action, can, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, invalid, notFound} from '#lib'
import {actionRoute, type Ctx, callerOf, type Done, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {visibleAccount} from './account.store.ts'
import {openUnits} from './person.store.ts'
import {confirmGrant, grantRole, refuseGrant, revokeGrant} from './role-grant.actions.ts'
import {grantPage} from './role-grant.page.ts'
import {visibleGrant} from './role-grant.store.ts'
import {grantDecision, grantProblems, grantRefusal, newGrant, scopeKindOf} from './role-grant.ts'
import {newGrantPage, reasonPage} from './role-grant-form.page.ts'

/** The pages for granting a role, and for deciding about a grant. */
export function roleGrantRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: '/accounts/:id/grants/new',
    action: '/accounts/:id/grants',
    show: async (ctx, formState) => {
      const page = await newGrantPage(ctx, deps, await grantee(ctx, deps), formState)
      show(ctx, deps, 'accounts/role-grant/form', page, formState.status)
    },
    submit: (ctx) => submitGrant(ctx, deps),
  })
  router.get('/accounts/grants/:id', async (ctx) => {
    const page = await grantPage(ctx as Ctx, deps, await grantOf(ctx as Ctx, deps))
    show(ctx as Ctx, deps, 'accounts/role-grant/show', page)
  })
  actionRoute(router, '/accounts/grants/:id/confirmation', (ctx) =>
    decide(ctx, deps, grantDecision, confirmGrant, 'confirmed'),
  )
  formRoute(router, {
    path: '/accounts/grants/:id/refusal',
    show: async (ctx, formState) => {
      const page = await reasonPage(ctx, deps, await grantOf(ctx, deps, 'confirm'), 'refusal', formState)
      show(ctx, deps, 'accounts/role-grant/reason', page, formState.status)
    },
    submit: (ctx) => decide(ctx, deps, grantRefusal, refuseGrant, 'refused'),
  })
  formRoute(router, {
    path: '/accounts/grants/:id/revocation',
    show: async (ctx, formState) => {
      const page = await reasonPage(ctx, deps, await grantOf(ctx, deps, 'revoke'), 'revocation', formState)
      show(ctx, deps, 'accounts/role-grant/reason', page, formState.status)
    },
    submit: (ctx) => decide(ctx, deps, grantRefusal, revokeGrant, 'revoked'),
  })
}

function idOf(ctx: Ctx): string {
  const {id = ''} = ctx.params
  if (!idPattern.test(id)) throw notFound()
  return id
}

async function grantee(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const account = await visibleAccount(deps.db, ability, idOf(ctx))
  if (!account) throw notFound()
  if (account.id === ctx.state.account?.id) throw forbidden('identity.grant.notSelf')
  if (!can(ability, 'grant', 'RoleGrant', {accountId: account.id})) throw forbidden()
  return account
}

async function grantOf(ctx: Ctx, deps: Deps, action: Action<'RoleGrant'> = 'read') {
  const {ability} = ctx.state.caller
  const grant = await visibleGrant(deps.db, ability, idOf(ctx))
  if (!grant) throw notFound()
  if (!can(ability, action, 'RoleGrant', grant)) throw forbidden()
  return grant
}

async function submitGrant(ctx: Ctx, deps: Deps): Promise<Done> {
  const account = await grantee(ctx, deps)
  const {unitId, ...input} = readForm(newGrant, ctx.state.body)
  const units = await openUnits(deps.db, deps.clock.today())
  const problems = grantProblems(
    {unitId, ...input},
    units.map((unit) => unit.id),
  )
  if (problems.length > 0) throw invalid(problems)
  const scopeKind = scopeKindOf(input.role)
  const grant = {...input, scopeKind, scopeId: scopeKind === 'unit' ? unitId : null}
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await grantRole(tx, account.id, grant)
    return `/accounts/${account.id}`
  })
  return {location, flash: {key: 'identity.grant.said.made', values: {name: account.name}}, created: true}
}

/** Afterwards a second person returns to what else waits for him, the administrator to the account. */
async function decide<S extends z.ZodType>(
  ctx: Ctx,
  deps: Deps,
  schema: S,
  action: (tx: Tx, id: string, input: z.output<S>) => Promise<void>,
  flashKey: 'confirmed' | 'refused' | 'revoked',
): Promise<Done> {
  const {accountId, id} = await grantOf(ctx, deps)
  const input = readForm(schema, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await action(tx, id, input)
    return flashKey === 'revoked' ? `/accounts/${accountId}` : '/accounts/confirmations'
  })
  return {location, flash: {key: `identity.grant.said.${flashKey}`}}
}
