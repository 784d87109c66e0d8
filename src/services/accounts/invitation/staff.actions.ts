// Gives several officials their accounts and roles at once. Every role and slip waits for a second person, so nothing
// here raises an alert.
import type {Role, Tx} from '#core'
import {invalid, type Problem, pluckIds} from '#lib'
import {buildFieldError} from '#web/fields'
import {insertAccountWithAuditEvent, linkAccountToOfficial} from '../account/account.actions.ts'
import {findOfficialsByName, formatNameWithPositionNumber} from '../official/name-search.store.ts'
import {listUnlinkedHrAccounts} from '../official/person.store.ts'
import {grantRole} from '../role-grant/role-grant.actions.ts'
import {lockUnrevokedGrants} from '../role-grant/role-grant.store.ts'
import {getRoleScopeKind, grantState} from '../role-grant/role-grant.ts'
import {proposeRoleScopes} from '../role-grant/usual-scope.store.ts'
import {type AccountSlip, issueWaitingLink} from './invitation.actions.ts'
import {type InviterContext, listInvitationOffices, listInvitees, loadTakenAccountNames} from './invitation.store.ts'
import {generateAccountName, type Invitee} from './invitation.ts'

/** A name as it was typed, with the form field that holds it. */
type TypedName = {field: string; name: string}

/**
 * Finds the serving official whom a name means.
 * @returns the official, or the error for a name that is unknown, ambiguous or the user's own
 */
export async function findNamedOfficial(inviter: InviterContext, {field, name}: TypedName): Promise<Invitee | Problem> {
  const namesakes = (await findOfficialsByName(inviter.db, null, [name])).get(name) ?? []
  const found: Invitee[] = []
  for (const office of await listInvitationOffices(inviter.db))
    if (namesakes.some(({unitId}) => office.unitIds.includes(unitId)))
      found.push(...(await listInvitees(inviter, office, {ids: pluckIds(namesakes)})))
  if (found.length < 2) return found[0] ?? buildFieldError(field, 'invitation.problem.notInRegister', {name})
  const posts = namesakes.map(formatNameWithPositionNumber).join(', ')
  return buildFieldError(field, 'invitation.problem.severalCalled', {name, posts})
}

async function requireNamedOfficial(tx: Tx, typed: TypedName): Promise<Invitee> {
  const found = await findNamedOfficial(tx, typed)
  if ('message' in found) throw invalid([found])
  return found
}

/**
 * Links HR's accounts, which were created before the register was imported, to their owners' files.
 * @throws Refusal invalid at the name's field
 */
export async function linkHrAccounts(tx: Tx, files: readonly (TypedName & {accountId: string})[]): Promise<void> {
  const unlinked = pluckIds(await listUnlinkedHrAccounts(tx.db, tx.today))
  for (const file of files.filter(({accountId}) => unlinked.includes(accountId))) {
    const {id: officialId, accountName: name} = await requireNamedOfficial(tx, file)
    if (name !== null) throw invalid([buildFieldError(file.field, 'identity.account.personTaken', {name})])
    await linkAccountToOfficial(tx, file.accountId, {officialId})
  }
}

/**
 * Grants each named official a role over its usual scope, and creates the missing accounts with their slips.
 * @throws Refusal invalid at a name's field; forbidden
 */
export async function appointStaff(tx: Tx, rows: readonly (TypedName & {role: Role})[], reason: string | null) {
  const named = []
  for (const row of rows) named.push({...row, person: await requireNamedOfficial(tx, row)})
  const taken = await loadTakenAccountNames(tx.db)
  const slips: AccountSlip[] = []
  for (const own of Map.groupBy(named, ({person}) => person.id).values()) {
    const person = own[0]?.person as Invitee
    tx.require('make', 'Invitation', person)
    const accountName = person.accountName ?? generateAccountName(person.email, taken)
    taken.add(accountName)
    const account = {accountName, name: person.name, officialId: person.id, lang: 'th' as const}
    const accountId = person.accountId ?? (await insertAccountWithAuditEvent(tx, account))
    const scopes = await proposeRoleScopes(tx.db, person.id, tx.today)
    for (const {field, role} of own) {
      const scopeKind = getRoleScopeKind(role)
      const scopeId: string | null = scopes[role]?.unitId || null
      if (scopeKind === 'unit' && scopeId === null)
        throw invalid([buildFieldError(field, 'invitation.problem.noScope')])
      const currentGrants = (await lockUnrevokedGrants(tx.db, accountId)).filter(
        (grant) => grantState(grant, tx.today) !== 'ended',
      )
      if (currentGrants.some((grant) => grant.role === role && grant.scopeId === scopeId))
        throw invalid([buildFieldError(field, 'identity.grant.hasAlready')])
      await grantRole(
        tx,
        accountId,
        {role, scopeKind, scopeId, fromDay: tx.today, toDay: null, reason},
        {alwaysWaits: true},
      )
    }
    const link = person.state === 'used' ? null : await issueWaitingLink(tx, accountId)
    slips.push({person, roles: own.map(({role}) => role), accountName, link, mailed: false, waitingRoles: own.length})
  }
  return slips
}
