import type {Subject} from '#core/rules'

export const engagementComplianceSchema: Subject = {
  name: 'engagement',
  label: {th: 'งานตรวจสอบ', en: 'audit engagement'},
  facts: {
    // No law requires an engagement's `kind` to be recorded. Compliance rules need it to exempt consulting engagements
    // from duties that apply only to assurance audits.
    kind: {
      type: 'text',
      values: ['assurance', 'consulting'],
      absent: 'assurance',
      valueKeys: {assurance: 'audit.service.assurance', consulting: 'audit.service.consulting'},
      label: {th: 'ลักษณะงาน', en: 'assurance or consulting'},
    },
    inApprovedPlan: {
      type: 'flag',
      label: {th: 'การอยู่ในแผนการตรวจสอบที่ได้รับอนุมัติ', en: 'the engagement is in the approved plan'},
    },
    specialRequestReason: {
      type: 'text',
      none: true,
      label: {th: 'เหตุผลของงานที่ได้รับมอบหมายเป็นกรณีพิเศษ', en: 'reason of a special request'},
    },
    startedOn: {type: 'date', label: {th: 'วันที่เริ่มปฏิบัติงานตรวจสอบ', en: 'day fieldwork started'}},
    programmeApprovedOn: {
      type: 'date',
      label: {th: 'วันที่อนุมัติแนวการตรวจสอบ', en: 'day the work programme was approved'},
    },
    fieldworkEndedOn: {
      type: 'date',
      label: {th: 'วันที่ปฏิบัติงานตรวจสอบแล้วเสร็จ', en: 'day fieldwork ended'},
    },
    reportSubmittedOn: {
      type: 'date',
      label: {th: 'วันที่เสนอรายงานผลการตรวจสอบ', en: 'day the report was submitted'},
    },
    seriousFindingNotedOn: {
      type: 'date',
      label: {th: 'วันที่ทราบข้อตรวจพบร้ายแรง', en: 'day a serious finding was noted'},
    },
    seriousFindingReportedOn: {
      type: 'date',
      label: {th: 'วันที่รายงานข้อตรวจพบร้ายแรง', en: 'day the serious finding was reported'},
    },
    obstructedOn: {
      type: 'date',
      label: {th: 'วันที่ทราบว่าหน่วยรับตรวจจงใจไม่ให้ความร่วมมือ', en: 'day wilful non-cooperation was noted'},
    },
    obstructionReportedOn: {
      type: 'date',
      label: {th: 'วันที่รายงานการไม่ให้ความร่วมมือ', en: 'day the non-cooperation was reported'},
    },
    riskAcceptedOn: {
      type: 'date',
      label: {th: 'วันที่ทราบว่าผู้บริหารยอมรับความเสี่ยงที่สูงเกินควร', en: 'day the acceptance of undue risk was noted'},
    },
    riskTakenUpOn: {type: 'date', label: {th: 'วันที่เสนอเรื่องการยอมรับความเสี่ยง', en: 'day the accepted risk was taken up'}},
    expertStartsOn: {
      type: 'date',
      plan: true,
      label: {th: 'วันที่ผู้เชี่ยวชาญภายนอกเริ่มงาน', en: 'first day of work of an outside expert'},
    },
    expertApprovedOn: {type: 'date', label: {th: 'วันที่อนุมัติการจ้างผู้เชี่ยวชาญ', en: 'day the expert’s terms were approved'}},
    auditorsWithinLookBack: {
      type: 'int',
      label: {
        th: 'จำนวนผู้ตรวจสอบที่เคยปฏิบัติงานหรือบริหารงานที่ตรวจภายใน 1 ปีก่อนการตรวจสอบ',
        en: 'auditors who managed or performed the work within the year before',
      },
    },
    impairmentsUndisclosed: {
      ofEntries: true,
      type: 'int',
      label: {
        th: 'จำนวนเหตุกระทบความเที่ยงธรรมที่ยังไม่ได้เปิดเผย',
        en: 'impairments to objectivity not disclosed',
      },
    },
    workingPapersUnreviewed: {
      ofEntries: true,
      type: 'int',
      label: {th: 'จำนวนกระดาษทำการที่ยังไม่ได้สอบทาน', en: 'working papers not reviewed'},
    },
    workingPapersSelfReviewed: {
      type: 'int',
      label: {
        th: 'จำนวนกระดาษทำการที่ผู้จัดทำสอบทานเองโดยไม่ได้เปิดเผย',
        en: 'working papers reviewed by their own preparer, undisclosed',
      },
    },
    hasObjectives: {type: 'flag', ofEntries: true, label: {th: 'การระบุวัตถุประสงค์', en: 'objectives are stated'}},
    hasScope: {type: 'flag', ofEntries: true, label: {th: 'การระบุขอบเขต', en: 'scope is stated'}},
    hasConclusion: {type: 'flag', ofEntries: true, label: {th: 'การระบุข้อสรุป', en: 'a conclusion is stated'}},
  },
}
