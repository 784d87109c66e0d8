import type {Subject} from '#core/rules'

export const agreementFacts: Subject = {
  name: 'performance-agreement',
  label: {th: 'คำรับรองการปฏิบัติราชการ', en: 'performance agreement'},
  facts: {
    scale: {type: 'text', label: {th: 'เกณฑ์การให้คะแนน', en: 'scale of the scores'}},
    weightsTotal: {type: 'number', label: {th: 'น้ำหนักรวมของตัวชี้วัด', en: 'total weight of the indicators'}},
    indicators: {type: 'int', label: {th: 'จำนวนตัวชี้วัด', en: 'indicators'}},
    indicatorsWithoutTargets: {
      type: 'int',
      atMost: 'indicators',
      label: {th: 'จำนวนตัวชี้วัดที่ยังไม่มีเป้าหมายตามเกณฑ์', en: 'indicators without targets on the scale'},
    },
    signedOn: {type: 'date', label: {th: 'วันที่ลงนามครบสองฝ่าย', en: 'day both sides had signed'}},
    fiscalYearStartsOn: {
      type: 'date',
      plan: true,
      label: {th: 'วันเริ่มปีงบประมาณ', en: 'first day of the fiscal year'},
    },
  },
}
