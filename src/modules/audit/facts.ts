import {can, type RecordedEvent} from '#core'
import type {RuleSubject, Subject} from '#core/rules'
import {approverMessageKey} from './approver.ts'
import {listOpenAuditUnits} from './planning/auditor/auditor.store.ts'
import {independenceConfirmationPath} from './planning/auditor/auditor.ts'

const auditUnit: Subject = {
  name: 'audit-unit',
  label: {th: 'หน่วยตรวจสอบภายใน', en: 'internal audit unit'},
  facts: {
    reportsTo: {
      type: 'text',
      none: true,
      valueKeys: {governor: approverMessageKey('governor')},
      label: {th: 'ผู้ที่หน่วยตรวจสอบภายในรายงานตรง', en: 'whom the audit unit reports to'},
    },
    independenceConfirmedOn: {
      type: 'date',
      label: {
        th: 'วันที่ยืนยันความเป็นอิสระของหน่วยตรวจสอบภายในครั้งล่าสุด',
        en: 'day the independence of the audit unit was last confirmed',
      },
    },
  },
}

const distinctSubjectIds = (events: readonly RecordedEvent[]): string[] => [
  ...new Set(events.map(({subjectId}) => subjectId)),
]

/**
 * Supplies the facts about audit units to the compliance rules. Whom a unit reports to is read from the unit hierarchy.
 */
export const auditUnitRuleSubject: RuleSubject = {
  subject: auditUnit,
  record: 'AuditUnit',
  keeper: 'chief-auditor',
  async facts({db, clock}, which) {
    const units = await listOpenAuditUnits(db, clock.today())
    const selected = 'ids' in which ? units.filter(({id}) => which.ids.includes(id)) : units
    const rows = 'ids' in which || which.after === null ? selected : selected.filter(({id}) => id > (which.after ?? ''))
    return rows.slice(0, 'ids' in which ? rows.length : which.limit).map((unit) => ({
      id: unit.id,
      label: unit.name,
      unitId: unit.id,
      facts: {
        reportsTo: unit.aboveKind === 'province' ? 'governor' : unit.aboveName,
        independenceConfirmedOn: unit.confirmedOn,
      },
    }))
  },
  mend: (id, fact, {caller}) =>
    fact === 'reportsTo'
      ? {href: `/personnel/units/${id}/placing`, isAllowed: can(caller.ability, 'move', 'Unit', {id}), role: 'hr-head'}
      : independenceConfirmationPath(id),
  touchedBy: {
    hears: ['Unit'],
    async ids(db, events) {
      const changed = distinctSubjectIds(events)
      return (await listOpenAuditUnits(db)).map(({id}) => id).filter((id) => changed.includes(id))
    },
  },
}
