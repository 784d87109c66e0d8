import {newStepPath} from '#modules/integrity/docket/docket.ts'
import type {Day} from '#thai'
import {docketCorrectionReason, postDocketCorrection} from '../../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'
import {inquiryReportInput} from '../../../support/modules/integrity/inquiries.ts'
import {
  buildHearingSteps,
  type CaseStep,
  confessionCaseStep,
  expulsionCaseSteps,
  inquiryAppointmentSteps,
  inquiryCommitteeInput,
  meetingCaseStep,
  minorOffenceCaseSteps,
  objectionCaseStep,
  quashingCaseStep,
  reprimandCaseSteps,
  screeningCaseStep,
  seriousGroundsSteps,
  seriousOffenceInquiryReportStep,
  setUpCaseSignedOnPaper,
} from '../../../support/modules/integrity/paper-case.ts'
import {
  appealRulingInput,
  offenceInput,
  reprimandInput,
  salaryDeductionInput,
  setUpDisciplinaryDecisionOffice,
  suspensionInput,
} from '../../../support/services/disciplinary-decisions.ts'
import type {DeadlineRuleTestCase, RuleTestCases} from '../row.ts'

/** The steps that the inquiry committee owes. The case officer only chases them once they are overdue. */
const committeeSteps: (string | undefined)[] = ['first meeting', 'report']

/**
 * Builds the test case for a deadline in a disciplinary procedure. `before` lists the procedural steps that start the
 * deadline, and `acts` lists the steps that meet it. The compliance result must link to the form of the first step in
 * `acts`.
 */
const caseRow = (
  rule: string,
  dueOn: Day,
  before: CaseStep[],
  acts: CaseStep[],
  step?: string,
): DeadlineRuleTestCase => ({
  rule,
  ...(step && {step}),
  async arrange(t) {
    const {deps, owner, chair, id, record} = await setUpCaseSignedOnPaper(t, before)
    return {
      deps,
      owner,
      debtor: committeeSteps.includes(step) ? chair : owner,
      dueOn,
      async perform(doneOn, {href}) {
        t.is(href.split('?')[0], newStepPath(id, acts[0]?.[0] ?? ''))
        await record(acts, doneOn, href)
      },
    }
  },
})

const inquiry = [...seriousGroundsSteps, ...inquiryAppointmentSteps]
const heard = [...inquiry, ...buildHearingSteps()]
const minorHeard = [...minorOffenceCaseSteps, ...inquiryAppointmentSteps, ...buildHearingSteps(reprimandInput.section)]
const minorReport: CaseStep = [
  'inquiry-reported',
  {...inquiryReportInput, guilt1: 'minor', section1: reprimandInput.section},
]
const minorPenalty: CaseStep = ['penalty-ordered', reprimandInput]
const extension: CaseStep = ['extended', {days: '60'}]
const retired: CaseStep[] = [['accused-left', {how: 'retired', onDay: '2026-09-01'}], ...seriousGroundsSteps]
const appeal: CaseStep[] = [['penalty-served', {way: 'hand'}], ['appealed']]
const anonymousRule = 'prime-minister/anonymous-complaint-needs-evidence'
const compositionRule = 'civil-service/inquiry-committee-composition'
const onEvidence: CaseStep = ['screened', {marks: '*', end: 'ours', unsigned: 'evidence'}]

