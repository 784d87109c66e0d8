// Declares the facts that compliance rules can check about complaints, disciplinary cases, penalties, appeals and
// grievances.
import {type Fact, percentRoundedDown, type RuleFunctionDefinition, type Subject} from '#core/rules'
import {penalties} from '#modules/committee'
import {addDays, type Day} from '#thai'

const dateFact = (th: string, en: string): Fact => ({type: 'date', label: {th, en}})
const bahtFact = (th: string, en: string): Fact => ({type: 'number', label: {th, en}})
const flagFact = (th: string, en: string, more: {absent?: boolean} = {}): Fact => ({
  type: 'flag',
  label: {th, en},
  ...more,
})
const countFact = (th: string, en: string, more: {absent?: number} = {}): Fact => ({
  type: 'int',
  label: {th, en},
  ...more,
})

/** Declares a text fact with a fixed set of values. Their labels are the messages under `deadline.fact.<name>`. */
function enumFact(name: string, values: string[], th: string, en: string, more: {absent: string} | {none: true}): Fact {
  const valueKeys = Object.fromEntries(values.map((value) => [value, `deadline.fact.${name}.${value}`]))
  return {type: 'text', values, valueKeys, label: {th, en}, ...more}
}

/**
 * A function for use in compliance rules, which calculates a deadline including its extensions. `by` is the total
 * number of days granted. If that is unknown, the number of extensions (`times`) is multiplied by the length of one
 * extension (`each`).
 */
const extended: RuleFunctionDefinition = {
  gives: 'date',
  params: {
    than: {from: 'fact', type: 'date'},
    days: {from: 'parameter', type: 'int'},
    by: {from: 'fact', type: 'int', optional: true},
    times: {from: 'fact', type: 'int', optional: true},
    each: {from: 'parameter', type: 'int', optional: true},
  },
  words: {th: '{{days}} วันนับจาก{{than}} รวมเวลาที่ขยาย', en: '{{days}} days after the {{than}}, plus extensions'},
  compute: ({than, days, by = 0, times = 0, each = 0}) =>
    addDays(than as Day, Number(days) + (Number(by) || Number(times) * Number(each))),
}

const serious = flagFact('เป็นวินัยอย่างร้ายแรง', 'the offence is serious')
const officialLeftOn = dateFact('วันที่ออกจากราชการ', 'day he left the service')
const extensions = countFact('จำนวนครั้งที่ขยายเวลา', 'number of extensions')
const bases = ['inquiry', 'manifest', 'nacc', 'nacc-unusual-wealth', 'pacc']
const basis = enumFact('basis', bases, 'ฐานของการดำเนินการ', 'basis of the case', {absent: 'inquiry'})
const screeningOutcomes = ['pending', 'ours', 'suspicion', 'other-commander', 'anti-corruption', 'service', 'closed']

const complaint: Subject = {
  name: 'complaint',
  label: {th: 'เรื่องร้องเรียน', en: 'complaint'},
  facts: {
    receivedOn: dateFact('วันที่รับเรื่อง', 'day it was received'),
    anonymous: flagFact('เป็นบัตรสนเท่ห์', 'it is anonymous'),
    reachable: flagFact('มีผู้ร้องเรียนที่ติดต่อได้', 'a complainant can be reached', {absent: true}),
    evidenceNamed: flagFact('การระบุพยานหลักฐาน', 'evidence is named'),
    acknowledgedOn: dateFact('วันที่ตอบผู้ร้องเรียน', 'day the complainant was answered'),
    progressToldOn: dateFact('วันที่แจ้งความคืบหน้า', 'day progress was told'),
    screening: enumFact('screening', screeningOutcomes, 'ผลการกลั่นกรอง', 'end of the screening', {absent: 'ours'}),
    againstOfficialUnderGovernor: flagFact(
      'กล่าวหาข้าราชการในอำนาจผู้ว่าราชการจังหวัด',
      'it is against an official under the governor',
    ),
    routedTo: enumFact(
      'routedTo',
      ['human-resources', 'damrongtham', 'other'],
      'หน่วยงานที่รับเรื่องไว้',
      'unit that has it',
      {
        none: true,
      },
    ),
    reachedCommanderOn: dateFact('วันที่เรื่องถึงผู้บังคับบัญชา', 'day it reached the commander'),
    investigatedOn: dateFact('วันที่สืบสวนเสร็จ', 'day the fact-finding was finished'),
  },
}

