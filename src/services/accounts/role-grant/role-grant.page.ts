import {type Ability, can, type Deps, recordKinds, type Translate, translator} from '#core'
import {newId, notFound} from '#lib'
import {formatDay, formatInstant, type Lang} from '#thai'
import {type Ctx, callout, fact, formModel, loadRecordPanels, translatorFor} from '#web'
import {accountById, accountNames} from '../account/account.store.ts'
import {loadAccountTimeline} from '../history.ts'
import {personById, unitNames} from '../official/person.store.ts'
import {canRejectRoleGrant} from '../second-person/second-person.ts'
import {buildStalledRequestsCallout, listStalledAccountRequests} from '../second-person/stalled-requests.ts'
import type {RoleGrantTable} from '../tables.ts'
import {loadRolesByAccount} from './role-grant.store.ts'
import {type GrantState, getGrantEndDate, grantState} from './role-grant.ts'
import {listDuplicateHolderWarnings} from './two-holders.ts'
import {listUnusualScopeWarnings} from './usual-scope.store.ts'

const tones: Record<GrantState, string> = {
  'in-force': 'good',
  waiting: 'attention',
  coming: 'info',
  ended: 'neutral',
  revoked: 'neutral',
  refused: 'neutral',
}

const isOver = (state: GrantState) => state === 'ended' || state === 'revoked' || state === 'refused'

/** Builds the display rows of role grants: role, scope, period, status, and who granted, confirmed or revoked each. */
export async function buildGrantRows(
  deps: Pick<Deps, 'db' | 'clock' | 'modules'>,
  ability: Ability,
  grants: RoleGrantTable[],
  lang: Lang,
) {
  const names = await loadAccountAndScopeNames(deps, grants, lang)
  const t = translator(lang)
  return grants.map((grant) => {
    const state = grantState(grant, deps.clock.today())
    const lastDay = getGrantEndDate(grant)
    const wasNeverHeld = state === 'refused' || (lastDay !== null && lastDay < grant.fromDay)
    const by =
      grant.waived === 'first-run' ? t('identity.grant.byNobody') : formatActorName(names.accounts, grant.grantedBy, t)
    return {
      id: grant.id,
      href: `/accounts/grants/${grant.id}`,
      role: t(`role.${grant.role}`),
      where:
        grant.scopeKind === 'everywhere'
          ? t('identity.grant.everywhere')
          : (names.scopes.get(grant.scopeId ?? '') ?? null),
      accountId: grant.accountId,
      account: names.accounts.get(grant.accountId) ?? null,
      fromDay: grant.fromDay,
      toDay: grant.toDay,
      lastDay: wasNeverHeld ? null : lastDay,
      wasNeverHeld,
      state: {label: t(`identity.grant.state.${state}`), tone: tones[state]},
      over: isOver(state),
      grantedBy: by,
      grantedAt: grant.grantedAt,
      confirmedBy: grant.confirmedAt === null ? null : formatActorName(names.accounts, grant.confirmedBy, t),
      confirmedAt: grant.confirmedAt,
      revokedBy: grant.revokedAt === null ? null : formatActorName(names.accounts, grant.revokedBy, t),
      revokedAt: grant.revokedAt,
      waived: grant.waived === null ? null : t(`identity.waived.${grant.waived}`),
      reason: grant.reason,
      version: grant.version,
      can: {
        confirm: state === 'waiting' && can(ability, 'confirm', 'RoleGrant', grant),
        revoke: ['waiting', 'coming', 'in-force'].includes(state) && can(ability, 'revoke', 'RoleGrant', grant),
      },
    }
  })
}

export type GrantRow = Awaited<ReturnType<typeof buildGrantRows>>[number]

/**
 * Builds a warning that lists an account's current roles granted over an unexpected type of unit, such as an agency
 * role granted over the whole province. Each item links to its role assignment. Returns null if there are none.
 */
export async function buildUnusualRoleScopeWarning({db, clock}: Deps, grants: RoleGrantTable[], t: Translate) {
  const current = grants.filter((grant) => grant.scopeKind === 'unit' && !isOver(grantState(grant, clock.today())))
  const items = []
  for (const {id, role, scopeId} of current)
    for (const {key, values} of await listUnusualScopeWarnings(db, role, scopeId))
      items.push({text: `${t(`role.${role}`)} · ${t(key, values)}`, href: `/accounts/grants/${id}`})
  return items.length > 0 ? {...callout('attention', t('identity.grant.scope.title')), items} : null
}

/** Only units and committees are named as scopes, because an administrator may not read the title of an audit. */
async function loadAccountAndScopeNames(deps: Pick<Deps, 'db' | 'modules'>, grants: RoleGrantTable[], lang: Lang) {
  const ids = grants.flatMap((grant) => [grant.accountId, grant.grantedBy, grant.confirmedBy, grant.revokedBy])
  const listScopeIds = (kind: string) => grants.flatMap(({scopeKind, scopeId}) => (scopeKind === kind && scopeId) || [])
  const committeeIds = listScopeIds('committee')
  const committees =
    committeeIds.length > 0 && (await recordKinds(deps).get('Committee')?.names?.(deps.db, committeeIds, lang))
  return {
    accounts: await accountNames(deps.db, ids),
    scopes: new Map([...(await unitNames(deps.db, listScopeIds('unit'))), ...(committees || [])]),
  }
}

