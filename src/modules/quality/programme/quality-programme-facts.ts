import type {Subject} from '#core/rules'

/** The forms of external assessment that count: a full one, or a self-assessment validated by somebody independent. */
const countedTypes = ['full', 'validated-self-assessment'] as const

export const qualityProgramme: Subject = {
  name: 'quality-programme',
  label: {th: 'โปรแกรมประกันและปรับปรุงคุณภาพงานตรวจสอบภายใน', en: 'quality assurance and improvement programme'},
  facts: {
    lastExternalAssessmentOn: {
      type: 'date',
      label: {th: 'วันที่ประเมินคุณภาพจากภายนอกแล้วเสร็จครั้งล่าสุด', en: 'day the last external assessment was completed'},
    },
    // any other form counts as no assessment, not as wrong input
    externalAssessmentType: {
      type: 'text',
      none: true,
      valueKeys: Object.fromEntries(countedTypes.map((type) => [type, `assessment.form.${type}`])),
      label: {th: 'รูปแบบของการประเมินคุณภาพจากภายนอก', en: 'form of the external assessment'},
    },
    auditUnitEstablishedOn: {
      type: 'date',
      label: {th: 'วันที่จัดตั้งหน่วยตรวจสอบภายใน', en: 'day the audit unit was established'},
    },
    lastInternalAssessmentOn: {
      type: 'date',
      label: {th: 'วันที่ประเมินตนเองแล้วเสร็จครั้งล่าสุด', en: 'day the last internal assessment was completed'},
    },
    lastReportedToGovernorOn: {
      type: 'date',
      label: {
        th: 'วันที่รายงานผลการประเมินคุณภาพต่อผู้ว่าราชการจังหวัดครั้งล่าสุด',
        en: 'day results of an assessment were last reported to the governor',
      },
    },
  },
}
