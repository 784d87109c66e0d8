import {newStepPath} from '#modules/integrity/docket/docket.ts'
import type {Day} from '#thai'
import {correct, reason} from '../../support/integrity/docket-corrections.ts'
import {docketOffice, refusedAt} from '../../support/integrity/dockets.ts'
import {report} from '../../support/integrity/inquiries.ts'
import {
  appointment,
  type CaseStep,
  committee,
  confession,
  dismissal,
  hearing,
  meeting,
  minorGrounds,
  objection,
  paperCase,
  quashing,
  reprimanded,
  screening,
  seriousGrounds,
  seriousReport,
} from '../../support/integrity/paper-case.ts'
import {act, cut, decidingOffice, reprimand, ruling, suspension} from '../../support/services/decided.ts'
import type {DeadlineRow, Rows} from '../row.ts'

/**
 * Builds a deadline test row for a disciplinary case. The steps in `before` trigger the duty, and those in `acts`
 * fulfil it. The result must link to the first of `acts`.
 */
const caseRow = (rule: string, dueOn: Day, before: CaseStep[], acts: CaseStep[], step?: string): DeadlineRow => ({
  rule,
  ...(step && {step}),
  async arrange(t) {
    const {deps, owner, id, record} = await paperCase(t, before)
    return {
      deps,
      owner,
      dueOn,
      async perform(doneOn, {href}) {
        t.is(href.split('?')[0], newStepPath(id, acts[0]?.[0] ?? ''))
        await record(acts, doneOn, href)
      },
    }
  },
})

const inquiry = [...seriousGrounds, ...appointment]
const heard = [...inquiry, ...hearing()]
const minorHeard = [...minorGrounds, ...appointment, ...hearing(reprimand.section)]
const minorReport: CaseStep = ['inquiry-reported', {...report, guilt1: 'minor', section1: reprimand.section}]
const minorPenalty: CaseStep = ['penalty-ordered', reprimand]
const extension: CaseStep = ['extended', {days: '60'}]
const retired: CaseStep[] = [['accused-left', {how: 'retired', onDay: '2026-09-01'}], ...seriousGrounds]
const appeal: CaseStep[] = [['penalty-served', {way: 'hand'}], ['appealed']]
const anonymousRule = 'prime-minister/anonymous-complaint-needs-evidence'
const compositionRule = 'civil-service/inquiry-committee-composition'
const onEvidence: CaseStep = ['screened', {marks: '*', end: 'ours', unsigned: 'evidence'}]

