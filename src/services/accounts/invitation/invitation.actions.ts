import {type Deps, hasRole, type Role, type Tx, translator} from '#core'
import {conflict, isMailAddress} from '#lib'
import {buildAbsoluteMailUrl, queueMail} from '#services/mail'
import {readSetting} from '#services/settings'
import {fullName} from '#thai'
import {insertAccountWithAuditEvent} from '../account/account.actions.ts'
import {type CreatedPasswordLink, insertPasswordLinkWithAuditEvent} from '../link/account-link.actions.ts'
import {passwordLinkExpiry} from '../link/account-link.ts'
import {grantRole} from '../role-grant/role-grant.actions.ts'
import {lockUnrevokedGrants} from '../role-grant/role-grant.store.ts'
import {grantState, provincialHrRoles, toRoleMessages} from '../role-grant/role-grant.ts'
import {findOfficialWithoutAccountById, loadTakenAccountNames} from './invitation.store.ts'
import {generateAccountName, type Invitee, invitationValidityDays, maxInvitees} from './invitation.ts'

/** An official selected for invitation, with the roles to grant over that official's own office. */
export type SelectedInvitee = {person: Invitee; roles: readonly Role[]}

/**
 * The result of inviting one person. `link` is the password setup link. It is null if the person already uses an
 * account, which then only receives the new roles.
 */
export type AccountSlip = {
  person: {name: string; office: {name: string}}
  roles: readonly Role[]
  accountName: string
  link: CreatedPasswordLink | null
  mailed: boolean
  waitingRoles: number
}

type InvitationOptions = {byMail: boolean; reason: string | null}

/**
 * Invites officials: creates missing accounts, issues a password setup link to everyone who has never signed in, and
 * grants the selected roles.
 * @throws Refusal conflict if the selection is empty or too large; forbidden
 */
export async function inviteOfficials(
  tx: Tx,
  deps: Deps,
  chosen: readonly SelectedInvitee[],
  terms: InvitationOptions,
): Promise<AccountSlip[]> {
  if (chosen.length === 0) throw conflict('invitation.problem.nobody')
  if (chosen.length > maxInvitees)
    throw conflict('invitation.problem.tooMany', {count: chosen.length, most: maxInvitees})
  const taken = await loadTakenAccountNames(tx.db)
  const invited: AccountSlip[] = []
  for (const {person, roles} of chosen) {
    tx.require('make', 'Invitation', person)
    const accountName = person.accountName ?? generateAccountName(person.email, taken)
    taken.add(accountName)
    const account = {accountName, name: person.name, officialId: person.id, lang: 'th' as const}
    const accountId = person.accountId ?? (await insertAccountWithAuditEvent(tx, account))
    const link =
      person.state === 'used'
        ? null
        : await insertPasswordLinkWithAuditEvent(tx, accountId, passwordLinkExpiry(tx.now, invitationValidityDays))
    const waitingRoles = await grantMissingRoles(tx, accountId, {person, roles}, terms.reason)
    // Never email the password setup link of an account that has a role. HR staff can edit the email address in a
    // personnel file, and could otherwise have the link sent to themselves.
    const mayMail = terms.byMail && person.isPlain && roles.length === 0
    const mailed =
      mayMail && link !== null && (await queueInvitationMail(tx, deps, person, {accountId, accountName}, link))
    invited.push({person, roles, accountName, link, mailed, waitingRoles})
  }
  // Invitations by HR raise no alert, because HR can already read these personnel files and cannot grant roles.
  if (!hasRole(tx.actor, ...provincialHrRoles) || hasRole(tx.actor, 'administrator')) raiseInvitationAlert(tx, invited)
  return invited
}

/** Creates the password setup link for a printed invitation. The link works only after a second person confirms it. */
export const issueWaitingLink = (tx: Tx, accountId: string) =>
  insertPasswordLinkWithAuditEvent(tx, accountId, passwordLinkExpiry(tx.now, invitationValidityDays), {
    alwaysWaits: true,
  })

