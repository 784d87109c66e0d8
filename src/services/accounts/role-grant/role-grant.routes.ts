import {can, type Deps, type Translate, type Tx} from '#core'
import {forbidden, invalid, orNotFound, pluckIds} from '#lib'
import {
  type Ctx,
  type FormViewContext,
  field,
  formGroup,
  type Input,
  idParam,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {optionalText} from '#web/fields'
import {accessRemovalFields, buildRoleRemovalWidgets, reasonField} from '../account/account.fields.ts'
import {accountCrumbs} from '../account/account.page.ts'
import {loadRequestedAccount} from '../account/account.routes.ts'
import type {Account} from '../account/account.store.ts'
import {buildAccountFormView} from '../form-page.ts'
import {listOpenUnitNames, personById} from '../official/person.store.ts'
import {canRejectRoleGrant} from '../second-person/second-person.ts'
import type {RoleGrantTable} from '../tables.ts'
import {confirmGrant, grantRole, rejectRoleGrant, revokeGrant} from './role-grant.actions.ts'
import {buildGrantRows, grantPage} from './role-grant.page.ts'
import {findVisibleGrant, listVisibleAccountGrants} from './role-grant.store.ts'
import {
  getRoleScopeKind,
  grantableRoles,
  grantState,
  isPrivilegedRole,
  validateGrantEndDate,
  validateRoleGrant,
} from './role-grant.ts'
import {checkSignaturesAfterEndDate} from './signed-after.store.ts'
import {listDuplicateHolderWarnings} from './two-holders.ts'
import {listUnusualScopeWarnings, proposeRoleScopes} from './usual-scope.store.ts'

const roleOptions = (t: Translate) =>
  grantableRoles.map((role) => ({
    value: role,
    label: t(isPrivilegedRole(role) ? 'identity.grant.powerfulRole' : 'identity.grant.plainRole', {
      role: t(`role.${role}`),
    }),
  }))

export const grantFields = {
  role: field.select(grantableRoles, 'role', {
    label: 'identity.grant.role',
    help: 'identity.grant.roleHelp',
    options: roleOptions,
  }),
  unitId: field.custom({kind: 'select', label: 'identity.grant.unit'}, optionalText(26)),
  fromDay: field.date({label: 'identity.grant.fromDay'}),
  toDay: field.date({label: 'identity.grant.toDay', help: 'identity.grant.toDayHelp', optional: true}),
  reason: field.textarea(2000, {label: 'identity.grant.reason', help: 'identity.grant.reasonHelp', rows: 3}),
}

/**
 * Builds the grant form's widgets: the selectable units, and the unit that is prefilled for this official when each
 * role is chosen.
 */
export async function buildRoleGrantFormWidgets({db, clock}: Deps, officialId: string | null) {
  const options = (await listOpenUnitNames(db, clock.today())).map(({id, name}) => ({value: id, label: name}))
  return {
    role: {fills: await proposeRoleScopes(db, officialId, clock.today())},
    unitId: {options, help: options.length > 0 ? 'identity.grant.unitHelp' : 'identity.grant.noUnits'},
  }
}

/**
 * Lists the warnings that the administrator must confirm before a role is granted. `accountId` is empty for a new
 * account.
 */
export const listGrantWarnings = async ({db}: Deps, accountId: string, input: Input<typeof grantFields>) => [
  ...(await listUnusualScopeWarnings(db, input.role, input.unitId)),
  ...(await listDuplicateHolderWarnings(db, {...input, accountId, scopeId: input.unitId})),
]

export async function grantRoleFromForm(tx: Tx, accountId: string, input: Input<typeof grantFields>): Promise<void> {
  const problems = validateRoleGrant(input, pluckIds(await listOpenUnitNames(tx.db, tx.today)))
  if (problems.length > 0) throw invalid(problems)
  const {unitId, ...grant} = input
  const scopeKind = getRoleScopeKind(grant.role)
  await grantRole(tx, accountId, {...grant, scopeKind, scopeId: scopeKind === 'unit' ? unitId : null})
}

/** The pages for granting a role, and for deciding about a grant. */
export function roleGrantRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'identity.grant'})('new', {
    path: '/accounts/:id/grants/new',
    postTo: '/accounts/:id/grants',
    load: (ctx) => loadGrantee(ctx, deps),
    fields: grantFields,
    widgets: ({officialId}) => buildRoleGrantFormWidgets(deps, officialId),
    values: () => ({fromDay: deps.clock.today()}),
    questions: ({id}, input) => listGrantWarnings(deps, id, input),
    view: 'accounts/role-grant/form',
    model: (account, shown, ctx) => newGrantPage(ctx, deps, account, shown),
    run: (tx, {id}, input) => grantRoleFromForm(tx, id, input),
    redirect: (_, {id}) => `/accounts/${id}`,
    flash: (_, {name}) => ({key: 'identity.grant.said.made', values: {name}}),
    created: true,
  })
  router.get('/accounts/grants/:id', async (ctx) => {
    const page = await grantPage(ctx, deps, await loadRequestedGrant(ctx, deps))
    show(ctx, deps, 'accounts/role-grant/show', page)
  })

  // After a decision, the second person returns to the pending confirmations. After a revocation, the administrator
  // returns to the account.
  const form = formGroup(router, deps, {
    messages: 'identity.grant',
    flashOf: (name) => `identity.grant.said.${name}`,
    load: (ctx) => loadRequestedGrant(ctx, deps),
    back: () => '/accounts/confirmations',
  })
  const withReason = (verb: 'refusal' | 'revocation') => ({
    path: `/accounts/grants/:id/${verb}`,
    fields: {reason: reasonField},
    requireVersion: true as const,
    version: ({version}: RoleGrantTable) => version,
    view: 'accounts/role-grant/reason',
    async model(grant: RoleGrantTable, shown: FormViewContext, ctx: Ctx) {
      // The permission is checked here and not in `load`, which also runs for POST. A user loses this permission once
      // someone has decided on the role assignment. A form submitted after that should get the error 'already decided'
      // instead of 'forbidden'.
      const {ability} = ctx.state.caller
      const may =
        verb === 'refusal'
          ? await canRejectRoleGrant(deps.db, ability, grant)
          : can(ability, 'revoke', 'RoleGrant', grant)
      if (!may) throw forbidden()
      return reasonPage(ctx, deps, grant, verb, shown)
    },
  })
  form('confirmed', {
    postTo: '/accounts/grants/:id/confirmation',
    requireVersion: true,
    run: (tx, {id}, _, {version}) => confirmGrant(tx, id, {version}),
  })
  form('refused', {
    ...withReason('refusal'),
    run: (tx, {id}, input, {version}) => rejectRoleGrant(tx, id, {...input, version}),
  })
  form('revoked', {
    ...withReason('revocation'),
    fields: {
      lastDay: field.plannedDay({label: 'identity.grant.lastDay', help: 'identity.grant.lastDayHelp', optional: true}),
      isMistake: field.checkbox({label: 'identity.grant.isMistake'}),
      ...accessRemovalFields,
    },
    check: (input, grant) => validateGrantEndDate(grant, input, deps.clock.today()),
    questions: (grant, {lastDay}) =>
      checkSignaturesAfterEndDate(deps.db, {...grant, office: grant.role, mandateId: null}, lastDay),
    widgets: (grant, _t, _ctx, state) =>
      buildRoleRemovalWidgets(grantState(grant, deps.clock.today()) === 'waiting' ? [] : [grant.role], state),
    run: (tx, {id}, input, {version}) => revokeGrant(tx, id, {...input, version}),
    redirect: (_, {accountId}) => `/accounts/${accountId}`,
  })
}

