import type {Recorded} from '#core'
import type {RuleSubject, Subject} from '#core/rules'
import {fullName} from '#thai'
import {approverKey} from './approver.ts'
import {auditorsToJudge, auditorsToJudgeOn, auditUnits, recordsOf} from './planning/auditor/auditor.store.ts'
import {auditorPath, auditorsPath} from './planning/auditor/auditor.ts'
import {auditor} from './planning/auditor/auditor-facts.ts'
import {standings} from './standing.ts'

const auditUnit: Subject = {
  name: 'audit-unit',
  label: {th: 'หน่วยตรวจสอบภายใน', en: 'internal audit unit'},
  facts: {
    reportsTo: {
      type: 'text',
      none: true,
      valueKeys: {governor: approverKey('governor')},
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

const places: Record<string, string> = {
  otherDuties: '#duties',
  committeeDuties: '#duties',
  trainingHoursThisFiscalYear: '#trainings',
}

/** Officials posted to an audit unit, as the rules check them. */
export const auditorRuleSubject: RuleSubject = {
  subject: auditor,
  record: 'Auditor',
  changesBack: true,
  keeper: 'chief-auditor',
  async facts({db, clock}, which, on = null) {
    const rows = on === null ? await auditorsToJudge(db, which) : await auditorsToJudgeOn(db, which, on)
    const ids = rows.map(({id}) => id)
    const found = standings(ids, await recordsOf(db, ids), clock.today())
    return rows.map((row) => {
      const standing = found.get(row.id)
      return {
        id: row.id,
        label: fullName(row),
        unitId: row.unitId,
        facts: {
          otherDuties: standing?.otherDuties ?? [],
          committeeDuties: standing?.committeeDuties ?? 0,
          trainingHoursThisFiscalYear: standing?.trainingHours ?? 0,
          ethicsAcknowledgedOn: standing?.ethicsAcknowledgedOn ?? null,
        },
      }
    })
  },
  mend: (id, fact) => `${auditorPath(id)}${places[fact] ?? ''}`,
  // an official counts as an auditor from the day he joins the unit
  touchedBy: {
    hears: ['Official'],
    ids: async (db, events) => (await auditorsToJudge(db, {ids: about(events)})).map(({id}) => id),
  },
}

const about = (events: readonly Recorded[]): string[] => [...new Set(events.map(({subjectId}) => subjectId))]

/** Audit units. The tree of units says to whom they report. */
export const auditUnitRuleSubject: RuleSubject = {
  subject: auditUnit,
  record: 'AuditUnit',
  keeper: 'chief-auditor',
  async facts({db, clock}, which) {
    const units = await auditUnits(db, clock.today())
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
  mend: (id, fact) => (fact === 'reportsTo' ? `/personnel/units/${id}` : auditorsPath),
  touchedBy: {
    hears: ['Unit'],
    async ids(db, events) {
      const changed = about(events)
      return (await auditUnits(db)).map(({id}) => id).filter((id) => changed.includes(id))
    },
  },
}
