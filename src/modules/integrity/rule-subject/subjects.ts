// Declares the facts that compliance rules can check about complaints, disciplinary cases, penalties, appeals and
// grievances.
import {type Fact, percentRoundedDown, type Subject, type Term} from '#core/rules'
import {penalties} from '#modules/committee'
import {addDays, type Day} from '#thai'

const day = (th: string, en: string): Fact => ({type: 'date', label: {th, en}})
const baht = (th: string, en: string): Fact => ({type: 'number', label: {th, en}})
const flag = (th: string, en: string, more: {absent?: boolean} = {}): Fact => ({type: 'flag', label: {th, en}, ...more})
const count = (th: string, en: string, more: {absent?: number} = {}): Fact => ({type: 'int', label: {th, en}, ...more})

/** Declares a text fact with a fixed set of values. Their labels are the messages under `deadline.fact.<name>`. */
function oneOf(name: string, values: string[], th: string, en: string, more: {absent: string} | {none: true}): Fact {
  const valueKeys = Object.fromEntries(values.map((value) => [value, `deadline.fact.${name}.${value}`]))
  return {type: 'text', values, valueKeys, label: {th, en}, ...more}
}

/**
 * A rule term for the end of a period with its extensions. It adds the days granted (`by`) or, if these are unknown,
 * the full length (`each`) of every extension (`times`).
 */
