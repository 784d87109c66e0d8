import {can} from '#core'
import type {ResponsibilityKind} from '#services/handover'
import {passAction} from './improvement/improvement.actions.ts'
import {openActionsOf} from './improvement/improvement.store.ts'
import {improvementPath} from './improvement/improvement.ts'

const improvement: ResponsibilityKind = {
  label: 'improvement.many',
  columns: ['improvement_action.owner_id'],
  of: async (db, {officialId}) =>
    (await openActionsOf(db, officialId)).map((row) => ({
      id: row.id,
      label: row.remedy,
      href: improvementPath(row.id),
      mayRead: (ability) => can(ability, 'read', 'ImprovementAction', row),
      mayPass: (ability) => can(ability, 'plan', 'ImprovementAction', row),
    })),
  pass: (tx, {id, to}) => passAction(tx, id, to!.officialId),
}

export const responsibilities = {improvement}
