import {type RuleFunctionDefinition, type RuleSubject, recurringDutyDateFields, type Subject} from '#core/rules'
import {pluckIds} from '#lib'
import {loadRecordStartDates, loadRuleDeadlines} from '#modules/compliance'
import {addDays, type Day} from '#thai'
import {earliestKnownDate, type FindingCompletionDates} from '../follow-up/follow-up.ts'
import {listRepliesToExternalAuditor} from '../others/others.store.ts'
import {findLastReplyToExternalAuditor, isAuditorGeneralDemand} from '../others/others.ts'
import {findFormToFixFindingBreach} from './resolving-forms.ts'
import {
  countDaysInLetter,
  findingComplianceRuleIds,
  findingPartsRuleId,
  findingSubjectName,
  listAgencyResponsePeriods,
  listAuditorGeneralReportPeriods,
  listRequiredFollowUpPeriods,
} from './rule-subject.occurrences.ts'
import {
  currentFindingStatus,
  type FindingComplianceData,
  findingCompletionOnDate,
  findingStatusOnDate,
  listFollowUpAndReplyDates,
  listIssuedFindingIdsOfEngagements,
  loadFindingComplianceData,
  loadFollowUpStepsByFinding,
} from './rule-subject.store.ts'

/** The last day for an agency's response. `stated` is the period that the letter gave, or 0 if none is recorded. */
const responseDeadline: RuleFunctionDefinition = {
  gives: 'date',
  params: {
    than: {from: 'fact', type: 'date'},
    days: {from: 'parameter', type: 'int'},
    stated: {from: 'fact', type: 'int'},
  },
  words: {
    th: 'วันที่กำหนดในหนังสือ หรือ {{days}} วันนับจาก{{than}}',
    en: 'the date in the letter, or else {{days}} days after the {{than}}',
  },
  compute: ({than, days, stated}) => addDays(than as Day, Number(stated) || Number(days)),
}

const auditFinding: Subject = {
  name: findingSubjectName,
  label: {th: 'ข้อตรวจพบ', en: 'audit finding'},
  terms: {responseDeadline},
  facts: {
    ...recurringDutyDateFields,
    foundBy: {
      type: 'text',
      values: ['unit', 'other-body'],
      absent: 'unit',
      valueKeys: {unit: 'finding.foundBy.unit', 'other-body': 'finding.foundBy.otherBody'},
      label: {th: 'ผู้ตรวจพบ', en: 'who found it'},
    },
    isImported: {
      type: 'flag',
      absent: false,
      label: {th: 'การเป็นข้อตรวจพบค้างจากปีก่อน', en: 'imported from earlier years'},
    },
    hasCriteria: {type: 'flag', label: {th: 'การระบุเกณฑ์', en: 'criteria are stated'}},
    hasCondition: {type: 'flag', label: {th: 'การระบุสภาพที่พบ', en: 'the condition is stated'}},
    hasCause: {type: 'flag', label: {th: 'การระบุสาเหตุ', en: 'the cause is stated'}},
    hasEffect: {type: 'flag', label: {th: 'การระบุผลกระทบ', en: 'the effect is stated'}},
    hasRecommendation: {type: 'flag', label: {th: 'การให้ข้อเสนอแนะ', en: 'a recommendation is made'}},
    ownerNamed: {type: 'flag', label: {th: 'การระบุผู้รับผิดชอบแก้ไข', en: 'an owner of the action is named'}},
    issuedOn: {type: 'date', label: {th: 'วันที่แจ้งข้อตรวจพบแก่หน่วยรับตรวจ', en: 'day the finding was issued'}},
    dueOn: {type: 'date', plan: true, label: {th: 'วันกำหนดแก้ไขแล้วเสร็จ', en: 'day the action is due'}},
    daysInLetter: {
      type: 'int',
      absent: 0,
      label: {th: 'จำนวนวันที่หนังสือกำหนดให้ชี้แจง', en: 'days that the letter gave for the response'},
    },
    respondedOn: {type: 'date', label: {th: 'วันที่หน่วยรับตรวจชี้แจง', en: 'day the auditee responded'}},
    lastFollowedUpOn: {type: 'date', label: {th: 'วันที่ติดตามผลครั้งล่าสุด', en: 'day of the last follow-up'}},
    completedOn: {type: 'date', label: {th: 'วันที่แก้ไขแล้วเสร็จ', en: 'day the action was completed'}},
    completionVerified: {
      type: 'flag',
      ofEntries: true,
      label: {th: 'การยืนยันผลโดยผู้ตรวจสอบ', en: 'an auditor verified the completion'},
    },
    closedOn: {type: 'date', label: {th: 'วันที่ยุติการติดตาม', en: 'day the finding was closed'}},
    demandReceivedOn: {
      type: 'date',
      label: {th: 'วันที่รับหนังสือแจ้งของผู้ว่าการตรวจเงินแผ่นดิน', en: 'day the Auditor General’s demand was received'},
    },
    demandRepliedOn: {
      type: 'date',
      label: {th: 'วันที่รายงานผู้ว่าการตรวจเงินแผ่นดินครั้งล่าสุด', en: 'day of the last report to the Auditor General'},
    },
    closureVerified: {
      ofEntries: true,
      type: 'flag',
      label: {th: 'การยืนยันผลการแก้ไขก่อนยุติการติดตาม', en: 'the closure was verified'},
    },
  },
}

