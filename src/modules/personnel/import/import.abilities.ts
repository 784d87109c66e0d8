import type {DefineAbilities} from '#core'
import {registrars} from '../abilities.ts'

/**
 * Whoever keeps the register sees his own imports. The head of HR also sees and may undo the imports of others in his
 * units.
 */
export const importAbilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.accountId === null || !has(...registrars)) return
  allow(['read', 'preview', 'apply', 'reverse', 'remove'], 'Import', {accountId: actor.accountId})
  if (has('hr-head')) allow(['read', 'reverse'], 'Import', {unitId: {$in: units('hr-head')}})
}
