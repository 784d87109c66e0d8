// The role grants, password setup links and second-factor resets that await the reader's confirmation, oldest first.
import {canSome} from '#core'
import {defineList, instantValues, type ListRequest, notApplicable} from '#services/lists'
import {accountNames} from '../account/account.store.ts'
import {invitationConfirmationPath} from '../invitation/invitation.ts'
import {listWaitingInvitations} from '../invitation/waiting-invitations.ts'
import {listPasswordLinksToConfirm} from '../link/account-link.store.ts'
import {factorResetPath} from '../mfa/mfa.ts'
import {listFactorResetsToConfirm} from '../mfa/reset.store.ts'
import {buildGrantRows, formatActorName} from '../role-grant/role-grant.page.ts'
import {listRoleGrantsToConfirm} from '../role-grant/role-grant.store.ts'

type WaitingRequest = {href: string; what: string; where: string | null; by: string; at: string}

async function listWaitingRequests({deps, ability, today, lang, t}: ListRequest): Promise<WaitingRequest[]> {
  const {db, clock} = deps
  const grants = await buildGrantRows(deps, ability, await listRoleGrantsToConfirm(db, ability, today), lang)
  const links = await listPasswordLinksToConfirm(db, ability, clock)
  const resets = await listFactorResetsToConfirm(db, ability, clock)
  const names = await accountNames(
    db,
    [...links, ...resets].flatMap(({accountId, createdBy}) => [accountId, createdBy]),
  )
  return [
    ...grants.map((grant) => ({
      href: grant.href,
      what: t('identity.grant.sentence', {role: grant.role, name: grant.account ?? ''}),
      where: grant.where,
      by: grant.grantedBy,
      at: grant.grantedAt,
    })),
    ...links.map((link) => ({
      href: `/accounts/links/${link.id}`,
      what: t('identity.link.sentence', {name: formatActorName(names, link.accountId, t)}),
      where: null,
      by: formatActorName(names, link.createdBy, t),
      at: link.createdAt,
    })),
    ...resets.map((reset) => ({
      href: factorResetPath(reset.id),
      what: t('factor.reset.sentence', {name: formatActorName(names, reset.accountId, t)}),
      where: null,
      by: formatActorName(names, reset.createdBy, t),
      at: reset.createdAt,
    })),
  ].sort((a, b) => (a.at < b.at ? -1 : 1))
}

export const confirmationList = defineList<WaitingRequest>({
  path: '/accounts/confirmations',
  title: 'identity.confirmation.many',
  allows: (ability) => canSome(ability, 'confirm', 'RoleGrant'),
  isGrouped: false,
  exports: false,
  open(request) {
    const {deps, ability, lang, t} = request
    return {
      columns: [
        {name: 'what', label: t('identity.confirmation.what'), value: (row) => row.what, sortOnly: true},
        {name: 'where', label: t('identity.grant.unit'), value: (row) => row.where ?? notApplicable},
        {name: 'by', label: t('identity.confirmation.by'), value: (row) => row.by},
        {name: 'at', label: t('identity.confirmation.at'), ...instantValues((row: WaitingRequest) => row.at, lang)},
      ],
      readAll: () => listWaitingRequests(request),
      href: (row) => row.href,
      page: async () => ({
        lead: t('identity.confirmation.lead'),
        add: (await listWaitingInvitations(deps, ability)).length > 0 && {
          label: t('invitation.form.confirmation.title'),
          href: invitationConfirmationPath,
        },
        empty: {why: t('identity.confirmation.none')},
      }),
    }
  },
})
