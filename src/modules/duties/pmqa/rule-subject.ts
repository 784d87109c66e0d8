import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import {fiscalYearEnd} from '#thai'
import {formatDutyYearName} from '../duty.store.ts'
import {dutyItemSubject, dutySubject} from '../duty.ts'
import {findFormToFixPmqaAssessmentBreach} from '../resolving-forms.ts'
import {listPmqaDutyIdsByItems, loadPmqaYears, loadPmqaYearsForRuleCheck} from './pmqa.store.ts'

/**
 * The compliance rule subject for PMQA self-assessments. It always uses the current answers, even when checking another
 * date.
 */
export const pmqaRuleSubject: RuleSubject = {
  subject: {
    name: 'pmqa-assessment',
    label: {th: 'การประเมินตนเอง PMQA 4.0', en: 'PMQA 4.0 self-assessment'},
    facts: {
      fiscalYearEndsOn: {type: 'date', plan: true, label: {th: 'วันสิ้นปีงบประมาณ', en: 'last day of the fiscal year'}},
      profileUpdatedOn: {type: 'date', label: {th: 'วันที่ปรับปรุงลักษณะสำคัญขององค์การ', en: 'day the profile was updated'}},
      itemsIncomplete: {type: 'int', label: {th: 'จำนวนข้อที่ขาดคำตอบหรือหลักฐาน', en: 'items without answer or evidence'}},
      isComputed: {
        type: 'flag',
        absent: true,
        label: {th: 'คะแนนคำนวณจากจุดตรวจที่ยืนยันแล้ว', en: 'the score is computed from confirmed check points'},
      },
      itemsScoredPastGate: {type: 'int', label: {th: 'จำนวนข้อที่คะแนนเกินขั้นที่ผ่าน', en: 'items scored past their gate'}},
      meanOfCategories: {type: 'number', label: {th: 'ค่าเฉลี่ยของทุกหมวด', en: 'mean of the categories'}},
      overall: {type: 'number', label: {th: 'คะแนนรวม', en: 'overall score'}},
      submittedOn: {type: 'date', label: {th: 'วันที่ส่งผลการประเมิน', en: 'day it was submitted'}},
    },
  },
  leaves: ['public-sector-development/pmqa-submitted'],
  record: dutySubject,
  keeper: 'hr-head',
  async facts({db}, which) {
    const all = await loadPmqaYears(db, await loadPmqaYearsForRuleCheck(db, which))
    return all.map(({duty, assessment, incomplete, pastGate, supported, assessed, official}) => ({
      id: duty.id,
      unitId: duty.unitId,
      label: formatDutyYearName(duty),
      facts: {
        fiscalYearEndsOn: fiscalYearEnd(duty.fiscalYear),
        profileUpdatedOn: assessment?.profileUpdatedOn ?? null,
        itemsIncomplete: incomplete.length,
        itemsScoredPastGate: pastGate.length,
        isComputed: official?.origin === 'confirmed',
        // If a user typed in the overall score, use it as the mean of the category scores. The system of the Office of
        // the Public Sector Development Commission (ก.พ.ร.) has already calculated it as that mean.
        meanOfCategories: official
          ? (official.origin === 'typed' ? official : (assessed ?? supported)).overall / 100
          : undefined,
        overall: official ? official.overall / 100 : undefined,
        submittedOn: assessment?.submittedOn ?? null,
        // Typed scores come from an assessment that was made elsewhere, so what is empty in Mukda is unknown.
        ...(official?.origin === 'typed' && {
          profileUpdatedOn: assessment?.profileUpdatedOn ?? undefined,
          itemsIncomplete: incomplete.length > 0 ? undefined : 0,
        }),
      },
    }))
  },
  mend: findFormToFixPmqaAssessmentBreach,
  mayMend: (ability, record) => can(ability, 'edit', dutySubject, {...record, kind: 'pmqa'}),
  touchedBy: {
    hears: [dutyItemSubject],
    ids: (db, events) => listPmqaDutyIdsByItems(db, [...new Set(events.map(({subjectId}) => subjectId))]),
  },
}