/**
 * Creates an account for somebody whom a department wants to invite, such as a committee member. The person who prints
 * the slip could use it, so its link waits for an oversight officer, and no alert is needed.
 * @returns null if the official has left the service or already has an account, which is never touched
 * @throws Refusal forbidden
 */
export async function requestInvitation(
  tx: Tx,
  {name, officialId}: {name: string; officialId: string | null},
  from: {unitId: string; name: string},
): Promise<AccountSlip | null> {
  tx.require('request', 'Invitation', {unitId: from.unitId})
  const official = officialId === null ? null : await findOfficialWithoutAccountById(tx.db, officialId)
  if (official === undefined) return null
  const accountName = generateAccountName(official?.email ?? null, await loadTakenAccountNames(tx.db))
  const accountId = await insertAccountWithAuditEvent(tx, {
    accountName,
    name: official ? fullName(official) : name,
    officialId,
    lang: 'th',
  })
  const link = await issueWaitingLink(tx, accountId)
  return {person: {name, office: from}, roles: [], accountName, link, mailed: false, waitingRoles: 0}
}

const maxNamesInAlert = 20

/**
 * Raises one alert to the oversight officers for the whole batch of invitations. Anyone who has a printed invitation
 * can set that account's password and read the official's personnel file.
 */
function raiseInvitationAlert(tx: Tx, invited: readonly AccountSlip[]): void {
  const names = invited.slice(0, maxNamesInAlert).map(({person}) => person.name)
  if (invited.length > maxNamesInAlert) names.push('…')
  const offices = [...new Set(invited.map(({person}) => person.office.name))]
  const roles = toRoleMessages(invited.flatMap((each) => each.roles))
  const values = {count: invited.length, names, offices, roles: roles.length > 0 ? roles : '-'}
  const alert = {key: 'identity.alert.invited', values}
  tx.record({type: 'identity.account.invited-others', subject: 'Account', subjectId: tx.actor.accountId ?? '', alert})
}

/**
 * Grants the selected roles that the account does not yet have over its office.
 * @returns how many of the selected roles await a second person's confirmation
 */
async function grantMissingRoles(tx: Tx, accountId: string, {person, roles}: SelectedInvitee, reason: string | null) {
  if (roles.length === 0) return 0
  const scopeId = person.office.id
  const loadGrants = async () =>
    (await lockUnrevokedGrants(tx.db, accountId)).filter(
      (grant) => roles.includes(grant.role) && grant.scopeId === scopeId && grantState(grant, tx.today) !== 'ended',
    )
  const before = await loadGrants()
  for (const role of roles.filter((each) => !before.some((grant) => grant.role === each)))
    await grantRole(
      tx,
      accountId,
      {role, scopeKind: 'unit', scopeId, fromDay: tx.today, toDay: null, reason},
      {inBatch: true},
    )
  return (await loadGrants()).filter((grant) => grantState(grant, tx.today) === 'waiting').length
}

async function queueInvitationMail(
  tx: Tx,
  deps: Deps,
  {name, email}: Invitee,
  {accountId, accountName}: {accountId: string; accountName: string},
  {token, expiresAt}: CreatedPasswordLink,
): Promise<boolean> {
  if (email === null || !isMailAddress(email)) return false
  const t = translator('th')
  const office = await readSetting(tx.db, 'office.name', tx.today)
  const phone = await readSetting(tx.db, 'office.phone', tx.today)
  const text = [
    t('invitation.mail.text', {name, office, accountName, expiresAt}),
    buildAbsoluteMailUrl(deps, `/links/${token}`),
    phone ? `${office}\n${t('invitation.mail.phone', {phone})}` : office,
  ].join('\n\n')
  const content = {subject: t('invitation.mail.subject', {office}), text, until: expiresAt}
  return (await queueMail(tx, deps, {to: {accountId, address: email}, ...content})) !== null
}
