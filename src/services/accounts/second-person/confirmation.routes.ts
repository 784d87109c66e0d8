import {can, type Deps} from '#core'
import {forbidden, newId, orNotFound} from '#lib'
import {serveList} from '#services/lists'
import {type Ctx, fact, formGroup, formModel, idParam, type Routes, show, translatorFor} from '#web'
import {reasonField} from '../account/account.fields.ts'
import {accountById, accountNames} from '../account/account.store.ts'
import {buildAccountFormView} from '../form-page.ts'
import {confirmPasswordLink, rejectPasswordLink} from '../link/account-link.actions.ts'
import {loadPasswordLink} from '../link/account-link.store.ts'
import {passwordLinkState} from '../link/account-link.ts'
import {personById} from '../official/person.store.ts'
import {formatActorName} from '../role-grant/role-grant.page.ts'
import {loadRolesByAccount} from '../role-grant/role-grant.store.ts'
import type {AccountLinkTable} from '../tables.ts'
import {confirmationList} from './confirmation.list.ts'

/**
 * Registers the list of everything that awaits a second person's confirmation, and the pages for confirming or
 * rejecting a privileged account's password setup link. Role grants are decided in `roleGrantRoutes`.
 */
export function confirmationRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, confirmationList)
  router.get('/accounts/links/:id', async (ctx) => {
    const link = await loadRequestedLink(ctx, deps)
    assertCanConfirmLink(ctx, link)
    show(ctx, deps, 'accounts/account-link/show', await linkPage(ctx, deps, link))
  })
  const form = formGroup(router, deps, {
    messages: 'identity.link',
    flashOf: (name) => `identity.link.said.${name}`,
    load: (ctx) => loadRequestedLink(ctx, deps),
    back: () => confirmationList.path,
  })
  form('confirmed', {
    postTo: '/accounts/links/:id/confirmation',
    requireVersion: true,
    run: (tx, {id}, _, {version}) => confirmPasswordLink(tx, id, {version}),
  })
  form('refused', {
    path: '/accounts/links/:id/refusal',
    fields: {reason: reasonField},
    requireVersion: true,
    version: ({version}) => version,
    view: 'accounts/role-grant/reason',
    model(link, shown, ctx) {
      // Check the permission only when showing the form, not in `load`, which also runs on submission. The user loses
      // this permission as soon as someone approves or rejects the password setup link. A late submission should then
      // fail with 'already decided' instead of 'forbidden'.
      assertCanConfirmLink(ctx, link)
      const t = translatorFor(ctx)
      const back = `/accounts/links/${link.id}`
      return {
        ...buildAccountFormView(
          t('identity.link.refusal.title'),
          [{label: t('identity.link.reset'), href: back}],
          shown,
          t,
        ),
        lead: null,
        follows: t('identity.link.refusal.follows'),
        action: `${back}/refusal`,
        back,
        submit: t('identity.link.refusal.submit'),
      }
    },
    run: (tx, {id}, input, {version}) => rejectPasswordLink(tx, id, {...input, version}),
  })
}

async function loadRequestedLink(ctx: Ctx, deps: Deps) {
  return loadPasswordLink(deps.db, ctx.state.caller.ability, idParam(ctx), deps.clock.today())
}

/**
 * Throws `forbidden` unless the caller may confirm this password setup link. The link's creator does not need the page,
 * having seen the link already.
 */
function assertCanConfirmLink(ctx: Ctx, link: AccountLinkTable): void {
  if (!can(ctx.state.caller.ability, 'confirm', 'AccountLink', link)) throw forbidden()
}

/** Builds `GET /accounts/links/:id`, which shows whose password the link resets and who created the link. */
async function linkPage(ctx: Ctx, deps: Deps, link: AccountLinkTable) {
  const t = translatorFor(ctx)
  const account = orNotFound(await accountById(deps.db, link.accountId))
  const person = account.officialId === null ? null : await personById(deps.db, account.officialId)
  const currentRoles = (await loadRolesByAccount(deps.db, [account.id], deps.clock.today())).get(account.id) ?? []
  const names = await accountNames(deps.db, [link.createdBy])
  const waits = passwordLinkState(link, deps.clock.now()) === 'waiting'
  return {
    title: t('identity.link.sentence', {name: account.name}),
    crumbs: [
      {label: t('identity.confirmation.many'), href: '/accounts/confirmations'},
      {label: t('identity.link.reset'), href: null},
    ],
    state: {
      label: t(`identity.link.state.${passwordLinkState(link, deps.clock.now())}`),
      tone: waits ? 'attention' : 'neutral',
    },
    facts: [
      fact(t('identity.account.name'), account.name, {note: account.accountName}),
      fact(t('identity.account.person'), person?.name ?? null, {note: person?.unit ?? null}),
      fact(t('identity.grant.otherRoles'), currentRoles.map((role) => t(`role.${role}`)).join(', ') || null),
      fact(t('identity.link.madeBy'), formatActorName(names, link.createdBy, t)),
    ],
    createdAt: link.createdAt,
    confirm: {
      action: `/accounts/links/${link.id}/confirmation`,
      form: formModel({fields: [], submission: newId(), version: link.version}, {}, [], t),
    },
    refuse: `/accounts/links/${link.id}/refusal`,
    can: {confirm: waits},
  }
}
