import {translator} from '#core'
import type {Facts, RuleSubject, Subject} from '#core/rules'
import {formatDay, fullName} from '#thai'
import {promotionDegreeKeys, promotionDegrees} from '../../movement/eligibility.ts'
import {personnelTypeFact, positionLevelFact, positionTypeFact} from '../../official/rule-subject/rule-subject.ts'
import {positionLevels} from '../../position/position-level.ts'
import {appointmentOrderActions, type OrderAction, orderIssuingAuthorities, resignationOrderActions} from '../order.ts'
import {formatOrderKind} from '../reinstatement.ts'
import {findFormToFixOrderLineBreach} from './rule-subject.forms.ts'
import {
  createOrderLineRecheckFinder,
  listCorrectedOrCancelledLines,
  loadOrderLinesForRuleCheck,
  type OrderLineForRules,
  selectRuleCheckedLineIds,
} from './rule-subject.store.ts'
import {buildAppointmentFacts, buildResignationFacts, type OrderLineRuleInput} from './rule-subject-line.ts'

/**
 * The types of appointment that a personnel order can make. `reinstate` is the appointment of someone who had left the
 * service.
 */
const appointmentActions = ['instate', 'relocate', 'transfer', 'promote', 'reinstate', 'other'] as const

/**
 * Declares the facts that compliance rules can check about one official's appointment. The law in force on the order's
 * date (`orderedOn`) applies. If that date is missing, the date of the check is used.
 */
const appointment: Subject = {
  name: 'appointment',
  label: {th: 'การบรรจุและแต่งตั้ง', en: 'appointment'},
  facts: {
    personnelType: personnelTypeFact,
    orderedOn: {type: 'date', label: {th: 'วันที่ลงในคำสั่ง', en: 'day of the order'}},
    orderedBy: {
      type: 'text',
      valueKeys: Object.fromEntries(orderIssuingAuthorities.map((power) => [power, `order.power.${power}`])),
      label: {th: 'ผู้ใช้อำนาจสั่ง', en: 'whose power the order uses'},
    },
    action: {
      type: 'text',
      values: appointmentActions,
      valueKeys: Object.fromEntries(appointmentActions.map((action) => [action, `order.appointment.${action}`])),
      label: {th: 'การดำเนินการ', en: 'what the order does'},
    },
    delegationCited: {type: 'flag', label: {th: 'การอ้างคำสั่งมอบอำนาจ', en: 'a delegation is cited'}},
    positionType: positionTypeFact,
    positionLevel: positionLevelFact,
    fromLevelRank: {type: 'int', label: {th: 'ลำดับของระดับเดิม', en: 'rank of the former level'}},
    toLevelRank: {type: 'int', label: {th: 'ลำดับของระดับใหม่', en: 'rank of the new level'}},
    raisesLevel: {type: 'flag', label: {th: 'การเลื่อนระดับในตำแหน่งประเภทเดิม', en: 'a higher level of the same type'}},
    fromLevel: {type: 'text', values: positionLevels, label: {th: 'ระดับเดิม', en: 'former level'}},
    levelSince: {type: 'date', plan: true, label: {th: 'วันที่เข้าสู่ระดับเดิม', en: 'first day in the former level'}},
    effectiveOn: {type: 'date', plan: true, label: {th: 'วันที่คำสั่งมีผล', en: 'day the order takes effect'}},
    degree: {
      type: 'text',
      values: promotionDegrees,
      valueKeys: promotionDegreeKeys,
      label: {th: 'วุฒิการศึกษาสูงสุด', en: 'highest degree'},
    },
    consentOnFile: {type: 'flag', label: {th: 'หนังสือยินยอมของผู้ได้รับแต่งตั้ง', en: 'written consent is on file'}},
    provincialService: {
      type: 'flag',
      label: {th: 'ตำแหน่งในราชการบริหารส่วนภูมิภาค', en: 'post in provincial administration'},
    },
    declarablePost: {type: 'flag', label: {th: 'ตำแหน่งที่ ป.ป.ช. กำหนด', en: 'a post that the NACC lists'}},
    naccToldOn: {type: 'date', label: {th: 'วันที่แจ้ง ป.ป.ช.', en: 'day the NACC was told'}},
    tookPostOn: {type: 'date', label: {th: 'วันที่เข้ารับตำแหน่ง', en: 'day the post was taken'}},
    interestsToGiveUp: {type: 'int', label: {th: 'จำนวนหุ้นและสัมปทานที่ต้องสละ', en: 'shares and concessions to give up'}},
    interestsGivenUpOn: {type: 'date', label: {th: 'วันที่สละครบทุกรายการ', en: 'day the last was given up'}},
  },
}

/** Declares the facts that compliance rules can check about one official's resignation in a personnel order. */
const resignation: Subject = {
  name: 'resignation',
  label: {th: 'การลาออกจากราชการ', en: 'resignation'},
  facts: {
    personnelType: personnelTypeFact,
    submittedOn: {type: 'date', label: {th: 'วันที่ยื่นหนังสือขอลาออก', en: 'day the letter was handed in'}},
    effectiveOn: {type: 'date', plan: true, label: {th: 'วันที่ลาออกมีผล', en: 'day the resignation takes effect'}},
    heldDays: {type: 'int', label: {th: 'จำนวนวันที่ยับยั้งการลาออก', en: 'days the resignation was held back'}},
    politicalOrElection: {
      type: 'flag',
      label: {th: 'การลาออกเพื่อดำรงตำแหน่งทางการเมืองหรือสมัครรับเลือกตั้ง', en: 'for a political office or an election'},
    },
  },
}

/** Names of records are in Thai for every reader. */
const t = translator('th')

const labelOf = (line: OrderLineForRules): string =>
  `${fullName(line)} ${formatOrderKind(line.action, line.action === 'instate' && line.before.hadLeft, t)} ${formatDay(line.effectiveOn, 'th', 'short')}`

const lineRuleSubject = (
  subject: Subject,
  actions: readonly OrderAction[],
  factsOf: (line: OrderLineRuleInput) => Facts,
): RuleSubject => ({
  subject,
  record: 'OrderLine',
  accumulates: true,
  keeper: 'hr-head',
  async facts({db}, which, on = null) {
    const lines = await loadOrderLinesForRuleCheck(db, actions, which, on)
    return lines.map((line) => ({id: line.id, label: labelOf(line), unitId: line.unitId, facts: factsOf(line)}))
  },
  turningDays: (db, after) => listCorrectedOrCancelledLines(db, actions, after),
  mend: findFormToFixOrderLineBreach,
  within: (db, {subject: page, id}) =>
    page in pages ? selectRuleCheckedLineIds(db, pages[page] ?? 'orderId', id) : null,
  touchedBy: {hears: ['Order', 'Official', 'OfficialEntry'], ids: createOrderLineRecheckFinder(actions)},
})

/**
 * The pages of an order and of an official both show compliance results for order lines. This maps each record type to
 * the column that finds its lines.
 */
const pages: Readonly<Record<string, 'orderId' | 'officialId'>> = {Order: 'orderId', Official: 'officialId'}

/**
 * The appointment rules about NACC-designated positions. Their facts come from the declarations of interests, not from
 * orders.
 */
export const naccPositionRuleIds = ['anti-corruption/post-change-notified', 'anti-corruption/interests-given-up']

export const appointmentRuleSubject = {
  ...lineRuleSubject(appointment, appointmentOrderActions, buildAppointmentFacts),
  leaves: naccPositionRuleIds,
}
export const resignationRuleSubject = lineRuleSubject(resignation, resignationOrderActions, buildResignationFacts)
