import type {DefineAbilities} from '#core'
import {registrars} from '../abilities.ts'

declare module '#core' {
  interface Permissions {
    /**
     * Asked of the official's `id` and present `unitId`, so that his leave follows him. For `decide`, the unit is the
     * one whose head approves.
     */
    OfficialLeave: 'read' | 'ask' | 'decide' | 'record'
  }
}

export const approverRoles = ['unit-head', 'head-of-office', 'deputy-governor', 'governor'] as const

/** Nobody decides or records his own leave, or its totals. */
export const leaveAbilities: DefineAbilities = ({actor, allow, forbid, units}) => {
  allow(['read', 'record'], 'OfficialLeave', {unitId: {$in: units(...registrars)}})
  allow(['read', 'decide'], 'OfficialLeave', {unitId: {$in: units(...approverRoles)}})
  if (actor.officialId === null) return
  allow(['read', 'ask'], 'OfficialLeave', {id: actor.officialId})
  forbid(['decide', 'record'], 'OfficialLeave', {id: actor.officialId})
}
