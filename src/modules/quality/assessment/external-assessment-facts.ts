import type {Subject, Term} from '#core/rules'

/** A number that the office may set and a rule looks at by itself; 0 means that nothing is demanded. */
const requiredNumberTerm: Term = {
  gives: 'int',
  params: {number: {from: 'parameter', type: 'int'}},
  compute: ({number}) => number as number,
}

export const externalAssessment: Subject = {
  name: 'external-assessment',
  label: {th: 'การประเมินคุณภาพจากภายนอกองค์กร', en: 'external quality assessment'},
  facts: {
    completedOn: {type: 'date', label: {th: 'วันที่ประเมินแล้วเสร็จ', en: 'day the assessment was completed'}},
    assessorsIndependent: {
      type: 'flag',
      label: {th: 'ความเป็นอิสระของผู้ประเมินทุกคน', en: 'all assessors are independent'},
    },
    assessorsQualified: {
      type: 'flag',
      label: {th: 'คุณสมบัติของผู้ประเมินทุกคน', en: 'all assessors are qualified'},
    },
    teamHoldsCia: {
      type: 'flag',
      label: {th: 'การมีผู้ประเมินที่ถือวุฒิบัตร CIA', en: 'one of the team holds the CIA'},
    },
    standardsRated: {type: 'int', label: {th: 'จำนวนมาตรฐานที่ประเมินแล้ว', en: 'standards rated'}},
    standardsInForce: {type: 'int', label: {th: 'จำนวนมาตรฐานที่ใช้บังคับ', en: 'standards in force'}},
    improvementPlanOn: {
      type: 'date',
      label: {th: 'วันที่จัดทำแผนปรับปรุง', en: 'day the improvement plan was made'},
    },
  },
  terms: {asked: requiredNumberTerm},
}
