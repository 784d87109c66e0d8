import {can, canSome, type Deps} from '#core'
import {forbidden, newId, orNotFound} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, fact, formGroup, formModel, idParam, pageHead, type Routes, show, translatorFor} from '#web'
import {reasonField} from '../account/account.fields.ts'
import {accountById, accountNames} from '../account/account.store.ts'
import {buildAccountFormView} from '../form-page.ts'
import {invitationConfirmationPath} from '../invitation/invitation.ts'
import {listWaitingInvitations} from '../invitation/waiting-invitations.ts'
import {confirmPasswordLink, rejectPasswordLink} from '../link/account-link.actions.ts'
import {listPasswordLinksToConfirm, loadPasswordLink} from '../link/account-link.store.ts'
import {passwordLinkState} from '../link/account-link.ts'
import {factorResetPath} from '../mfa/mfa.ts'
import {listFactorResetsToConfirm} from '../mfa/reset.store.ts'
import {personById} from '../official/person.store.ts'
import {buildGrantRows, formatActorName} from '../role-grant/role-grant.page.ts'
import {listRoleGrantsToConfirm, loadRolesByAccount} from '../role-grant/role-grant.store.ts'
import type {AccountLinkTable} from '../tables.ts'

const confirmationsPath = '/accounts/confirmations'

/**
 * Registers the list of everything that awaits a second person's confirmation, and the pages for confirming or
 * rejecting a privileged account's password setup link. Role grants are decided in `roleGrantRoutes`.
 */
export function confirmationRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: confirmationsPath,
    view: 'accounts/confirmation/index',
    async page(ctx) {
      if (!canSome(ctx.state.caller.ability, 'confirm', 'RoleGrant')) throw forbidden()
      const hasInvitations = (await listWaitingInvitations(deps, ctx.state.caller.ability)).length > 0
      return {...(await confirmationsPage(ctx, deps)), invitations: hasInvitations ? invitationConfirmationPath : null}
    },
  })
  router.get('/accounts/links/:id', async (ctx) => {
    const link = await loadRequestedLink(ctx, deps)
    assertCanConfirmLink(ctx, link)
    show(ctx, deps, 'accounts/account-link/show', await linkPage(ctx, deps, link))
  })
  const form = formGroup(router, deps, {
    messages: 'identity.link',
    flashOf: (name) => `identity.link.said.${name}`,
    load: (ctx) => loadRequestedLink(ctx, deps),
    back: () => confirmationsPath,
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

/**
 * Builds `GET /accounts/confirmations`: the role grants, password setup links and second-factor resets that await the
 * caller's confirmation, oldest first.
 */
async function confirmationsPage(ctx: Ctx, deps: Deps) {
  const {db, clock} = deps
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const grants = await buildGrantRows(
    deps,
    ability,
    await listRoleGrantsToConfirm(db, ability, clock.today()),
    ctx.state.lang,
  )
  const links = await listPasswordLinksToConfirm(db, ability, clock)
  const resets = await listFactorResetsToConfirm(db, ability, clock)
  const names = await accountNames(
    db,
    [...links, ...resets].flatMap(({accountId, createdBy}) => [accountId, createdBy]),
  )
  const items = [
    ...grants.map((grant) => ({
      kind: 'grant',
      href: grant.href,
      what: t('identity.grant.sentence', {role: grant.role, name: grant.account ?? ''}),
      where: grant.where,
      by: grant.grantedBy,
      at: grant.grantedAt,
    })),
    ...links.map((link) => ({
      kind: 'link',
      href: `/accounts/links/${link.id}`,
      what: t('identity.link.sentence', {name: formatActorName(names, link.accountId, t)}),
      where: null,
      by: formatActorName(names, link.createdBy, t),
      at: link.createdAt,
    })),
    ...resets.map((reset) => ({
      kind: 'factor-reset',
      href: factorResetPath(reset.id),
      what: t('factor.reset.sentence', {name: formatActorName(names, reset.accountId, t)}),
      where: null,
      by: formatActorName(names, reset.createdBy, t),
      at: reset.createdAt,
    })),
  ].sort((a, b) => (a.at < b.at ? -1 : 1))
  return {
    ...pageHead(t('identity.confirmation.many')),
    lead: t('identity.confirmation.lead'),
    items,
    next: null,
    total: items.length,
    empty: {why: t('identity.confirmation.none'), todo: null, action: null},
    can: {confirm: canSome(ability, 'confirm', 'RoleGrant')},
  }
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