/** Returns the display name of the account that acted. A null `id` means the server console. */
export const formatActorName = (names: Map<string, string>, id: string | null, t: (key: string) => string): string =>
  id === null ? t('identity.grant.byConsole') : (names.get(id) ?? t('identity.grant.byUnknown'))

/**
 * Builds `GET /accounts/grants/:id`: the role grant, who granted and confirmed it, and the actions available to the
 * user.
 */
export async function grantPage(ctx: Ctx, deps: Deps, grant: RoleGrantTable) {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const [row] = await buildGrantRows(deps, ability, [grant], ctx.state.lang)
  const account = await accountById(deps.db, grant.accountId)
  if (!row || !account) throw notFound()
  const person = account.officialId === null ? null : await personById(deps.db, account.officialId)
  const others = (await loadRolesByAccount(deps.db, [account.id], deps.clock.today())).get(account.id) ?? []
  const warnings = row.over ? [] : await listDuplicateHolderWarnings(deps.db, grant)
  const twoHolders = warnings.map(({key, values}) => t(key, values)).join(' ')
  const [unusual] =
    row.over || grant.scopeKind !== 'unit' ? [] : await listUnusualScopeWarnings(deps.db, grant.role, grant.scopeId)
  const mayOpen = can(ability, 'create', 'Account', {})
  return {
    title: t('identity.grant.sentence', {role: row.role, name: account.name}),
    crumbs: [buildParentCrumb(ctx, account, mayOpen), {label: t('identity.grant.one'), href: null}],
    ...row,
    stalled: buildStalledRequestsCallout(
      (await listStalledAccountRequests(deps, account.id)).filter(({href}) => href === row.href),
      t,
    ),
    twoHolders: twoHolders ? callout('attention', t('identity.twoHolders.title'), twoHolders) : null,
    unusualScope: unusual
      ? callout('attention', t('identity.grant.scope.title'), t(unusual.key, unusual.values))
      : null,
    isCorrectable:
      ['ended', 'revoked'].includes(grantState(grant, deps.clock.today())) &&
      can(ability, 'revoke', 'RoleGrant', grant),
    isRefusable: grant.waived !== null && (await canRejectRoleGrant(deps.db, ability, grant)),
    facts: [
      fact(t('identity.account.name'), account.name, {
        href: mayOpen ? `/accounts/${account.id}` : null,
        note: account.accountName,
      }),
      fact(t('identity.account.person'), person?.name ?? null, {
        note: person ? [person.post, person.unit].filter(Boolean).join(' · ') : null,
      }),
      fact(t('identity.grant.role'), row.role),
      fact(t('identity.grant.unit'), row.where),
      fact(
        t('identity.grant.otherRoles'),
        others
          .filter((role) => role !== grant.role)
          .map((role) => t(`role.${role}`))
          .join(', ') || null,
      ),
      fact(
        t('identity.account.lastSignIn'),
        account.lastSignInAt
          ? formatInstant(account.lastSignInAt, ctx.state.lang)
          : t('identity.account.neverSignedIn'),
      ),
    ],
    word: buildGrantFacts(row, ctx.state.lang),
    confirm: row.can.confirm
      ? {
          action: `/accounts/grants/${grant.id}/confirmation`,
          form: formModel({fields: [], submission: newId(), version: grant.version}, {}, [], t),
        }
      : null,
    panels: await loadRecordPanels(deps, ctx.state.caller, {subject: 'RoleGrant', id: grant.id}, ctx.state.lang),
    history: await loadAccountTimeline(deps.db, [['RoleGrant', grant.id]], ctx.state.lang),
  }
}

/**
 * Builds the parent breadcrumb of a grant page: the grantee's account, the user's own account, or the list of
 * confirmations.
 */
function buildParentCrumb(ctx: Ctx, {id, name}: {id: string; name: string}, mayOpen: boolean) {
  const t = translatorFor(ctx)
  if (mayOpen) return {label: name, href: `/accounts/${id}`}
  if (id === ctx.state.account?.id) return {label: t('layout.account'), href: '/account'}
  return {label: t('identity.confirmation.many'), href: '/accounts/confirmations'}
}

/** Builds the details shown for a role assignment: its period, its reason, and who granted, confirmed or revoked it. */
function buildGrantFacts(row: GrantRow, lang: Lang) {
  const t = translator(lang)
  const at = (instant: string | null) => (instant === null ? null : formatInstant(instant, lang))
  const noDay = t(row.wasNeverHeld ? 'identity.grant.neverHeld' : 'identity.grant.noEnd')
  const until = row.lastDay === null ? noDay : formatDay(row.lastDay, lang, 'short')
  return [
    fact(t('identity.grant.fromDay'), formatDay(row.fromDay, lang, 'short')),
    fact(t('identity.grant.toDay'), until),
    fact(t('identity.grant.grantedBy'), row.grantedBy, {note: at(row.grantedAt)}),
    ...(row.reason === null ? [] : [fact(t('identity.grant.reason'), row.reason)]),
    ...(row.waived === null ? [] : [fact(t('identity.grant.second'), row.waived)]),
    ...(row.confirmedBy === null
      ? []
      : [fact(t('identity.grant.second'), row.confirmedBy, {note: at(row.confirmedAt)})]),
    ...(row.revokedBy === null ? [] : [fact(t('identity.grant.revokedBy'), row.revokedBy, {note: at(row.revokedAt)})]),
  ]
}