async function loadGrantee(ctx: Ctx, deps: Deps) {
  const account = await loadRequestedAccount(ctx, deps)
  if (account.id === ctx.state.account?.id) throw forbidden('identity.grant.notSelf')
  if (!can(ctx.state.caller.ability, 'grant', 'RoleGrant', {accountId: account.id})) throw forbidden()
  return account
}

async function loadRequestedGrant(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const grant = orNotFound(await findVisibleGrant(deps.db, ability, idParam(ctx)))
  if (!can(ability, 'read', 'RoleGrant', grant)) throw forbidden()
  return grant
}

async function newGrantPage(ctx: Ctx, deps: Deps, account: Account, shown: FormViewContext) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const person = account.officialId === null ? null : await personById(deps.db, account.officialId)
  const grants = await listVisibleAccountGrants(deps.db, caller.ability, account.id)
  return {
    ...buildAccountFormView(t('identity.grant.new'), accountCrumbs(account, t), shown, t),
    action: `/accounts/${account.id}/grants`,
    back: `/accounts/${account.id}`,
    submit: t('identity.grant.submit'),
    lead: t('identity.grant.newLead', {name: account.name}),
    person: person ? {name: person.name, unit: person.unit} : null,
    held: (await buildGrantRows(deps, caller.ability, grants, lang)).filter(({over}) => !over),
  }
}

async function reasonPage(ctx: Ctx, deps: Deps, grant: RoleGrantTable, verb: string, shown: FormViewContext) {
  const t = translatorFor(ctx)
  const [row] = await buildGrantRows(deps, ctx.state.caller.ability, [grant], ctx.state.lang)
  const back = `/accounts/grants/${grant.id}`
  const name = t('identity.grant.sentence', {role: row?.role ?? '', name: row?.account ?? ''})
  return {
    ...buildAccountFormView(t(`identity.grant.${verb}.title`), [{label: name, href: back}], shown, t),
    lead: name,
    follows: t(`identity.grant.${verb}.follows`),
    action: `${back}/${verb}`,
    back,
    submit: t(`identity.grant.${verb}.submit`),
  }
}
