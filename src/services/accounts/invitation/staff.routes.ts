// The form that gives several officials their accounts and roles, which a new office fills in once its register is there.
import type {Deps, Role} from '#core'
import {type Problem, pluckIds} from '#lib'
import {type Ctx, field, formGroup, type Input, type Routes, redirectAfterChange, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import {accountsCrumb} from '../account/account.page.ts'
import {assertAccountAdministrator} from '../account/account.routes.ts'
import {findOfficialsByName} from '../official/name-search.store.ts'
import {listUnlinkedHrAccounts} from '../official/person.store.ts'
import {listRoleHolderIds} from '../role-grant/role-grant.store.ts'
import {grantableRoles} from '../role-grant/role-grant.ts'
import {listDuplicateHolderWarnings} from '../role-grant/two-holders.ts'
import {proposeRoleScopes} from '../role-grant/usual-scope.store.ts'
import {showAccountSlips} from './invitation.page.ts'
import {type InviterContext, listInvitationOffices, listInvitees} from './invitation.store.ts'
import {staffRolesPath} from './invitation.ts'
import {appointStaff, findNamedOfficial, linkHrAccounts} from './staff.actions.ts'

/** The roles that the rows propose, if nobody holds them yet. */
const usualRoles: readonly Role[] = ['chief-auditor', 'auditor', 'committee-secretary', 'hr-officer']
const rowKeys = ['1', '2', '3', '4', '5', '6', '7', '8']
const maxSuggestedNames = 200

const staffRows = (suggestions: readonly string[]) =>
  field.rows({
    keys: rowKeys,
    fieldsOf: () => ({
      role: field.select(grantableRoles, 'role', {label: 'identity.grant.role', optional: true}),
      person: field.text(240, {label: 'invitation.field.person', optional: true, suggestions}),
    }),
  })

const fileRows = (accounts: readonly {id: string; name: string}[]) =>
  field.rows({
    keys: pluckIds(accounts),
    fieldsOf: (key) => ({
      file: field.text(240, {
        label: 'invitation.field.file',
        help: 'invitation.help.file',
        values: {name: accounts.find(({id}) => id === key)?.name ?? ''},
        optional: true,
      }),
    }),
  })

const fields = {
  rows: staffRows([]),
  files: fileRows([]),
  reason: field.text(2000, {label: 'identity.grant.reason', help: 'identity.grant.reasonHelp', optional: true}),
}
type StaffInput = Partial<Input<typeof fields>>

const listTypedStaff = ({rows = []}: StaffInput) =>
  rows.flatMap(({key, person: name, role}) => (name && role ? [{field: rowField('person', key), name, role}] : []))

const listTypedFiles = ({files = []}: StaffInput) =>
  files.flatMap(({key, file: name}) => (name ? [{field: rowField('file', key), name, accountId: key}] : []))

async function validateStaff(inviter: InviterContext, input: StaffInput): Promise<Problem[]> {
  const problems = (input.rows ?? [])
    .filter(({person, role}) => person && role === null)
    .map(({key}) => buildFieldError(rowField('role', key), 'form.required'))
  const names = [...listTypedStaff(input), ...listTypedFiles(input)]
  for (const typed of names) {
    const found = await findNamedOfficial(inviter, typed)
    if ('message' in found) problems.push(found)
  }
  return names.length + problems.length > 0 ? problems : [buildFieldError(rowField('person', 1), 'form.required')]
}

/** Lists the names of the Provincial Office's staff, who hold most roles. Any other name can be typed. */
async function listSuggestedNames(inviter: InviterContext): Promise<string[]> {
  const office = (await listInvitationOffices(inviter.db)).find(({kind}) => kind === 'provincial-office')
  const page = {offset: 0, limit: maxSuggestedNames}
  return office ? (await listInvitees(inviter, office, {page})).map(({name}) => name) : []
}

async function proposeRoles({db, clock}: Deps): Promise<Role[]> {
  const countHolders = async (role: Role) => (await listRoleHolderIds(db, role, clock.today())).length
  const roles: Role[] = []
  for (const role of usualRoles) if ((await countHolders(role)) === 0) roles.push(role)
  return (await countHolders('administrator')) < 2 ? [...roles, 'administrator'] : roles
}

export function staffRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const inviter = (ctx: Ctx): InviterContext => ({db, caller: ctx.state.caller, now: clock.now()})
  formGroup(router, deps, {messages: 'invitation', above: (_, t) => [accountsCrumb(t)]})('staff', {
    path: staffRolesPath,
    async load(ctx) {
      assertAccountAdministrator(ctx)
      return {unlinked: await listUnlinkedHrAccounts(db, clock.today())}
    },
    fields,
    adapt: async ({unlinked}, ctx) => ({
      rows: staffRows(await listSuggestedNames(inviter(ctx))),
      files: fileRows(unlinked),
    }),
    async suggest({unlinked}) {
      const files = await findOfficialsByName(
        db,
        null,
        unlinked.map(({name}) => name),
      )
      return Object.fromEntries([
        ...(await proposeRoles(deps)).map((role, at) => [rowField('role', at + 1), role]),
        ...unlinked.map(({id, name}) => [rowField('file', id), files.get(name)?.length === 1 ? name : null]),
      ])
    },
    view: 'form-rows',
    async model(_, {page, form}) {
      const rows = rowKeys.map((key) => ({
        list: [form.fields[rowField('role', key)], form.fields[rowField('person', key)]],
      }))
      return {...(await page()), rows, rest: form.list.filter(({name}) => !/^(role|person)-/.test(name))}
    },
    check: (input, _, ctx) => validateStaff(inviter(ctx), input),
    async questions(_, input) {
      const scopes = await proposeRoleScopes(db, null, clock.today())
      const term = {accountId: '', fromDay: clock.today(), toDay: null}
      const warnings = listTypedStaff(input).map(({role}) =>
        listDuplicateHolderWarnings(db, {...term, role, scopeId: scopes[role]?.unitId || null}),
      )
      return (await Promise.all(warnings)).flat()
    },
    async run(tx, _, input) {
      await linkHrAccounts(tx, listTypedFiles(input))
      return appointStaff(tx, listTypedStaff(input), input.reason)
    },
    respond: (slips, _, ctx) =>
      slips.some(({link}) => link)
        ? showAccountSlips(ctx, deps, slips, '/')
        : redirectAfterChange(ctx, '/accounts', {key: 'invitation.form.staff.said'}),
  })
}
