import {approverOffices, type DefineAbilities, type Role} from '#core'

declare module '#core' {
  interface Permissions {
    Mandate: 'read' | 'record' | 'end' | 'give' | 'confirm'
  }
}

/** The roles that may confirm a mandate (an order that lets someone decide on another person's behalf). */
export const mandateConfirmerRoles = ['governor', 'deputy-governor', 'head-of-office'] as const
const mandateRecorderRoles = ['governor', 'front-office', 'head-of-office'] as const

/**
 * Defines the permissions for mandates. The front office records orders, which take effect once the governor, a deputy
 * or the Chief of the Provincial Office confirms them. A post holder who delegates their own authority needs no
 * confirmation. The Chief also manages the province's orders, because someone must while the governor is away. No one
 * may record or confirm a mandate for themselves.
 */
export const abilities: DefineAbilities = ({actor, allow, forbid, has, units, provinces}) => {
  if (actor.kind !== 'account') return
  const me = actor.accountId
  const chief = provinces('head-of-office')
  const within = (...roles: Role[]) => ({unitId: {$in: [...new Set([...units(...roles), ...chief])]}})
  allow('read', 'Mandate', {accountId: me})
  if (has(...mandateConfirmerRoles, ...mandateRecorderRoles))
    allow('read', 'Mandate', within(...mandateConfirmerRoles, ...mandateRecorderRoles))
  if (has(...mandateRecorderRoles)) allow(['record', 'end'], 'Mandate', within(...mandateRecorderRoles))
  for (const office of approverOffices)
    if (has(office)) allow('give', 'Mandate', {office, unitId: {$in: units(office)}})
  if (has(...mandateConfirmerRoles))
    allow('confirm', 'Mandate', {
      ...within(...mandateConfirmerRoles),
      awaitsSecond: true,
      confirmedAt: null,
      endedOn: null,
      recordedBy: {$ne: me},
    })
  forbid(['record', 'confirm'], 'Mandate', {accountId: me})
}
