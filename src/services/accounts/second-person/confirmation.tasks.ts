import {pluckIds} from '#lib'
import {buildSummaryTask, loadTaskItems, type TaskLoader} from '#services/tasks'
import {accountNames} from '../account/account.store.ts'
import {invitationConfirmationPath} from '../invitation/invitation.ts'
import {listWaitingInvitations} from '../invitation/waiting-invitations.ts'
import {listPasswordLinksToConfirm} from '../link/account-link.store.ts'
import {factorResetPath} from '../mfa/mfa.ts'
import {listFactorResetsToConfirm} from '../mfa/reset.store.ts'
import {listRoleGrantsToConfirm} from '../role-grant/role-grant.store.ts'

/** Lists the roles, password resets and second-factor resets that wait for the reader's confirmation. */
export const confirmationTasks: TaskLoader = async ({db, clock}, {ability}) => {
  const [grants, links, resets] = await Promise.all([
    listRoleGrantsToConfirm(db, ability, clock.today()),
    listPasswordLinksToConfirm(db, ability, clock),
    listFactorResetsToConfirm(db, ability, clock),
  ])
  const accountIds = [...grants, ...links, ...resets].map(({accountId}) => accountId)
  const named = await loadTaskItems(accountIds.length, async () => {
    const names = await accountNames(db, accountIds)
    const invitations = links.length > 1 ? pluckIds(await listWaitingInvitations({db, clock}, ability)) : []
    const about = (key: string, accountId: string, values = {}) => ({
      key,
      values: {name: names.get(accountId) ?? '', ...values},
    })
    return [
      ...grants.map(({id, accountId, role}) => ({
        about: about('identity.grantToConfirm', accountId, {role}),
        form: `/accounts/grants/${id}`,
      })),
      ...links.map(({id, accountId}) => ({
        about: about('identity.link.sentence', accountId),
        form: invitations.includes(id) ? invitationConfirmationPath : `/accounts/links/${id}`,
      })),
      ...resets.map(({id, accountId}) => ({
        about: about('factor.reset.sentence', accountId),
        form: factorResetPath(id),
      })),
    ]
  })
  return buildSummaryTask('identity.confirmation.tile', accountIds.length, '/accounts/confirmations', {
    notice: 'decide',
    ...named,
  })
}
