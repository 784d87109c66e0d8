import {canSome, type RecordKind, translator} from '#core'
import {compliancePaths} from './addresses.ts'
import {ruleChanges} from './change/change.store.ts'
import {statementEditions} from './statement/edition.store.ts'
import {parameterLabel} from './text.ts'

/** This module's record types in the audit trail, including check runs, exports and office-defined values. */
export const records: Record<string, RecordKind> = {
  ...ruleChanges.record,
  ...statementEditions.record,
  Check: {
    label: 'compliance.check.record',
    readable: (db, ability) =>
      canSome(ability, 'read', 'Check') ? db.selectFrom('checkState').select('name as id') : null,
    href: () => compliancePaths.overview,
    names: async (_, ids, lang) => new Map(ids.map((id) => [id, translator(lang)('compliance.check.everything')])),
  },
  OfficeParameter: {
    label: 'compliance.parameterPage.record',
    readable: (db, ability) =>
      canSome(ability, 'read', 'OfficeParameter') ? db.selectFrom('officeParameter').select('id') : null,
    async names(db, ids, lang) {
      const rows = await db.selectFrom('officeParameter').select(['id', 'name']).where('id', 'in', ids).execute()
      return new Map(rows.map(({id, name}) => [id, parameterLabel(name, translator(lang))]))
    },
  },
}
