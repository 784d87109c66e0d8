// The administrator's list of accounts, in the order of their usernames, with the roles that they hold today.
import {can, canSome, type Role, roles} from '#core'
import {pluckIds} from '#lib'
import {defineList, instantValues, type ListColumn, type ListRequest} from '#services/lists'
import {cleanText} from '#thai'
import {buildTranslatedOptions} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {loadRolesByAccount} from '../role-grant/role-grant.store.ts'
import {buildVacantRolesCallout, listVacantRolesForUser} from '../role-grant/vacant-roles.ts'
import {accountStatusBadge} from './account.page.ts'
import {countAccounts, listAccounts} from './account.store.ts'
import {accountStates} from './account.ts'

type ListedAccount = Awaited<ReturnType<typeof listAccounts>>[number] & {roles: Role[]}

const buildColumns = ({lang, t}: ListRequest): ListColumn<ListedAccount>[] => [
  {name: 'name', label: t('identity.account.name'), value: (row) => row.name},
  {name: 'accountName', label: t('identity.account.accountName'), value: (row) => row.accountName},
  {
    name: 'roles',
    label: t('identity.account.roles'),
    value: (row) => row.roles.map((role) => t(`role.${role}`)).join(', '),
    unrecordedLabel: t('identity.account.noRoleToday'),
  },
  {
    name: 'state',
    label: t('identity.account.state.label'),
    value: (row) => accountStatusBadge(row, t).label,
    tone: (row) => accountStatusBadge(row, t).tone,
  },
  {
    name: 'lastSignInAt',
    label: t('identity.account.lastSignIn'),
    ...instantValues((row: ListedAccount) => row.lastSignInAt, lang),
    unrecordedLabel: t('identity.account.neverSignedIn'),
  },
]

export const accountList = defineList<ListedAccount>({
  path: '/accounts',
  title: 'identity.account.many',
  allows: (ability) => can(ability, 'create', 'Account', {}),
  isGrouped: false,
  exports: false,
  view: 'accounts/account/index',
  open(request) {
    const {deps, ability, query, today, lang, t} = request
    const {db} = deps
    const {state = null, role = null} = readFilters(query, {
      state: choiceFilter(accountStates),
      role: choiceFilter(roles),
    })
    const search = {q: cleanText(query.q ?? '').slice(0, 100) || null, state, role}
    return {
      columns: buildColumns(request),
      async readPage({after = null}, limit) {
        const found = await listAccounts(db, ability, {...search, after}, today, limit)
        const accounts = found.slice(0, limit)
        const rolesByAccount = await loadRolesByAccount(db, pluckIds(accounts), today)
        const last = found.length > limit ? accounts.at(-1) : undefined
        return {
          rows: accounts.map((account) => ({...account, roles: rolesByAccount.get(account.id) ?? []})),
          next: last ? {after: last.accountName} : null,
          total: await countAccounts(db, ability, {...search, after}, today),
        }
      },
      href: ({id}) => `/accounts/${id}`,
      search: {hint: 'identity.account.searchHint', isOwn: true},
      filters: () => [
        {
          name: 'state',
          label: 'identity.account.state.label',
          options: buildTranslatedOptions(accountStates, 'identity.account.state', t),
        },
        {name: 'role', label: 'identity.grant.role', options: buildTranslatedOptions(roles, 'role', t)},
      ],
      async page({total}) {
        const vacant = await listVacantRolesForUser(deps, ability)
        return {
          lead: t(search.q || state || role ? 'identity.account.leadFound' : 'identity.account.lead', {
            count: total ?? 0,
          }),
          add: {label: t('identity.account.new'), href: '/accounts/new'},
          links: [
            {label: t('invitation.form.offices.title'), href: '/accounts/from-register'},
            {label: t('invitation.form.staff.title'), href: '/accounts/staff'},
          ],
          slots: {
            mayConfirm: canSome(ability, 'confirm', 'RoleGrant'),
            undone: vacant.length > 0 ? await buildVacantRolesCallout(deps, ability, vacant, lang) : null,
          },
        }
      },
    }
  },
})
