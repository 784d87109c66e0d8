// The first head of HR is named in the office setup form, as the first administrator is on the setup page.
import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {createAccount} from '../account/account.actions.ts'
import type {AccountSlip} from '../invitation/invitation.actions.ts'
import {loadTakenAccountNames} from '../invitation/invitation.store.ts'
import {generateAccountName, invitationValidityDays} from '../invitation/invitation.ts'
import {insertPasswordLinkWithAuditEvent} from '../link/account-link.actions.ts'
import {passwordLinkExpiry} from '../link/account-link.ts'
import {insertGrantWithAuditEvent} from '../role-grant/role-grant.actions.ts'
import {canCreateFirstHrHead} from '../second-person/second-person.store.ts'

/**
 * Creates the account and role of the first head of HR. There is no alert, because there is no record to protect yet
 * and nobody to tell. The role is marked for good as granted during setup.
 * @throws Refusal conflict once there is a personnel file or any role but the administrator's; invalid; forbidden
 */
export async function createFirstHrHead(
  tx: Tx,
  province: {id: string; name: string},
  {name, accountName: typed}: {name: string; accountName: string | null},
): Promise<AccountSlip> {
  if (!(await canCreateFirstHrHead(tx.db))) throw conflict('refusal.changed')
  const taken = await loadTakenAccountNames(tx.db)
  if (typed !== null && taken.has(typed)) throw invalidField('hrAccountName', 'identity.account.nameTaken')
  const accountName = typed ?? generateAccountName(null, taken)
  const accountId = await createAccount(tx, {accountName, name, officialId: null, lang: 'th'})
  const link = await insertPasswordLinkWithAuditEvent(tx, accountId, passwordLinkExpiry(tx.now, invitationValidityDays))
  const grant = {
    role: 'hr-head',
    scopeKind: 'unit',
    scopeId: province.id,
    fromDay: tx.today,
    toDay: null,
    reason: null,
  } as const
  tx.require('grant', 'RoleGrant', {...grant, accountId})
  await insertGrantWithAuditEvent(tx, accountId, grant, {awaitsSecond: 0, waived: 'first-run'})
  return {person: {name, office: province}, roles: [grant.role], accountName, link, mailed: false, waitingRoles: 0}
}
