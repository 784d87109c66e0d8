// Records whose forms have optional fields that a rule reads, each entered without those fields.
import type {ExecutionContext} from 'ava'
import {consumerNotices} from '#modules/damrongtham/consumer/consumer.ts'
import {officialLeavePath} from '#modules/personnel/leave/leave.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {
  paperApprovalInput,
  sampleScanUpload,
  setUpAuditUnitWithDraftPlan,
} from '../../support/modules/audit/audit-paper.ts'
import {importFindings} from '../../support/modules/audit/duties.ts'
import {setUpEmptyCommittee} from '../../support/modules/committee/appointments.ts'
import {setUpMeetingWithManualClock} from '../../support/modules/committee/meeting-room.ts'
import {agendaItemInput, postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {setUpRiskPlanForPaperSigning} from '../../support/modules/control/paper-year.ts'
import {consumerComplaintInput, setUpTriagedPetition} from '../../support/modules/damrongtham/duties.ts'
import {setUpPmqaYear} from '../../support/modules/duties/pmqa.ts'
import {setUpComplaintCaseOffice} from '../../support/modules/integrity/dockets.ts'
import {
  inquiryCommitteeInput,
  seriousGroundsSteps,
  setUpCaseSignedOnPaper,
} from '../../support/modules/integrity/paper-case.ts'
import {setUpOfficeForLeaveTests} from '../../support/modules/personnel/leave.ts'
import {setUpOfficeWithPersonnelFile} from '../../support/modules/personnel/probation.ts'
import {dataBreachesUrl, setUpDataProtectionOffice} from '../../support/modules/privacy/privacy.ts'
import {setToday} from '../duties/scenarios.ts'
import {type MinimalEntry, sendRequired} from './entry.ts'

const reason = 'ตามเอกสาร'

/** A Civil Service Sub-Commission with all its seats filled. The elected members' term ends on `toDay`. */
async function fullSubcommittee(t: ExecutionContext, toDay: string) {
  const office = await setUpEmptyCommittee(t)
  const chair = {way: 'post', capacity: 'chair', positionId: 'governor', fromDay: '2026-01-01'}
  await postAcceptedForm(t, office.owner, `${office.path}/members`, chair)
  for (const capacity of ['vice-chair', 'secretary']) await office.appoint(capacity)
  for (const field of ['law', 'management', 'human-resources']) await office.appoint('expert', {fields: [field]})
  const elected: string[] = []
  for (let count = 0; count < 3; count++) elected.push(await office.appoint('elected', {toDay}))
  return {...office, elected}
}

const orderEntry = (subject: string, kind: string, line = {}): MinimalEntry => ({
  title: `a personnel order to ${kind}`,
  subjects: [subject],
  async enter(t) {
    const office = await setUpOfficeWithPersonnelFile(t)
    const {location} = await office.owner.post('/personnel/orders', {subject: 'คำสั่ง', effectiveOn: '2027-02-01', kind})
    t.is((await office.owner.post(`${location}/lines`, {officialId: office.id, ...line})).status, 303)
    return office
  },
})

export const entries: MinimalEntry[] = [
  {
    title: 'a member who fills a vacancy and names no predecessor',
    subjects: ['committee'],
    async enter(t) {
      const office = await fullSubcommittee(t, '2028-12-31')
      await office.end(office.elected[0] ?? '', '2027-01-02')
      await office.appoint('elected', {fromDay: '2027-01-12'})
      setToday(office.deps, '2027-02-03')
      return office
    },
  },
  {
    title: 'the members of a new term who name no predecessors',
    subjects: ['committee'],
    async enter(t) {
      const office = await fullSubcommittee(t, '2026-12-31')
      for (const _ of office.elected) await office.appoint('elected', {fromDay: '2027-01-12'})
      setToday(office.deps, '2027-04-01')
      return office
    },
  },
  {
    title: 'the chair of the Good Governance Committee',
    subjects: ['committee'],
    async enter(t) {
      const office = await setUpEmptyCommittee(t, 'good-governance')
      await office.appoint('chair')
      const rule = 'prime-minister/good-governance-composition'
      return {...office, open: [{rule, no: {inspector: 'no'}, yes: {inspector: 'yes'}}]}
    },
  },
  {
    title: 'a meeting with an absent and an outvoted member',
    subjects: ['meeting', 'resolution'],
    async enter(t) {
      const office = await setUpMeetingWithManualClock(t, [agendaItemInput()], 5)
      const {post, meeting, items, secretary: owner} = office
      for (const path of [meeting, items[0]]) await post(`${path}/opening`)
      await post(`${items[0]}/resolution`, {way: 'show', for: '4', against: '1', text: 'เห็นชอบ'})
      office.at('09:40')
      await post(`${meeting}/ending`)
      await office.continueOn('2027-01-15')
      await post(`${meeting}/minutes`)
      await post('/meetings', {
        committeeId: office.committeeId,
        heldOn: '2027-02-15',
        startsAt: '09:30',
        place: 'ห้อง 1',
      })
      setToday(office.deps, '2027-02-16')
      const memberId = office.members[2]?.id ?? ''
      const open = [
        {
          rule: 'administrative-procedure/dissent-with-reasons',
          no: {memberId, withoutReason: 'yes'},
          yes: {memberId, reason},
        },
      ]
      return {deps: office.deps, owner, open}
    },
  },
  {
    title: 'an annual plan that was approved on paper',
    subjects: ['annual-audit-plan', 'audit-plan-year'],
    async enter(t) {
      const {deps, chief, plan, record} = await setUpAuditUnitWithDraftPlan(t)
      await record(`${plan}/from-paper`, paperApprovalInput)
      const rule = 'comptroller-general/annual-plan-from-risk-assessment'
      const open = [{rule, no: {withoutRiskAssessment: 'yes'}, yes: {riskAssessedOn: '2026-09-01'}}]
      return {deps, owner: chief.client, open}
    },
  },
  {
    title: 'a charter that was approved on paper',
    subjects: ['audit-charter', 'audit-unit'],
    async enter(t) {
      const {deps, chief} = await setUpAuditOffice(t)
      const {location} = await chief.client.post('/audit/charter', {text: 'ข้อ 1 วัตถุประสงค์'})
      const {doneOn, signer} = paperApprovalInput
      await sendRequired(t, chief.client, `${location}/from-paper`, {doneOn, signer}, [sampleScanUpload])
      const rule = 'comptroller-general/charter-approved-and-published'
      return {deps, owner: chief.client, open: [{rule, yes: {publishedOn: '2027-01-15', publishedLetter: 'ว 12'}}]}
    },
  },
  {
    title: 'an imported finding',
    subjects: ['audit-finding'],
    async enter(t) {
      const office = await setUpAuditOffice(t)
      await importFindings(t, office, ['15/12/2569'])
      return {deps: office.deps, owner: office.chief.client}
    },
  },
  {
    title: 'an absence without good reason',
    subjects: ['official'],
    async enter(t) {
      const office = await setUpOfficeWithPersonnelFile(t, {absentSince: '2026-12-01', absenceExcused: 'no'})
      const no = {noDisciplinaryCase: 'yes', reason}
      const yes = {disciplinaryCaseOpenedOn: '2027-01-10', reason}
      return {...office, open: [{rule: 'civil-service/absence-over-15-days', no, yes}]}
    },
  },
  orderEntry('appointment', 'promote', {toPositionType: 'วิชาการ', toPositionLevel: 'ชำนาญการพิเศษ'}),
  orderEntry('resignation', 'resign'),
  {
    title: 'long sick leave that was approved on paper',
    subjects: ['leave'],
    async enter(t) {
      const {deps, id, clerk: owner} = await setUpOfficeForLeaveTests(t)
      const signed = {decidedOn: '2027-01-15', decidedByName: 'นางคลัง จังหวัด', signedAs: 'head'}
      const leave = {kind: 'sick', from: '2026-02-02', to: '2026-03-06'}
      t.is((await owner.post(`${officialLeavePath(id)}/paper`, {...signed, ...leave})).status, 303)
      return {deps, owner}
    },
  },
  {
    title: 'a consumer’s complaint',
    subjects: ['consumer-dispute'],
    async enter(t) {
      const office = await setUpTriagedPetition(t, 'consumer')
      await sendRequired(t, office.owner, `${office.matter.address}/consumer/sheet`, consumerComplaintInput)
      const yes = {notices: [...consumerNotices], noticesToldOn: '2027-01-04'}
      return {...office, open: [{rule: 'consumer-protection/consumer-told-four-things', no: {notices: 'none'}, yes}]}
    },
  },
  {
    title: 'a matter of the centre whose topic usually belongs to HR',
    subjects: ['centre-matter'],
    async enter(t) {
      const office = await setUpTriagedPetition(t)
      await office.matter.put({topic: 'การใช้อำนาจของเจ้าหน้าที่รัฐ', concernAskedOn: '2027-01-04'})
      return {
        ...office,
        open: [{rule: 'interior/complaint-routed', no: {end: 'hr'}, yes: {end: 'ours', words: reason}}],
      }
    },
  },
  {
    title: 'a data breach and its notice',
    subjects: ['data-breach'],
    async enter(t) {
      const {deps, guardian: owner} = await setUpDataProtectionOffice(t)
      const known = {title: 'อีเมลผิดผู้รับ', knownOn: '2027-01-13', knownTime: '14.30', kinds: 'confidentiality'}
      const path = await sendRequired(t, owner, `${dataBreachesUrl}/new`, known)
      await sendRequired(t, owner, `${path}/notice`, {notifiedOn: '2027-01-14', notifiedTime: '9.00'})
      setToday(deps, '2027-01-20')
      const rule = 'data-protection/breach-in-72-hours'
      return {deps, owner, open: [{rule, no: {isNoticeComplete: 'no'}, yes: {isNoticeComplete: 'yes'}}]}
    },
  },
  {
    title: 'a gift that a family member received two months before the report',
    subjects: ['gift-report'],
    async enter(t) {
      const {deps, officer: owner, accused} = await setUpComplaintCaseOffice(t)
      const {location} = await owner.post(`/integrity/gifts/officials/${accused.officialId}/from-paper`, {
        ...{what1: 'ผ้าไหม', value1: '5,000', giver: 'ร้านโขงทอง', giverIs: 'connected', occasion: 'ปีใหม่'},
        ...{receiver: 'นางมาลี', relation: 'คู่สมรส', receivedOn: '2026-11-01', doneOn: '2027-01-04'},
      })
      await sendRequired(t, owner, `${location}/settlement`, {outcome: 'returned'})
      const open = [{rule: 'prime-minister/gift-reported', yes: {knownOn: '2026-12-20', reason}}]
      return {deps, owner, open}
    },
  },
  {
    title: 'an inquiry committee that was appointed on paper',
    subjects: ['disciplinary-case'],
    async enter(t) {
      const {deps, owner, colleague, record} = await setUpCaseSignedOnPaper(t, seriousGroundsSteps)
      const {name} = await colleague('สมศักดิ์ ตั้งใจ')
      await record([['inquiry-ordered', {...inquiryCommitteeInput, members: name}]])
      setToday(deps, '2026-11-03')
      const no = {noneQualified: 'yes', reason}
      return {deps, owner, open: [{rule: 'civil-service/inquiry-committee-composition', no}]}
    },
  },
  {
    title: 'a PMQA self-assessment without answers',
    subjects: ['pmqa-assessment'],
    async enter(t) {
      const {deps, hr: owner} = await setUpPmqaYear(t)
      return {deps, owner}
    },
  },
  {
    title: 'the sending of an internal control report that was signed on paper',
    subjects: ['internal-control-report', 'control-year'],
    async enter(t) {
      const office = await setUpRiskPlanForPaperSigning(t)
      const sending = `${await office.signedReport()}/sending`
      await sendRequired(t, office.owner, sending, {letter: 'มห 0017/9', sentOn: '2026-11-25'})
      const rule = 'comptroller-general/internal-control-forms-complete'
      return {...office, open: [{rule, no: {formsSent: ['1', '4', '5']}, yes: {formsSent: ['1', '4', '5', '6']}}]}
    },
  },
]
