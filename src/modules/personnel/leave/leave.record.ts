import {can, canSome, type RecordKind} from '#core'
import {fullName} from '#thai'
import {loadOfficialNames} from '../official/official-records.store.ts'
import {findVisibleLeave, selectReadableLeave} from './leave.store.ts'
import {isMedicalLeaveKind, leavePath, officialLeavePath} from './leave.ts'
import {selectOfficialsWithReadableLeave} from './person.store.ts'
import {hasLeavePermission} from './waiting.ts'

export const leaveRecordKinds: Record<string, RecordKind> = {
  OfficialLeave: {
    label: 'leave.one',
    messages: 'leave',
    href: leavePath,
    // These fields, and the reason for a correction, may reveal an illness, so only users who record leave see them in
    // the audit trail.
    fields:
      (ability, {unitId}) =>
      (field) =>
        !['reason', 'remark', 'contact', 'hasCertificate'].includes(field) ||
        can(ability, 'record', 'OfficialLeave', {unitId}),
    reasonField: 'reason',
    async hidesFiles({db}, ability, id) {
      const row = await findVisibleLeave(db, ability, id)
      return (
        !row ||
        (isMedicalLeaveKind(row.kind) &&
          !hasLeavePermission(ability, 'ask', row) &&
          !hasLeavePermission(ability, 'record', row))
      )
    },
    readable: (db, ability) =>
      canSome(ability, 'read', 'OfficialLeave') ? selectReadableLeave(db, ability).select('officialLeave.id') : null,
    async names(db, ids) {
      const rows = await db
        .selectFrom('officialLeave')
        .innerJoin('official', 'official.id', 'officialLeave.officialId')
        .select(['officialLeave.id', 'title', 'firstName', 'surname'])
        .where('officialLeave.id', 'in', ids)
        .execute()
      return new Map(rows.map((row) => [row.id, fullName(row)]))
    },
  },
  // Events about leave totals use the official's id as their subject id.
  OfficialLeaveTotal: {
    label: 'leaveTotal.one',
    messages: 'leaveTotal',
    href: officialLeavePath,
    readable: (db, ability) =>
      canSome(ability, 'read', 'OfficialLeave') ? selectOfficialsWithReadableLeave(db, ability) : null,
    names: loadOfficialNames,
  },
}