const extended: Term = {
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

const serious = flag('เป็นวินัยอย่างร้ายแรง', 'the offence is serious')
const officialLeftOn = day('วันที่ออกจากราชการ', 'day he left the service')
const extensions = count('จำนวนครั้งที่ขยายเวลา', 'number of extensions')
const bases = ['inquiry', 'manifest', 'nacc', 'nacc-unusual-wealth', 'pacc']
const basis = oneOf('basis', bases, 'ฐานของการดำเนินการ', 'basis of the case', {absent: 'inquiry'})
const ends = ['pending', 'ours', 'suspicion', 'other-commander', 'anti-corruption', 'service', 'closed']

const complaint: Subject = {
  name: 'complaint',
  label: {th: 'เรื่องร้องเรียน', en: 'complaint'},
  facts: {
    receivedOn: day('วันที่รับเรื่อง', 'day it was received'),
    anonymous: flag('เป็นบัตรสนเท่ห์', 'it is anonymous'),
    reachable: flag('มีผู้ร้องเรียนที่ติดต่อได้', 'a complainant can be reached', {absent: true}),
    evidenceNamed: flag('การระบุพยานหลักฐาน', 'evidence is named'),
    acknowledgedOn: day('วันที่ตอบผู้ร้องเรียน', 'day the complainant was answered'),
    progressToldOn: day('วันที่แจ้งความคืบหน้า', 'day progress was told'),
    screening: oneOf('screening', ends, 'ผลการกลั่นกรอง', 'end of the screening', {absent: 'ours'}),
    againstOfficialUnderGovernor: flag(
      'กล่าวหาข้าราชการในอำนาจผู้ว่าราชการจังหวัด',
      'it is against an official under the governor',
    ),
    routedTo: oneOf('routedTo', ['human-resources', 'damrongtham', 'other'], 'หน่วยงานที่รับเรื่องไว้', 'unit that has it', {
      none: true,
    }),
    reachedCommanderOn: day('วันที่เรื่องถึงผู้บังคับบัญชา', 'day it reached the commander'),
    investigatedOn: day('วันที่สืบสวนเสร็จ', 'day the fact-finding was finished'),
  },
}

const disciplinaryCase: Subject = {
  name: 'disciplinary-case',
  label: {th: 'การดำเนินการทางวินัย', en: 'disciplinary case'},
  terms: {extended},
  facts: {
    serious,
    basis,
    corruption: flag('เป็นการทุจริตต่อหน้าที่', 'it is corruption in office'),
    accusedOn: day('วันที่ถูกกล่าวหา', 'day he was accused'),
    groundsFoundOn: day('วันที่พิจารณาว่ามีมูล', 'day grounds were found'),
    inquiryOrderedOn: day('วันที่สั่งสอบสวน', 'day the inquiry was ordered'),
    inquiryAppointedOn: day('วันที่ประธานรับคำสั่งและเอกสาร', 'day the chair had the order and the papers'),
    inquiryMembers: count('จำนวนกรรมการสอบสวน', 'number of members'),
    qualifiedMembers: count('จำนวนกรรมการที่มีคุณสมบัติด้านกฎหมายหรือวินัย', 'number of members qualified in law or discipline'),
    chairBelowAccused: flag('ประธานมีตำแหน่งต่ำกว่าผู้ถูกกล่าวหา', "the chair's post is below that of the accused"),
    objectionReceivedOn: day('วันที่รับคำคัดค้าน', 'day the objection was received'),
    objectionDecidedOn: day('วันที่สั่งคำคัดค้าน', 'day the objection was decided'),
    objectedMemberOut: flag('กรรมการผู้ถูกคัดค้านพ้นจากหน้าที่', 'the member objected to is out'),
    objectedMemberLeftOn: day('วันที่กรรมการผู้ถูกคัดค้านพ้นจากหน้าที่ด้วยเหตุอื่น', 'day the member left for another reason'),
    inquiryFirstMeetingOn: day('วันประชุมครั้งแรก', 'day of the first meeting'),
    chargeNotifiedOn: day('วันที่แจ้งข้อกล่าวหา', 'day the charge was notified'),
    extensions,
    inquiryExtendedDays: count('จำนวนวันที่ขยายเวลาสอบสวน', 'days added to the inquiry', {absent: 0}),
    decisionExtendedDays: count('จำนวนวันที่ขยายเวลาสั่งการ', 'days added for the decision', {absent: 0}),
    reportedUpOn: day('วันที่รายงานว่าสอบสวนล่าช้า', 'day the delay was reported'),
    naccToldOn: day('วันที่แจ้ง ป.ป.ช.', 'day the NACC was told'),
    inquiryFinishedOn: day('วันที่สอบสวนเสร็จ', 'day the inquiry was finished'),
    inquiryOpinion: oneOf(
      'opinion',
      ['none', 'minor', 'serious'],
      'ความเห็นของคณะกรรมการสอบสวน',
      'opinion of the inquiry',
      {absent: 'serious'},
    ),
    sentToSubcommitteeOn: day('วันที่ส่งเรื่องให้ อ.ก.พ.', 'day it was sent to the sub-committee'),
    findingReceivedOn: day('วันที่รับมติชี้มูล', 'day the finding was received'),
    reviewPending: flag('อยู่ระหว่างขอให้ทบทวนมติ', 'a review of the finding is awaited', {absent: false}),
    reviewAnsweredOn: day('วันที่รับผลการทบทวน', 'day the review was answered'),
    decidedOn: day('วันที่สั่งลงโทษ ยุติเรื่อง หรืองดโทษ', 'day of the penalty, closure or remission'),
    accusedOfSeveralMinistries: flag('ผู้ถูกกล่าวหาอยู่ต่างกระทรวงกัน', 'the accused are of several ministries'),
    onMinistryResolution: flag('ดำเนินการตามมติ อ.ก.พ. กระทรวง', "the ministry's sub-committee resolved"),
    decisionReportedTo: oneOf('superior', ['ministry-subcommittee', 'ocsc'], 'ผู้รับรายงาน', 'body reported to', {
      none: true,
    }),
    decisionReportedOn: day('วันที่รายงานการดำเนินการทางวินัย', 'day the decision was reported'),
    suspendedOn: day('วันที่พักราชการ', 'day of the suspension'),
    suspensionStillNeeded: flag('ยังมีเหตุให้พักราชการ', 'the suspension is still needed'),
    backAtWorkOn: day('วันที่กลับเข้าปฏิบัติหน้าที่', 'day he was back at work'),
    officialLeftOn,
    quashedForProcedureOn: day('วันที่เพิกถอนคำสั่งเพราะกระบวนการ', 'day the penalty was quashed for procedure'),
    finishedAnewOn: day('วันที่ดำเนินการใหม่เสร็จ', 'day the new proceedings were finished'),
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
    orderedOn: day('วันที่สั่งลงโทษ', 'day of the order'),
    resolutionOn: day('วันที่ อ.ก.พ. มีมติ', 'day of the resolution'),
    sectionNamed: flag('การระบุมาตราที่กระทำผิด', 'the section is named'),
    officialLeftOn,
    chargedBeforeLeaving: flag('ถูกกล่าวหาก่อนออกจากราชการ', 'he was accused before leaving'),
    followsEarlierOrder: flag('เคยมีคำสั่งลงโทษในเรื่องนี้แล้ว', 'there was an earlier order in the case', {absent: false}),
    salaryThatDay: baht('เงินเดือนในวันที่สั่ง', 'salary on the day of the order'),
    cutPercent: {type: 'number', label: {th: 'ร้อยละที่ตัด', en: 'percentage cut'}},
    cutMonths: count('จำนวนเดือนที่ตัด', 'months of the cut'),
    cutAMonth: baht('จำนวนเงินที่ตัดต่อเดือน', 'amount cut a month'),
  },
}

const appeal: Subject = {
  name: 'appeal',
  label: {th: 'การอุทธรณ์', en: 'appeal'},
  terms: {extended},
  facts: {
    orderKnownOn: day('วันที่ทราบคำสั่งลงโทษ', 'day he knew of the order'),
    appealedOn: day('วันที่ยื่นอุทธรณ์', 'day of the appeal'),
    extensions,
    decidedOn: day('วันที่ ก.พ.ค. วินิจฉัย', 'day of the ruling'),
    carriedOutOn: day('วันที่ดำเนินการตามคำวินิจฉัย', 'day the ruling was carried out'),
  },
}

const grievance: Subject = {
  name: 'grievance',
  label: {th: 'การร้องทุกข์', en: 'grievance'},
  facts: {
    causeKnownOn: day('วันที่ทราบเหตุแห่งการร้องทุกข์', 'day he knew of the cause'),
    filedOn: day('วันที่ยื่นคำร้องทุกข์', 'day the grievance was filed'),
  },
}

export const subjects = {complaint, disciplinaryCase, penaltyOrder, appeal, grievance}
