import {can, canSome, type Deps, roles, type Translate} from '#core'
import {pluckIds} from '#lib'
import {buildPager, type Ctx, formModel, pageHead, translatorFor, withQuery} from '#web'
import {loadRolesByAccount} from '../role-grant/role-grant.store.ts'
import {buildVacantRolesCallout, listVacantRolesForUser} from '../role-grant/vacant-roles.ts'
import {accountStatusBadge} from './account.page.ts'
import {countAccounts, listAccounts} from './account.store.ts'
import {type AccountSearch, accountStates} from './account.ts'

const pageSize = 50

const listPath = ({q, state, role, after}: Partial<AccountSearch>) => withQuery('/accounts', {q, state, role, after})

/** `GET /accounts`: accounts in the order of their names, with the roles they hold today. */
export async function accountsPage(ctx: Ctx, deps: Deps, search: AccountSearch) {
  const t = translatorFor(ctx)
  const {db, clock} = deps
  const {ability} = ctx.state.caller
  const day = clock.today()
  const found = await listAccounts(db, ability, search, day, pageSize)
  const accounts = found.slice(0, pageSize)
  const rolesByAccount = await loadRolesByAccount(db, pluckIds(accounts), day)
  const lost = can(ability, 'create', 'Account', {}) ? await listVacantRolesForUser(deps, ability) : []
  const items = accounts.map((account) => ({
    id: account.id,
    href: `/accounts/${account.id}`,
    accountName: account.accountName,
    name: account.name,
    roles: (rolesByAccount.get(account.id) ?? []).map((role) => t(`role.${role}`)).join(', '),
    state: accountStatusBadge(account, t),
    lastSignInAt: account.lastSignInAt,
  }))
  const next = found.length > pageSize ? listPath({...search, after: accounts.at(-1)?.accountName ?? null}) : null
  const total = await countAccounts(db, ability, search, day)
  return {
    ...pageHead(t('identity.account.many')),
    lead: t(search.q || search.state || search.role ? 'identity.account.leadFound' : 'identity.account.lead', {
      count: total,
    }),
    items,
    next,
    total,
    pager: buildPager(search.after ? listPath({...search, after: null}) : null, next),
    ...listTools(search, t),
    undone: lost.length > 0 ? await buildVacantRolesCallout(deps, ability, lost, ctx.state.lang) : null,
    confirmations: canSome(ability, 'confirm', 'RoleGrant') ? '/accounts/confirmations' : null,
    can: {create: can(ability, 'create', 'Account', {})},
  }
}

function listTools(search: AccountSearch, t: Translate) {
  const {q, state, role} = search
  const hiddenFields = (...names: ('q' | 'state' | 'role')[]) =>
    names.flatMap((name) => (search[name] ? [{name, value: search[name]}] : []))
  const chips = [
    ...(q ? [{label: `“${q}”`, href: listPath({...search, q: null, after: null})}] : []),
    ...(state
      ? [{label: t(`identity.account.state.${state}`), href: listPath({...search, state: null, after: null})}]
      : []),
    ...(role ? [{label: t(`role.${role}`), href: listPath({...search, role: null, after: null})}] : []),
  ]
  const all = t('list.all')
  const fields = formModel(
    {
      fields: [
        {
          name: 'state',
          kind: 'select',
          label: 'identity.account.state.label',
          blank: 'list.all',
          optional: true,
          options: accountStates.map((value) => ({value, label: t(`identity.account.state.${value}`)})),
        },
        {
          name: 'role',
          kind: 'select',
          label: 'identity.grant.role',
          blank: 'list.all',
          optional: true,
          options: roles.map((value) => ({value, label: t(`role.${value}`)})),
        },
      ],
      submission: null,
    },
    {state, role},
    [],
    t,
  ).list
  return {
    search: {
      action: '/accounts',
      q: q ?? '',
      label: t('identity.account.searchLabel'),
      placeholder: t('identity.account.searchHint'),
      keep: hiddenFields('state', 'role'),
    },
    filters: {action: '/accounts', count: (state ? 1 : 0) + (role ? 1 : 0), keep: hiddenFields('q'), fields},
    chips,
    clear: '/accounts',
    empty: {
      why: t('identity.account.noneFound'),
      todo: t('identity.account.noneFoundTodo'),
      action: {label: all, href: '/accounts'},
    },
  }
}
