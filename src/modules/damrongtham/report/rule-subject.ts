import type {RuleSubject} from '#core/rules'
import {addDays, addMonths} from '#thai'
import {reportsPath} from './report.ts'
import {owedMonth, reportingProvinces, reportingSubject, sendingProvinces} from './reporting.store.ts'
import {sentReportSubject} from './sent-report.ts'

export const reportingRuleSubject: RuleSubject = {
  subject: {
    name: 'centre-reporting',
    label: {th: 'การรายงานประจำเดือนของศูนย์ดำรงธรรม', en: 'monthly reporting of the centre'},
    facts: {
      owedMonthEndsOn: {
        type: 'date',
        plan: true,
        label: {th: 'วันสิ้นเดือนถัดจากเดือนที่ส่งรายงานแล้ว', en: 'last day of the month after those reported'},
      },
    },
  },
  record: reportingSubject,
  keeper: 'centre-head',
  async facts({db, clock}, which, on) {
    const day = on ?? clock.today()
    const records = []
    for (const {id, name} of await reportingProvinces(db, which, day)) {
      const month = await owedMonth(db, id, day)
      const facts = month ? {owedMonthEndsOn: addDays(addMonths(month, 1), -1)} : {}
      records.push({id, unitId: id, label: `รายงานประจำเดือนของศูนย์ดำรงธรรม${name}`, facts})
    }
    return records
  },
  mend: () => `${reportsPath}?month=owed`,
  touchedBy: {hears: [sentReportSubject], ids: sendingProvinces},
}
