// The form in which an oversight officer confirms the slips of several new accounts, such as a committee's members.
import {canSome, type Deps, type Translate} from '#core'
import {forbidden, pluckIds} from '#lib'
import {field, formGroup, type Routes} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema} from '#web/fields'
import {accountNames} from '../account/account.store.ts'
import {confirmPasswordLink} from '../link/account-link.actions.ts'
import {personById} from '../official/person.store.ts'
import {invitationConfirmationPath} from './invitation.ts'
import {listWaitingInvitations} from './waiting-invitations.ts'

type Waiting = Awaited<ReturnType<typeof listWaitingInvitations>>

async function buildOptions({db}: Deps, waiting: Waiting, t: Translate) {
  const makers = await accountNames(
    db,
    waiting.map(({createdBy}) => createdBy),
  )
  const options = []
  for (const {id, createdBy, account} of waiting) {
    const person = account.officialId === null ? null : await personById(db, account.officialId)
    const by = t('invitation.requestedBy', {name: makers.get(createdBy ?? '') ?? ''})
    options.push({value: id, label: account.name, help: `${person?.unit ?? t('invitation.noFile')} · ${by}`})
  }
  return options
}

export function invitationConfirmationRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'invitation',
    above: (_, t) => [{label: t('identity.confirmation.many'), href: '/accounts/confirmations'}],
  })('confirmation', {
    path: invitationConfirmationPath,
    load({state: {caller}}) {
      if (!canSome(caller.ability, 'confirm', 'RoleGrant')) throw forbidden()
      return listWaitingInvitations(deps, caller.ability)
    },
    fields: {links: field.custom({kind: 'checkboxes'}, optionalCheckboxValuesSchema())},
    widgets: async (waiting, t) => ({links: {options: await buildOptions(deps, waiting, t)}}),
    suggest: (waiting) => ({links: pluckIds(waiting)}),
    check: ({links = []}, waiting) =>
      waiting.some(({id}) => links.includes(id)) ? [] : [buildFieldError('links', 'form.choiceRequired')],
    async run(tx, waiting, {links}) {
      for (const link of waiting) if (links.includes(link.id)) await confirmPasswordLink(tx, link.id, link)
    },
  })
}
