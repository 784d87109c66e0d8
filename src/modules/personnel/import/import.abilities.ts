import type {DefineAbilities} from '#core'
import {registrars} from '../abilities.ts'

/**
 * Whoever keeps the register sees his own imports, while he keeps their unit. The head of HR also sees and may undo the
 * imports of others in his units.
 */
export const importAbilities: DefineAbilities = ({actor, allow, has, units}) => {
  if (actor.accountId === null || !has(...registrars)) return
  // an import has no unit if its sender kept several
  const stillKept = [{unitId: {$in: units(...registrars)}}, {unitId: null}]
  allow(['read', 'preview', 'apply', 'reverse', 'remove'], 'Import', {accountId: actor.accountId, $or: stillKept})
  if (has('hr-head')) allow(['read', 'reverse'], 'Import', {unitId: {$in: units('hr-head')}})
}