const disciplinaryCase: Subject = {
  name: 'disciplinary-case',
  label: {th: 'การดำเนินการทางวินัย', en: 'disciplinary case'},
  terms: {extended},
  facts: {
    serious,
    basis,
    corruption: flagFact('เป็นการทุจริตต่อหน้าที่', 'it is corruption in office'),
    accusedOn: dateFact('วันที่ถูกกล่าวหา', 'day he was accused'),
    groundsFoundOn: dateFact('วันที่พิจารณาว่ามีมูล', 'day grounds were found'),
    inquiryOrderedOn: dateFact('วันที่สั่งสอบสวน', 'day the inquiry was ordered'),
    inquiryAppointedOn: dateFact('วันที่ประธานรับคำสั่งและเอกสาร', 'day the chair had the order and the papers'),
    inquiryMembers: countFact('จำนวนกรรมการสอบสวน', 'number of members'),
    qualifiedMembers: countFact(
      'จำนวนกรรมการที่มีคุณสมบัติด้านกฎหมายหรือวินัย',
      'number of members qualified in law or discipline',
    ),
    chairBelowAccused: flagFact('ประธานมีตำแหน่งต่ำกว่าผู้ถูกกล่าวหา', "the chair's post is below that of the accused"),
    objectionReceivedOn: dateFact('วันที่รับคำคัดค้าน', 'day the objection was received'),
    objectionDecidedOn: dateFact('วันที่สั่งคำคัดค้าน', 'day the objection was decided'),
    objectedMemberOut: flagFact('กรรมการผู้ถูกคัดค้านพ้นจากหน้าที่', 'the member objected to is out'),
    objectedMemberLeftOn: dateFact('วันที่กรรมการผู้ถูกคัดค้านพ้นจากหน้าที่ด้วยเหตุอื่น', 'day the member left for another reason'),
    inquiryFirstMeetingOn: dateFact('วันประชุมครั้งแรก', 'day of the first meeting'),
    chargeNotifiedOn: dateFact('วันที่แจ้งข้อกล่าวหา', 'day the charge was notified'),
    extensions,
    inquiryExtendedDays: countFact('จำนวนวันที่ขยายเวลาสอบสวน', 'days added to the inquiry', {absent: 0}),
    decisionExtendedDays: countFact('จำนวนวันที่ขยายเวลาสั่งการ', 'days added for the decision', {absent: 0}),
    reportedUpOn: dateFact('วันที่รายงานว่าสอบสวนล่าช้า', 'day the delay was reported'),
    naccToldOn: dateFact('วันที่แจ้ง ป.ป.ช.', 'day the NACC was told'),
    inquiryFinishedOn: dateFact('วันที่สอบสวนเสร็จ', 'day the inquiry was finished'),
    inquiryOpinion: enumFact(
      'opinion',
      ['none', 'minor', 'serious'],
      'ความเห็นของคณะกรรมการสอบสวน',
      'opinion of the inquiry',
      {absent: 'serious'},
    ),
    sentToSubcommitteeOn: dateFact('วันที่ส่งเรื่องให้ อ.ก.พ.', 'day it was sent to the sub-committee'),
    findingReceivedOn: dateFact('วันที่รับมติชี้มูล', 'day the finding was received'),
    reviewPending: flagFact('อยู่ระหว่างขอให้ทบทวนมติ', 'a review of the finding is awaited', {absent: false}),
    reviewAnsweredOn: dateFact('วันที่รับผลการทบทวน', 'day the review was answered'),
    decidedOn: dateFact('วันที่สั่งลงโทษ ยุติเรื่อง หรืองดโทษ', 'day of the penalty, closure or remission'),
    accusedOfSeveralMinistries: flagFact('ผู้ถูกกล่าวหาอยู่ต่างกระทรวงกัน', 'the accused are of several ministries'),
    onMinistryResolution: flagFact('ดำเนินการตามมติ อ.ก.พ. กระทรวง', "the ministry's sub-committee resolved"),
    decisionReportedTo: enumFact('superior', ['ministry-subcommittee', 'ocsc'], 'ผู้รับรายงาน', 'body reported to', {
      none: true,
    }),
    decisionReportedOn: dateFact('วันที่รายงานการดำเนินการทางวินัย', 'day the decision was reported'),
    suspendedOn: dateFact('วันที่พักราชการ', 'day of the suspension'),
    suspensionStillNeeded: flagFact('ยังมีเหตุให้พักราชการ', 'the suspension is still needed'),
    backAtWorkOn: dateFact('วันที่กลับเข้าปฏิบัติหน้าที่', 'day he was back at work'),
    officialLeftOn,
    quashedForProcedureOn: dateFact('วันที่เพิกถอนคำสั่งเพราะกระบวนการ', 'day the penalty was quashed for procedure'),
    finishedAnewOn: dateFact('วันที่ดำเนินการใหม่เสร็จ', 'day the new proceedings were finished'),
  },
}

