import type {DefineAbilities, Mandate} from '#core'
import {registrars} from '../abilities.ts'

declare module '#core' {
  interface Permissions {
    /**
     * Permissions on leave, checked against the official's `id` and current `unitId`, so that access follows a
     * transfer. For `decide`, the unit is the one whose head approves.
     */
    OfficialLeave: 'read' | 'ask' | 'decide' | 'record'
  }
}

export const leaveApproverRoles = ['unit-head', 'head-of-office', 'deputy-governor', 'governor'] as const

/**
 * Whether a mandate includes approving leave. Leave cannot be listed as a document type, so only a mandate for all
 * types covers it.
 */
export const mandateCoversLeave = ({matters}: Mandate) => matters === null

/**
 * Defines who may read, request, decide and record leave. No one may decide or record their own leave or leave totals.
 */
export const leaveAbilities: DefineAbilities = ({actor, allow, forbid, units, mandates}) => {
  allow(['read', 'record'], 'OfficialLeave', {unitId: {$in: units(...registrars)}})
  allow(['read', 'decide'], 'OfficialLeave', {unitId: {$in: units(...leaveApproverRoles)}})
  for (const {mandate, units: reached, provinces} of mandates()) {
    // Ignore a mandate for a lower office that covers the whole province, because it would confer the governor's
    // authority.
    const isTooWide = !mandate.office.endsWith('governor') && provinces.some((id) => reached.includes(id))
    if (mandateCoversLeave(mandate) && !isTooWide) allow(['read', 'decide'], 'OfficialLeave', {unitId: {$in: reached}})
  }
  if (actor.officialId === null) return
  allow(['read', 'ask'], 'OfficialLeave', {id: actor.officialId})
  forbid(['decide', 'record'], 'OfficialLeave', {id: actor.officialId})
}