const owedByAgency = [
  'comptroller-general/finding-responded',
  'internal-auditors/agreed-action-on-time',
  'state-audit/demand-reported',
  'state-audit/demand-completed',
]

/** Supplies the facts about issued findings to the compliance rules. */
export const findingRuleSubject: RuleSubject = {
  subject: auditFinding,
  repeatingRules: [findingComplianceRuleIds.followUp, findingComplianceRuleIds.demandReport],
  record: 'Finding',
  keeper: 'chief-auditor',
  async facts(deps, which, on = null) {
    const {db} = deps
    const rows = await loadFindingComplianceData(db, which)
    if (rows.length === 0) return []
    const followUps = await loadFollowUpStepsByFinding(db, pluckIds(rows))
    const demands = rows.filter(isAuditorGeneralDemand).map(({id}) => id)
    const replies = (await listRepliesToExternalAuditor(db, demands)).filter(({sentOn}) => on === null || sentOn <= on)
    const {dueOn} = await loadRuleDeadlines(deps, db, findingComplianceRuleIds)
    const {named: recordsBeginOn} = await loadRecordStartDates(deps, auditFinding.name, on)
    const today = on ?? deps.clock.today()
    return rows.map((row) => {
      const steps = followUps.get(row.id) ?? []
      const status = on === null ? currentFindingStatus(row) : findingStatusOnDate(row, steps, on)
      const period = {endedOn: row.closedOn, today, recordsBeginOn}
      const demandReceivedOn = isAuditorGeneralDemand(row) ? row.receivedOn : null
      const sent = replies.filter(({findingId, withdrawnReason}) => findingId === row.id && withdrawnReason === null)
      return {
        id: row.id,
        unitId: row.unitId,
        owedBy: {unitId: row.agencyId, rules: owedByAgency},
        label: `${formatFindingName(row)} ${row.title}`,
        facts: {
          foundBy: isFromOtherBody(row) ? 'other-body' : 'unit',
          isImported: row.engagementId === null && !isFromOtherBody(row),
          ...buildFindingPartFacts(row),
          issuedOn: issuedOn(row, on),
          daysInLetter: countDaysInLetter(row, steps, issuedOn(row, on)),
          respondedOn: row.respondedOn,
          demandReceivedOn,
          demandRepliedOn: findLastReplyToExternalAuditor(sent)?.sentOn ?? null,
          ...status,
          ...completionFacts(on === null ? row : findingCompletionOnDate(row, steps, on)),
        },
        occurrences: {
          [findingPartsRuleId]: [{key: '', name: '', facts: {dueOn: status.dueOn ?? undefined}}],
          [findingComplianceRuleIds.followUp]: listRequiredFollowUpPeriods(row, steps, {
            ...period,
            deadlineAfter: (countsFrom) => dueOn('followUp', {countsFrom}),
          }),
          [findingComplianceRuleIds.demandReport]: listAuditorGeneralReportPeriods(row, steps, sent, {
            ...period,
            deadlineAfter: (countsFrom) => dueOn('demandReport', {countsFrom}),
          }),
          [findingComplianceRuleIds.response]: listAgencyResponsePeriods(row, steps, today, (facts) =>
            dueOn('response', facts),
          ),
        },
      }
    })
  },
  turningDays: listFollowUpAndReplyDates,
  touchedBy: {hears: ['Engagement'], ids: listIssuedFindingIdsOfEngagements},
  mend: findFormToFixFindingBreach,
}

/**
 * Builds the rule facts about the completion of a corrective action. The agency's report sets the completion date, but
 * the rule's result stays undecided until an auditor verifies the completion.
 */
const completionFacts = ({doneReportedOn, verifiedOn}: FindingCompletionDates) => ({
  completedOn: earliestKnownDate(doneReportedOn, verifiedOn),
  completionVerified: verifiedOn === null ? undefined : true,
})

/**
 * Returns the date from which the agency's deadline to respond to a finding is counted. This is normally the date of
 * issue. If the finding was amended before the agency responded, it is the date on which the amended finding was
 * issued.
 */
const issuedOn = (row: FindingComplianceData, on: string | null) =>
  row.reissuedOn !== null && (on === null || row.reissuedOn <= on) ? row.reissuedOn : row.issuedOn

/** Mukda issues only complete findings. A part is therefore empty because it was not copied from paper, and unknown. */
const buildFindingPartFacts = (row: FindingComplianceData) => ({
  hasCriteria: row.criteria === 1 || undefined,
  hasCondition: row.conditionFound === 1 || undefined,
  hasCause: row.cause === 1 || undefined,
  hasEffect: row.effect === 1 || undefined,
  hasRecommendation: row.recommendation === 1 || undefined,
  ownerNamed: row.owner === 1 || undefined,
})

const isFromOtherBody = ({engagementId, source}: FindingComplianceData) => engagementId === null && source !== 'own'

function formatFindingName(row: FindingComplianceData): string {
  if (row.engagementId !== null) return `ข้อตรวจพบที่ ${row.number}`
  return isFromOtherBody(row) ? 'ข้อตรวจพบของหน่วยงานอื่น' : 'ข้อตรวจพบค้างจากปีก่อน'
}