const penaltyOrder: Subject = {
  name: 'penalty-order',
  label: {th: 'คำสั่งลงโทษ', en: 'penalty order'},
  terms: {
    percentRoundedDown: {
      gives: 'number',
      params: {
        of: {from: 'fact', type: 'number'},
        percent: {from: 'fact', type: 'number'},
        to: {from: 'parameter', type: 'int'},
      },
      words: {
        th: '{{of}}คูณ{{percent}} ปัดเศษที่ไม่ถึง {{to}} บาททิ้ง',
        en: 'the {{of}} times the {{percent}}, down to {{to}} baht',
      },
      compute: ({of, percent, to}) => percentRoundedDown(Number(of), Number(percent), Number(to)),
    },
  },
  facts: {
    serious,
    basis,
    penalty: {type: 'text', values: penalties, none: true, label: {th: 'โทษ', en: 'penalty'}},
    orderedOn: dateFact('วันที่สั่งลงโทษ', 'day of the order'),
    resolutionOn: dateFact('วันที่ อ.ก.พ. มีมติ', 'day of the resolution'),
    sectionNamed: {...flagFact('การระบุมาตราที่กระทำผิด', 'the section is named'), ofEntries: true},
    officialLeftOn,
    chargedBeforeLeaving: flagFact('ถูกกล่าวหาก่อนออกจากราชการ', 'he was accused before leaving'),
    followsEarlierOrder: flagFact('เคยมีคำสั่งลงโทษในเรื่องนี้แล้ว', 'there was an earlier order in the case', {absent: false}),
    salaryThatDay: bahtFact('เงินเดือนในวันที่สั่ง', 'salary on the day of the order'),
    cutPercent: {type: 'number', label: {th: 'ร้อยละที่ตัด', en: 'percentage cut'}},
    cutMonths: countFact('จำนวนเดือนที่ตัด', 'months of the cut'),
    cutAMonth: bahtFact('จำนวนเงินที่ตัดต่อเดือน', 'amount cut a month'),
  },
}

const appeal: Subject = {
  name: 'appeal',
  label: {th: 'การอุทธรณ์', en: 'appeal'},
  terms: {extended},
  facts: {
    orderKnownOn: dateFact('วันที่ทราบคำสั่งลงโทษ', 'day he knew of the order'),
    appealedOn: dateFact('วันที่ยื่นอุทธรณ์', 'day of the appeal'),
    extensions,
    decidedOn: dateFact('วันที่ ก.พ.ค. วินิจฉัย', 'day of the ruling'),
    carriedOutOn: dateFact('วันที่ดำเนินการตามคำวินิจฉัย', 'day the ruling was carried out'),
  },
}

const grievance: Subject = {
  name: 'grievance',
  label: {th: 'การร้องทุกข์', en: 'grievance'},
  facts: {
    causeKnownOn: dateFact('วันที่ทราบเหตุแห่งการร้องทุกข์', 'day he knew of the cause'),
    filedOn: dateFact('วันที่ยื่นคำร้องทุกข์', 'day the grievance was filed'),
  },
}

export const docketSubjectDefinitions = {complaint, disciplinaryCase, penaltyOrder, appeal, grievance}
