// Supplies the facts about data subject requests and data breaches that the compliance rules check.

import {asUntypedDatabase, can, type Reader, type RecordBatchSelector, type RowOf, readBatch} from '#core'
import type {RuleFunctionDefinition, RuleSubject, Subject} from '#core/rules'
import {hourMs, shortIdCode} from '#lib'
import {bangkokDay} from '#thai'
import {
  addHoursToInstant,
  breachSubject,
  getBreachNoticeCompletionDate,
  isNoticeContentUnknown,
  listMissingNoticeParts,
  listPendingBreachNotices,
  requiredBreachNoticeParts,
} from './breach/breach.ts'
import {isStopProcessingRequestKind, requestSubject} from './request/request.ts'
import {findFormToFixDataBreachViolation, findFormToFixDataRequestViolation} from './resolving-forms.ts'
import {wordBreachDeadline} from './tasks.ts'

function loadRowBatch<T extends 'dataRequest' | 'dataBreach'>(db: Reader, table: T, which: RecordBatchSelector) {
  const all = asUntypedDatabase(db)
    .selectFrom(table as 'any')
    .selectAll()
    // Skip data breach records whose content has been destroyed. Any reason given for a delay was erased too, so the
    // compliance rules would judge them wrongly.
    .$if(table === 'dataBreach', (rows) => rows.where('destroyedOn', 'is', null))
    .$if(table === 'dataRequest', (rows) => rows.where('state', '!=', 'withdrawn'))
  return readBatch(all, 'id', which) as unknown as Promise<RowOf<T>[]>
}

const label = (th: string, en: string) => ({label: {th, en}})

export const requestRuleSubject: RuleSubject = {
  subject: {
    name: 'access-request',
    ...label('คำขอของเจ้าของข้อมูลส่วนบุคคล', 'request of a data subject'),
    facts: {
      receivedOn: {type: 'date', ...label('วันที่ได้รับคำขอ', 'day received')},
      answeredOn: {type: 'date', ...label('วันที่ตอบคำขอ', 'day answered')},
      asksToStop: {type: 'flag', absent: false, ...label('เป็นคำขอลบหรือคัดค้าน', 'asks for erasure, or objects')},
    },
  },
  record: requestSubject,
  keeper: 'privacy-officer',
  facts: async ({db}, which) =>
    (await loadRowBatch(db, 'dataRequest', which)).map(({id, unitId, kind, receivedOn, answeredOn}) => ({
      id,
      unitId,
      label: `คำขอของเจ้าของข้อมูล ${shortIdCode(id)}`,
      facts: {receivedOn, answeredOn, asksToStop: isStopProcessingRequestKind(kind)},
    })),
  mend: findFormToFixDataRequestViolation,
  mayMend: (ability, record) => can(ability, 'answer', requestSubject, record),
}

const instant = {from: 'fact', type: 'instant'} as const

const terms: Record<string, RuleFunctionDefinition> = {
  hoursBetween: {
    gives: 'number',
    params: {from: instant, to: instant},
    words: {th: 'จำนวนชั่วโมงจาก{{from}}ถึง{{to}}', en: 'hours from {{from}} to {{to}}'},
    compute: ({from, to}) => (Date.parse(String(to)) - Date.parse(String(from))) / hourMs,
  },
  dayOf: {
    gives: 'date',
    params: {at: instant},
    words: {th: 'วันของ{{at}}', en: 'the day of {{at}}'},
    compute: ({at}) => bangkokDay(String(at)),
  },
  dayAfterHours: {
    gives: 'date',
    params: {than: instant, hours: {from: 'parameter', type: 'int'}},
    words: {
      th: 'วันที่ครบ {{hours}} ชั่วโมงนับแต่{{than}}',
      en: 'the day on which {{hours}} hours have passed since {{than}}',
    },
    compute: ({than, hours}) => bangkokDay(addHoursToInstant(String(than), Number(hours))),
  },
}

const breach: Subject = {
  name: 'data-breach',
  ...label('เหตุการละเมิดข้อมูลส่วนบุคคล', 'breach of personal data'),
  facts: {
    knownAt: {type: 'instant', ...label('เวลาที่ทราบเหตุ', 'the moment it was known')},
    riskToPersons: {type: 'flag', ...label('มีความเสี่ยงต่อสิทธิและเสรีภาพของบุคคล', 'a risk to persons')},
    highRisk: {type: 'flag', ...label('มีความเสี่ยงสูง', 'a high risk')},
    notifiedAt: {type: 'instant', ...label('เวลาที่แจ้งเหตุ', 'the moment of the notice')},
    lateReasonGiven: {type: 'flag', ofEntries: true, ...label('ชี้แจงเหตุที่แจ้งล่าช้า', 'reasons for the delay given')},
    partsMissing: {
      type: 'list',
      values: requiredBreachNoticeParts,
      valueKeys: Object.fromEntries(requiredBreachNoticeParts.map((part) => [part, `dataBreach.field.${part}`])),
      ...label('สาระสำคัญที่หนังสือแจ้งเหตุยังขาด', 'parts that the notice lacks'),
    },
    noticeCompletedOn: {type: 'date', ...label('วันที่แจ้งสาระสำคัญครบถ้วน', 'day the notice was complete')},
    subjectsToldOn: {type: 'date', ...label('วันที่แจ้งเจ้าของข้อมูล', 'day the persons were told')},
  },
  terms,
}

export const breachRuleSubject: RuleSubject = {
  subject: breach,
  record: breachSubject,
  keeper: 'privacy-officer',
  facts: async ({db}, which) =>
    (await loadRowBatch(db, 'dataBreach', which)).map((row) => ({
      id: row.id,
      unitId: row.unitId,
      label: row.title,
      ...(listPendingBreachNotices(row).includes('notice') && {dueAt: row.dueAt}),
      facts: {
        knownAt: row.knownAt,
        riskToPersons: row.risk !== 'none',
        highRisk: row.risk === 'high',
        notifiedAt: row.notifiedAt,
        lateReasonGiven: row.lateReason !== null,
        ...(!isNoticeContentUnknown(row) && {
          partsMissing: listMissingNoticeParts(row),
          noticeCompletedOn: getBreachNoticeCompletionDate(row),
        }),
        subjectsToldOn: row.toldOn,
      },
    })),
  mend: findFormToFixDataBreachViolation,
  mayMend: (ability, record) => can(ability, 'edit', breachSubject, record),
  deadlineTask: wordBreachDeadline,
  // With only 72 hours, the Chief of the Provincial Office is told as early as the data protection officer.
  owesDeadline: ({ability}, {unitId}) => can(ability, 'edit', breachSubject, {unitId}),
}
