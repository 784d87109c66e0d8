import {type Action, can, type Deps} from '#core'
import {forbidden, newId, orNotFound} from '#lib'
import {serveList} from '#services/lists'
import {cleanText} from '#thai'
import {type Ctx, type FormState, formGroup, formModel, idParam, pageHead, type Routes, show, translatorFor} from '#web'
import {buildAccountFormView, buildRefusalNotice} from '../form-page.ts'
import {type CreatedPasswordLink, createPasswordLink} from '../link/account-link.actions.ts'
import {createdPasswordLinkPage} from '../link/account-link.page.ts'
import {personById, searchLinkableOfficials} from '../official/person.store.ts'
import {loadRolesByAccount} from '../role-grant/role-grant.store.ts'
import {closeAccount, linkAccountToOfficial, renameAccount, reopenAccount} from './account.actions.ts'
import {
  accessRemovalFields,
  accountDisplayNameField,
  buildRoleRemovalWidgets,
  newAccountFields,
} from './account.fields.ts'
import {accountList} from './account.list.ts'
import {accountCrumbs, accountPage} from './account.page.ts'
import {type Account, findVisibleAccount} from './account.store.ts'

/** The administrator's pages of accounts. */
export function accountRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, accountList)
  router.get('/accounts/:id', async (ctx) => {
    if (isOwnAccountRequest(ctx)) return ctx.redirect('/account')
    assertAccountAdministrator(ctx)
    const account = await loadRequestedAccount(ctx, deps)
    show(ctx, deps, 'accounts/account/show', await accountPage(ctx, deps, account))
  })
  changeRoutes(router, deps)
}

function changeRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'identity.account',
    flashOf: (name) => `identity.account.said.${name}`,
    load: (ctx) => loadRequestedAccount(ctx, deps),
    back: ({id}) => `/accounts/${id}`,
  })
  form('renamed', {
    path: '/accounts/:id/edit',
    postTo: '/accounts/:id',
    load: (ctx) => loadRequestedAccount(ctx, deps, 'change'),
    fields: {name: accountDisplayNameField()},
    requireVersion: true,
    values: (account) => account,
    version: ({version}) => version,
    view: 'accounts/account/edit',
    model(account, shown, ctx) {
      const t = translatorFor(ctx)
      const theirs = {text: t('identity.account.theirs', {name: account.name}), href: null}
      return {
        ...buildAccountFormView(t('identity.account.rename'), accountCrumbs(account, t), shown, t),
        action: `/accounts/${account.id}`,
        back: `/accounts/${account.id}`,
        submit: t('form.save'),
        refused: buildRefusalNotice(shown.state, t, [theirs]),
      }
    },
    run: (tx, {id}, input, {version}) => renameAccount(tx, id, {...input, version}),
  })
  form('tied', {
    path: '/accounts/:id/person',
    load: (ctx) => loadRequestedAccount(ctx, deps, 'tie'),
    fields: {officialId: newAccountFields.officialId},
    view: 'accounts/account/person',
    model: (account, {state}, ctx) => personPage(ctx, deps, account, state),
    run: (tx, {id}, input) => linkAccountToOfficial(tx, id, input),
  })
  form('closed', {
    path: '/accounts/:id/closure',
    load: (ctx) => loadRequestedAccount(ctx, deps, 'close'),
    fields: accessRemovalFields,
    widgets: async ({id}, _t, _ctx, state) =>
      buildRoleRemovalWidgets((await loadRolesByAccount(deps.db, [id], deps.clock.today())).get(id) ?? [], state),
    view: 'accounts/account/closure',
    model(account, shown, ctx) {
      const t = translatorFor(ctx)
      return {
        ...buildAccountFormView(t('identity.account.close'), accountCrumbs(account, t), shown, t),
        what: t('identity.account.closeWhat', {name: account.name}),
        action: `/accounts/${account.id}/closure`,
        back: `/accounts/${account.id}`,
        submit: t('identity.account.closeSubmit'),
      }
    },
    run: (tx, {id}, input) => closeAccount(tx, id, input),
  })
  form('reopened', {postTo: '/accounts/:id/reopening', run: (tx, {id}) => reopenAccount(tx, id)})
  form('link', {
    postTo: '/accounts/:id/links',
    run: (tx, {id}) => createPasswordLink(tx, id),
    respond: (made, {id}, ctx) => showPasswordLink(ctx, deps, {id, made}, 200),
  })
}

const mayAdminister = (ctx: Ctx): boolean => can(ctx.state.caller.ability, 'create', 'Account', {})

/**
 * Requires permission to administer accounts. Other users see their own account at `/account`.
 * @throws Refusal forbidden
 */
export function assertAccountAdministrator(ctx: Ctx): void {
  if (!mayAdminister(ctx)) throw forbidden()
}

/**
 * Whether a user who is not an administrator is requesting the administration page of their own account. This happens
 * when they follow a link in the audit trail.
 */
const isOwnAccountRequest = (ctx: Ctx): boolean => !mayAdminister(ctx) && ctx.params.id === ctx.state.account?.id

export async function loadRequestedAccount(ctx: Ctx, deps: Deps, action: Action<'Account'> = 'read') {
  const {ability} = ctx.state.caller
  const account = orNotFound(await findVisibleAccount(deps.db, ability, idParam(ctx)))
  if (!can(ability, action, 'Account', account)) throw forbidden()
  return account
}

/**
 * Shows a new password setup link, which is displayed only this once. Resubmitting the form redirects to the account.
 */
export async function showPasswordLink(
  ctx: Ctx,
  deps: Deps,
  link: {id: string; made: CreatedPasswordLink},
  status: number,
): Promise<void> {
  show(ctx, deps, 'accounts/account-link/made', await createdPasswordLinkPage(ctx, deps, link), status)
}

/** `GET /accounts/:id/person?q=`: searches officials by name, for linking the account to one of them. */
async function personPage(ctx: Ctx, deps: Deps, account: Account, formState: FormState) {
  const t = translatorFor(ctx)
  const q = typeof ctx.query.q === 'string' ? cleanText(ctx.query.q).slice(0, 100) : ''
  const tied = account.officialId === null ? null : await personById(deps.db, account.officialId)
  const found = q ? await searchLinkableOfficials(deps.db, q.split(' ').filter(Boolean).slice(0, 4)) : []
  const action = `/accounts/${account.id}/person`
  const button = (officialId: string) => ({
    action,
    officialId,
    form: formModel({fields: [], submission: newId()}, {}, [], t),
  })
  return {
    ...pageHead(t('identity.account.tie'), ...accountCrumbs(account, t)),
    lead: t('identity.account.tieLead', {name: account.name}),
    tied: tied ? {...tied, untie: button('')} : null,
    search: {
      action,
      q,
      label: t('identity.account.personSearch'),
      placeholder: t('identity.account.personHint'),
      keep: [],
    },
    asked: q !== '',
    people: found.map((person) => ({...person, tie: person.accountName === null ? button(person.id) : null})),
    empty: {why: t('identity.account.personNone', {q}), todo: t('identity.account.personNoneTodo'), action: null},
    refused: buildRefusalNotice({refused: formState.problems[0]?.message ?? formState.refused}, t),
  }
}
