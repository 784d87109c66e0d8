import {can, canSome, type Deps} from '#core'
import {forbidden, orNotFound} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, formGroup, type Routes, show, translatorFor} from '#web'
import {reasonField} from './account.fields.ts'
import {idOf} from './account.routes.ts'
import {confirmLink, refuseLink} from './account-link.actions.ts'
import {visibleLink} from './account-link.store.ts'
import {confirmationsPage, linkPage} from './confirmation.page.ts'
import {formView} from './form-page.ts'
import type {AccountLinkTable} from './tables.ts'

const waiting = '/accounts/confirmations'

/**
 * Everything that waits for a second person. Roles have pages of their own; new passwords of powerful accounts have
 * theirs here.
 */
export function confirmationRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: waiting,
    view: 'accounts/confirmation/index',
    async page(ctx) {
      if (!canSome(ctx.state.caller.ability, 'confirm', 'RoleGrant')) throw forbidden()
      return confirmationsPage(ctx, deps)
    },
  })
  router.get('/accounts/links/:id', async (ctx) => {
    const link = await linkOf(ctx, deps)
    requireConfirm(ctx, link)
    show(ctx, deps, 'accounts/account-link/show', await linkPage(ctx, deps, link))
  })
  const form = formGroup(router, deps, {
    messages: 'identity.link',
    flashOf: (name) => `identity.link.said.${name}`,
    load: (ctx) => linkOf(ctx, deps),
    back: () => waiting,
  })
  form('confirmed', {
    postTo: '/accounts/links/:id/confirmation',
    requireVersion: true,
    run: (tx, {id}, _, {version}) => confirmLink(tx, id, {version}),
  })
  form('refused', {
    path: '/accounts/links/:id/refusal',
    fields: {reason: reasonField},
    requireVersion: true,
    version: ({version}) => version,
    view: 'accounts/role-grant/reason',
    model(link, shown, ctx) {
      // not in `load`: the permission ends with the decision, and a late POST must learn that it is late
      requireConfirm(ctx, link)
      const t = translatorFor(ctx)
      const back = `/accounts/links/${link.id}`
      return {
        ...formView(t('identity.link.refusal.title'), [{label: t('identity.link.reset'), href: back}], shown, t),
        lead: null,
        follows: t('identity.link.refusal.follows'),
        action: `${back}/refusal`,
        back,
        submit: t('identity.link.refusal.submit'),
      }
    },
    run: (tx, {id}, input, {version}) => refuseLink(tx, id, {...input, version}),
  })
}

async function linkOf(ctx: Ctx, deps: Deps) {
  return orNotFound(await visibleLink(deps.db, ctx.state.caller.ability, idOf(ctx)))
}

/** A link is shown only to those who may confirm it. Whoever made it has seen it already. */
function requireConfirm(ctx: Ctx, link: AccountLinkTable): void {
  if (!can(ctx.state.caller.ability, 'confirm', 'AccountLink', link)) throw forbidden()
}
