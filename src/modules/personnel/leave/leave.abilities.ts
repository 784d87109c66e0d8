import type {DefineAbilities, Mandate} from '#core'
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

/** An order that lists its matters cannot name leave, so only one for all matters covers it. */
export const coversLeave = ({matters}: Mandate) => matters === null

/** Nobody decides or records his own leave, or its totals. */
export const leaveAbilities: DefineAbilities = ({actor, allow, forbid, units, mandates}) => {
  allow(['read', 'record'], 'OfficialLeave', {unitId: {$in: units(...registrars)}})
  allow(['read', 'decide'], 'OfficialLeave', {unitId: {$in: units(...approverRoles)}})
  for (const {mandate, units: reached, provinces} of mandates()) {
    // an order for a lower office that names the whole province would give the governor's power
    const isTooWide = !mandate.office.endsWith('governor') && provinces.some((id) => reached.includes(id))
    if (coversLeave(mandate) && !isTooWide) allow(['read', 'decide'], 'OfficialLeave', {unitId: {$in: reached}})
  }
  if (actor.officialId === null) return
  allow(['read', 'ask'], 'OfficialLeave', {id: actor.officialId})
  forbid(['decide', 'record'], 'OfficialLeave', {id: actor.officialId})
}
