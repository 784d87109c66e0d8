import type {Subject} from '#core/rules'

/** The kinds that the rules know. Kinds without a law of their own are `other`. */
export const evaluatedKinds = [
  'ocsc-subcommittee',
  'good-governance',
  'ethics',
  'audit',
  'fact-finding',
  'other',
] as const
const chairRoles = ['governor', 'inspector', 'other'] as const
const expertFields = ['human-resources', 'management', 'law'] as const

const keysOf = (values: readonly string[], area: string) =>
  Object.fromEntries(values.map((value) => [value, `committee.${area}.${value}`]))

export const committeeSubject: Subject = {
  name: 'committee',
  label: {th: 'คณะกรรมการ', en: 'committee'},
  facts: {
    kind: {
      type: 'text',
      values: evaluatedKinds,
      valueKeys: keysOf(evaluatedKinds, 'judgedKind'),
      label: {th: 'ประเภทของคณะกรรมการ', en: 'kind of committee'},
    },
    chairRole: {
      type: 'text',
      values: chairRoles,
      valueKeys: keysOf(chairRoles, 'chairRole'),
      label: {th: 'ตำแหน่งของประธาน', en: 'office of the chair'},
    },
    viceChairs: {type: 'int', label: {th: 'จำนวนรองประธาน', en: 'vice-chairs'}},
    experts: {type: 'int', label: {th: 'จำนวนผู้ทรงคุณวุฒิ', en: 'experts'}},
    expertFields: {
      type: 'list',
      values: expertFields,
      valueKeys: keysOf(expertFields, 'field'),
      label: {th: 'ด้านของผู้ทรงคุณวุฒิ', en: 'fields of the experts'},
    },
    expertsFromCivilServiceHere: {
      type: 'int',
      label: {th: 'จำนวนผู้ทรงคุณวุฒิที่เป็นข้าราชการในจังหวัด', en: 'experts who are civil servants of the province'},
    },
    officials: {type: 'int', label: {th: 'จำนวนข้าราชการที่ได้รับเลือก', en: 'elected officials'}},
    officialMinistriesRepeated: {
      type: 'int',
      label: {
        th: 'จำนวนข้าราชการที่ได้รับเลือกซึ่งสังกัดกระทรวงซ้ำกัน',
        en: 'elected officials of a ministry that has one already',
      },
    },
    secretaries: {type: 'int', label: {th: 'จำนวนเลขานุการ', en: 'secretaries'}},
    longestTermYears: {type: 'number', label: {th: 'วาระที่ยาวที่สุด (ปี)', en: 'longest term in years'}},
    mostConsecutiveExpertTerms: {
      type: 'int',
      label: {th: 'จำนวนวาระติดต่อกันมากที่สุดของผู้ทรงคุณวุฒิ', en: 'most terms in a row of an expert'},
    },
    mostCommitteesOfAnExpert: {
      type: 'int',
      label: {th: 'จำนวน อ.ก.พ. มากที่สุดที่ผู้ทรงคุณวุฒิคนหนึ่งดำรงตำแหน่ง', en: 'most such committees an expert sits on'},
    },
    termEndedOn: {type: 'date', label: {th: 'วันที่วาระครั้งล่าสุดสิ้นสุด', en: 'day the last term ended'}},
    renewedOn: {type: 'date', label: {th: 'วันที่ได้กรรมการชุดใหม่ครบ', en: 'day all of them were followed'}},
    oldestVacancyOn: {
      type: 'date',
      label: {th: 'วันที่ตำแหน่งว่างลงก่อนครบวาระ', en: 'day a seat fell vacant before its term'},
    },
    termDaysLeftAtVacancy: {
      type: 'int',
      label: {th: 'จำนวนวันของวาระที่เหลือเมื่อว่างลง', en: 'days of the term left at the vacancy'},
    },
    slowestRefillDays: {
      type: 'int',
      absent: 0,
      label: {th: 'จำนวนวันที่นานที่สุดกว่าจะแต่งตั้งแทนในวาระนี้', en: 'longest time to fill a seat in this term, in days'},
    },
    termDaysLeftAtSlowestRefill: {
      type: 'int',
      absent: 0,
      label: {th: 'จำนวนวันของวาระที่เหลือเมื่อตำแหน่งนั้นว่างลง', en: 'days of the term left when that seat fell vacant'},
    },
    executiveMembersFromLocalCouncils: {
      type: 'int',
      label: {th: 'จำนวนผู้แทนสภาท้องถิ่นที่ดำรงตำแหน่งบริหาร', en: 'members from local councils who are executives'},
    },
  },
}
