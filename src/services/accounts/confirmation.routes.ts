import type {z} from 'zod'
import {can, canSome, type Deps, type Tx, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {actionRoute, type Ctx, callerOf, type Done, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {confirmLink, refuseLink} from './account-link.actions.ts'
import {visibleLink} from './account-link.store.ts'
import {confirmationsPage, linkPage, linkReasonPage} from './confirmation.page.ts'
import {grantDecision, grantRefusal} from './role-grant.ts'

const waiting = '/accounts/confirmations'

/**
 * Everything that waits for a second person. Roles have pages of their own; new passwords of powerful accounts have
 * theirs here.
 */
export function confirmationRoutes(router: Routes, deps: Deps): void {
  router.get(waiting, async (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'confirm', 'RoleGrant')) throw forbidden()
    show(ctx as Ctx, deps, 'accounts/confirmation/index', await confirmationsPage(ctx as Ctx, deps))
  })
  router.get('/accounts/links/:id', async (ctx) => {
    const page = await linkPage(ctx as Ctx, deps, await linkOf(ctx as Ctx, deps))
    show(ctx as Ctx, deps, 'accounts/account-link/show', page)
  })
  actionRoute(router, '/accounts/links/:id/confirmation', (ctx) =>
    decide(ctx, deps, grantDecision, confirmLink, 'confirmed'),
  )
  formRoute(router, {
    path: '/accounts/links/:id/refusal',
    show: async (ctx, formState) =>
      show(
        ctx,
        deps,
        'accounts/role-grant/reason',
        linkReasonPage(ctx, await linkOf(ctx, deps), formState),
        formState.status,
      ),
    submit: (ctx) => decide(ctx, deps, grantRefusal, refuseLink, 'refused'),
  })
}

/** The link named in the path, for those who may confirm it. Whoever made it has seen it already. */
async function linkOf(ctx: Ctx, deps: Deps) {
  const {id = ''} = ctx.params
  const {ability} = ctx.state.caller
  const link = idPattern.test(id) ? await visibleLink(deps.db, ability, id) : undefined
  if (!link) throw notFound()
  if (!can(ability, 'confirm', 'AccountLink', link)) throw forbidden()
  return link
}

async function decide<S extends z.ZodType>(
  ctx: Ctx,
  deps: Deps,
  schema: S,
  action: (tx: Tx, id: string, input: z.output<S>) => Promise<void>,
  flashKey: 'confirmed' | 'refused',
): Promise<Done> {
  const id = ctx.params.id ?? ''
  if (!idPattern.test(id)) throw notFound()
  const input = readForm(schema, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await action(tx, id, input)
    return waiting
  })
  return {location, flash: {key: `identity.link.said.${flashKey}`}}
}