export const rows: Rows = {
  deadlines: [
    caseRow('prime-minister/complaint-answered-in-15-days', '2026-10-16', [], [['told']], 'complaint case'),
    caseRow(
      'civil-service/fact-finding-time',
      '2026-12-17',
      [screening],
      [
        ['fact-finding-ordered', committee],
        ['fact-finding-reported', {reasons: 'ตรงกัน', grounds: 'yes'}],
      ],
    ),
    caseRow(
      'anti-corruption/finding-acted-on',
      '2026-12-02',
      [['finding-received', {finder: 'nacc', offence: 'corruption'}]],
      dismissal,
    ),
    caseRow('anti-corruption/inquiry-notified', '2026-12-02', inquiry, [['nacc-told']]),
    caseRow('civil-service/decision-reported-up', '2026-12-02', reprimanded, [['reported-up']]),
    caseRow('civil-service/inquiry-after-leaving', '2027-09-01', retired, [['inquiry-ordered', committee]]),
    caseRow('civil-service/inquiry-report-sent', '2026-12-17', [...heard, seriousReport], dismissal.slice(0, 1)),
    caseRow(
      'civil-service/inquiry-time',
      '2026-11-09',
      inquiry,
      [...hearing().with(0, ['meeting', {...meeting[1], whyLate: 'ประธานติดราชการ'}]), seriousReport],
      'first meeting',
    ),
    caseRow('civil-service/inquiry-time', '2027-03-02', heard, [seriousReport], 'report'),
    caseRow(
      'civil-service/inquiry-time',
      '2027-05-01',
      [...heard, extension, extension],
      [['delay-reported'], seriousReport],
      'report of delay',
    ),
    caseRow(
      'civil-service/minor-case-time',
      '2026-12-17',
      [...minorGrounds, confession],
      [minorPenalty],
      'no committee',
    ),
    caseRow('civil-service/minor-case-time', '2027-01-01', minorHeard, [minorReport, minorPenalty], 'report'),
    caseRow('civil-service/minor-case-time', '2026-12-17', [...minorHeard, minorReport], [minorPenalty], 'decision'),
    caseRow(
      'civil-service/suspension-over-a-year',
      '2027-11-02',
      [...seriousGrounds, ['suspended', suspension]],
      [['brought-back']],
    ),
    caseRow('civil-service/penalty-after-leaving', '2029-09-01', [...retired, confession], dismissal),
    caseRow(
      'civil-service/proceedings-anew',
      '2028-11-02',
      [
        ...retired,
        confession,
        ...dismissal,
        ...appeal,
        quashing,
        ['penalty-cancelled'],
        ['anew', {as: 'serious'}],
        confession,
      ],
      dismissal,
    ),
    caseRow(
      'civil-service/appeal-clock',
      '2027-03-02',
      [...reprimanded, ...appeal],
      [['appeal-decided', {...ruling, outcome: 'upheld'}]],
      'ruling',
    ),
    caseRow(
      'civil-service/appeal-clock',
      '2026-12-02',
      [...reprimanded, ...appeal, quashing],
      [['penalty-cancelled']],
      'carrying out',
    ),
    {
      rule: 'civil-service/objection-decided',
      isRecordableLate: true,
      async arrange(t) {
        const {deps, owner, submit} = await paperCase(t, [...inquiry, objection])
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
        const {deps, head, accused} = await docketOffice(t)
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
        const {deps, owner, page} = await paperCase(t, [['added'], onEvidence], {anonymous: 1})
        await owner.postJson((await page()).steps.at(-1).withdraw, {reason})
        return {deps, owner, resolve: (form) => form.send({words: 'ผู้ร้องส่งรายการโอนเงินมาด้วย'})}
      },
    },
    {
      rule: compositionRule,
      async arrange(t) {
        const {deps, owner} = await paperCase(t, [
          ...seriousGrounds,
          ['inquiry-ordered', {...committee, members: '', asSigned: 'yes'}],
        ])
        return {deps, owner, resolve: ({href}) => correct(owner, href, committee)}
      },
    },
  ],
  enforced: [
    {
      rules: [anonymousRule],
      async prove(t) {
        const {submit, record} = await paperCase(t, [], {anonymous: 1})
        t.is((await submit(onEvidence)).status, 422)
        await record([['added'], onEvidence])
      },
    },
    {
      rules: [compositionRule, 'civil-service/inquiry-committee'],
      async prove(t) {
        const {send, submit, record, order, accusedIds} = await paperCase(t, seriousGrounds)
        const tooFew = {...order, accused: accusedIds, members: '', asSigned: 'yes'}
        t.deepEqual(refusedAt(await send('inquiry-ordered', tooFew)), ['members', 'qualified'])
        await record([...appointment, meeting, meeting, ['meeting', {...meeting[1], purpose: 'opinion'}]])
        t.is((await submit(seriousReport)).status, 422)
        await record([...hearing().slice(2), seriousReport])
      },
    },
    {
      rules: ['civil-service/penalty-fits', 'civil-service/salary-cut-arithmetic'],
      async prove(t) {
        const {send, take, paper} = await (await decidingOffice(t)).minor()
        for (const [name, value] of Object.entries({penalty: 'ไล่ออก', section: '', cutPercent: '5', cutMonths: '4'}))
          t.deepEqual(refusedAt(await send('penalty-ordered', {...cut, [name]: value})), [name])
        await take('penalty-ordered', cut)
        t.regex(await paper(), /1,130/)
      },
    },
    {
      rules: ['civil-service/serious-penalty-after-resolution'],
      async prove(t) {
        const {send, record} = await paperCase(t, [...seriousGrounds, confession])
        t.is((await send('penalty-ordered', {...act, penalty: 'ไล่ออก'})).status, 409)
        await record(dismissal)
      },
    },
  ],
}