export const rows: RuleTestCases = {
  deadlines: [
    caseRow('prime-minister/complaint-answered-in-15-days', '2026-10-16', [], [['told']], 'complaint case'),
    caseRow(
      'civil-service/fact-finding-time',
      '2026-12-17',
      [screeningCaseStep],
      [
        ['fact-finding-ordered', inquiryCommitteeInput],
        ['fact-finding-reported', {reasons: 'ตรงกัน', grounds: 'yes'}],
      ],
    ),
    caseRow(
      'anti-corruption/finding-acted-on',
      '2026-12-02',
      [['finding-received', {finder: 'nacc', offence: 'corruption'}]],
      expulsionCaseSteps,
    ),
    caseRow('anti-corruption/inquiry-notified', '2026-12-02', inquiry, [['nacc-told']]),
    caseRow('civil-service/decision-reported-up', '2026-12-02', reprimandCaseSteps, [['reported-up']]),
    caseRow('civil-service/inquiry-after-leaving', '2027-09-01', retired, [['inquiry-ordered', inquiryCommitteeInput]]),
    caseRow(
      'civil-service/inquiry-report-sent',
      '2026-12-17',
      [...heard, seriousOffenceInquiryReportStep],
      expulsionCaseSteps.slice(0, 1),
    ),
    caseRow(
      'civil-service/inquiry-time',
      '2026-11-09',
      inquiry,
      [
        ...buildHearingSteps().with(0, ['meeting', {...meetingCaseStep[1], whyLate: 'ประธานติดราชการ'}]),
        seriousOffenceInquiryReportStep,
      ],
      'first meeting',
    ),
    caseRow('civil-service/inquiry-time', '2027-03-02', heard, [seriousOffenceInquiryReportStep], 'report'),
    caseRow(
      'civil-service/inquiry-time',
      '2027-05-01',
      [...heard, extension, extension],
      [['delay-reported'], seriousOffenceInquiryReportStep],
      'report of delay',
    ),
    caseRow(
      'civil-service/minor-case-time',
      '2026-12-17',
      [...minorOffenceCaseSteps, confessionCaseStep],
      [minorPenalty],
      'no committee',
    ),
    caseRow('civil-service/minor-case-time', '2027-01-01', minorHeard, [minorReport, minorPenalty], 'report'),
    caseRow('civil-service/minor-case-time', '2026-12-17', [...minorHeard, minorReport], [minorPenalty], 'decision'),
    caseRow(
      'civil-service/suspension-over-a-year',
      '2027-11-02',
      [...seriousGroundsSteps, ['suspended', suspensionInput]],
      [['brought-back']],
    ),
    caseRow('civil-service/penalty-after-leaving', '2029-09-01', [...retired, confessionCaseStep], expulsionCaseSteps),
    caseRow(
      'civil-service/proceedings-anew',
      '2028-11-02',
      [
        ...retired,
        confessionCaseStep,
        ...expulsionCaseSteps,
        ...appeal,
        quashingCaseStep,
        ['penalty-cancelled'],
        ['anew', {as: 'serious'}],
        confessionCaseStep,
      ],
      expulsionCaseSteps,
    ),
    caseRow(
      'civil-service/appeal-clock',
      '2027-03-02',
      [...reprimandCaseSteps, ...appeal],
      [['appeal-decided', {...appealRulingInput, outcome: 'upheld'}]],
      'ruling',
    ),
    caseRow(
      'civil-service/appeal-clock',
      '2026-12-02',
      [...reprimandCaseSteps, ...appeal, quashingCaseStep],
      [['penalty-cancelled']],
      'carrying out',
    ),
    {
      rule: 'civil-service/objection-decided',
      isRecordableLate: true,
      async arrange(t) {
        const {deps, owner, submit} = await setUpCaseSignedOnPaper(t, [...inquiry, objectionCaseStep])
        const dueOn = '2026-11-17'
        return {
          deps,
          owner,
          dueOn,
          async perform(doneOn, {href}) {
            await submit(['objection-decided', {outcome: 'refused'}], doneOn, href)
          },
        }
      },
    },
    {
      rule: 'civil-service/grievance-in-30-days',
      intakePath: '/integrity/grievances/new',
      async arrange(t) {
        const {deps, head, accused} = await setUpComplaintCaseOffice(t)
        const grievance = {
          aggrieved: accused.name,
          cause: 'below',
          superior: 'นายหัวหน้า ฝ่ายคลัง',
          title: 'ไม่เป็นธรรม',
          what: 'มอบงานเกินควร',
          causeKnownOn: '2026-11-02',
        }
        return {
          deps,
          owner: head,
          dueOn: '2026-12-02',
          perform: (receivedOn, form) => form.send({...grievance, receivedOn}),
        }
      },
    },
  ],
  breaches: [
    {
      rule: anonymousRule,
      async arrange(t) {
        const {deps, owner, page} = await setUpCaseSignedOnPaper(t, [['added'], onEvidence], {anonymous: 1})
        await owner.postJson((await page()).steps.at(-1).withdraw, {reason: docketCorrectionReason})
        return {deps, owner, resolve: (form) => form.send({words: 'ผู้ร้องส่งรายการโอนเงินมาด้วย'})}
      },
    },
    {
      rule: compositionRule,
      async arrange(t) {
        const {deps, owner} = await setUpCaseSignedOnPaper(t, [
          ...seriousGroundsSteps,
          ['inquiry-ordered', {...inquiryCommitteeInput, members: '', noneQualified: 'yes', asSigned: 'yes'}],
        ])
        return {deps, owner, resolve: ({href}) => postDocketCorrection(owner, href, inquiryCommitteeInput)}
      },
    },
  ],
  enforced: [
    {
      rules: [anonymousRule],
      async prove(t) {
        const {submit, record} = await setUpCaseSignedOnPaper(t, [], {anonymous: 1})
        t.is((await submit(onEvidence)).status, 422)
        await record([['added'], onEvidence])
      },
    },
    {
      rules: [compositionRule, 'civil-service/inquiry-committee'],
      async prove(t) {
        const {send, submit, record, order, accusedIds} = await setUpCaseSignedOnPaper(t, seriousGroundsSteps)
        const tooFew = {...order, accused: accusedIds, members: '', asSigned: 'yes'}
        t.deepEqual(listInvalidFields(await send('inquiry-ordered', tooFew)), ['members', 'qualified'])
        await record([
          ...inquiryAppointmentSteps,
          meetingCaseStep,
          meetingCaseStep,
          ['meeting', {...meetingCaseStep[1], purpose: 'opinion'}],
        ])
        t.is((await submit(seriousOffenceInquiryReportStep)).status, 422)
        await record([...buildHearingSteps().slice(2), seriousOffenceInquiryReportStep])
      },
    },
    {
      rules: ['civil-service/penalty-fits', 'civil-service/salary-cut-arithmetic'],
      async prove(t) {
        const {send, take, paper} = await (await setUpDisciplinaryDecisionOffice(t)).minor()
        for (const [name, value] of Object.entries({penalty: 'ไล่ออก', section: '', cutPercent: '5', cutMonths: '4'}))
          t.deepEqual(listInvalidFields(await send('penalty-ordered', {...salaryDeductionInput, [name]: value})), [
            name,
          ])
        await take('penalty-ordered', salaryDeductionInput)
        t.regex(await paper(), /1,130/)
      },
    },
    {
      rules: ['civil-service/serious-penalty-after-resolution'],
      async prove(t) {
        const {send, record} = await setUpCaseSignedOnPaper(t, [...seriousGroundsSteps, confessionCaseStep])
        t.is((await send('penalty-ordered', {...offenceInput, penalty: 'ไล่ออก'})).status, 409)
        await record(expulsionCaseSteps)
      },
    },
  ],
}
