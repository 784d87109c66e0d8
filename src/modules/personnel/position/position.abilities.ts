import type {DefineAbilities} from '#core'
import {registrars} from '../abilities.ts'

const readers = ['governor', 'deputy-governor', 'head-of-office', 'unit-head', 'chief-auditor', 'auditor'] as const

/** Whoever may see a unit may read its posts. Whoever keeps the register of its people also keeps its posts. */
export const positionAbilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.kind === 'nobody') return
  if (actor.kind !== 'account') {
    allow(['read', 'edit'], 'Position')
    return allow('read', 'PositionImport')
  }
  if (has(...registrars)) {
    allow(['read', 'edit'], 'Position', {unitId: {$in: units(...registrars)}})
    if (actor.accountId) allow('read', 'PositionImport', {accountId: actor.accountId})
  }
  if (has(...readers)) allow('read', 'Position', {unitId: {$in: units(...readers)}})
}
