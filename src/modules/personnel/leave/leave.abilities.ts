import type {DefineAbilities, Mandate} from '#core'
import {personnelRegisterRoles} from '../abilities.ts'

declare module '#core' {
  interface Permissions {
    /**
     * Permissions on leave, checked against the official's `id` and current `unitId`, so that access follows a
     * transfer. For `decide`, the unit is the one whose head approves. A row of the leave tables is checked against the
     * unit in which its days were served.
     */
    OfficialLeave: 'read' | 'ask' | 'decide' | 'record'
  }
}

export const leaveApproverRoles = ['unit-head', 'head-of-office', 'deputy-governor', 'governor'] as const

/**
 * Returns true if a mandate (a delegation of signing authority) includes approving leave. A mandate covers either all
 * document types or a list of them. Leave cannot be put on that list, so only an unrestricted mandate includes it.
 */
export const mandateCoversLeave = ({matters}: Mandate) => matters === null

/**
 * Defines who may read, request, decide and record leave. No one may decide or record their own leave or leave totals.
 */
export const leaveAbilities: DefineAbilities = ({actor, allow, forbid, units, mandates}) => {
  allow(['read', 'record'], 'OfficialLeave', {unitId: {$in: units(...personnelRegisterRoles)}})
  allow(['read', 'decide'], 'OfficialLeave', {unitId: {$in: units(...leaveApproverRoles)}})
  for (const {mandate, units: reached, provinces} of mandates()) {
    // Ignore a province-wide mandate unless it is for the governor or a deputy governor. Permission to decide leave for
    // the whole province would let the delegate approve leave that is reserved for the governor.
    const isTooWide = !mandate.office.endsWith('governor') && provinces.some((id) => reached.includes(id))
    if (mandateCoversLeave(mandate) && !isTooWide) allow(['read', 'decide'], 'OfficialLeave', {unitId: {$in: reached}})
  }
  if (actor.officialId === null) return
  allow(['read', 'ask'], 'OfficialLeave', {id: actor.officialId})
  forbid(['decide', 'record'], 'OfficialLeave', {id: actor.officialId})
}
