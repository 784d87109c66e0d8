import test from 'ava'
import type {Deps} from '#core'
import {
  buildHearingSteps,
  type CaseStep,
  confessionCaseStep,
  expulsionCaseSteps,
  inquiryAppointmentSteps,
  inquiryCommitteeInput,
  minorOffenceCaseSteps,
  objectionCaseStep,
  quashingCaseStep,
  screeningCaseStep,
  seriousGroundsSteps,
  seriousOffenceInquiryReportStep,
  setUpCaseSignedOnPaper,
} from '../../../support/modules/integrity/paper-case.ts'
import {reprimandInput, suspensionInput} from '../../../support/services/disciplinary-decisions.ts'
import {checkAndListRuleResults, setToday} from '../../../sweeps/duties/scenarios.ts'

const states = async (deps: Deps, rule: string) => (await checkAndListRuleResults({deps}, rule)).map(({state}) => state)
const inquiry = [...seriousGroundsSteps, ...inquiryAppointmentSteps]

test('an objection that was not decided in time stays a breach after a later objection is decided, and the compliance results name no one', async (t) => {
  const {deps, record, reference, night} = await setUpCaseSignedOnPaper(t, [...inquiry, objectionCaseStep])
  await night()
  await record([objectionCaseStep, ['objection-decided', {outcome: 'refused'}]], '2027-01-10')
  t.like(await checkAndListRuleResults({deps}, 'civil-service/objection-decided'), [
    {state: 'past', label: `เรื่องลับที่ ${reference} (ครั้งที่ 1)`},
    {state: 'met', label: `เรื่องลับที่ ${reference} (ครั้งที่ 2)`},
  ])
})

test('the accused’s death cancels a duty that was not yet overdue, and keeps an existing breach', async (t) => {
  const {deps, record} = await setUpCaseSignedOnPaper(t, inquiry)
  await record([['accused-died']], '2026-12-02')
  t.deepEqual(await states(deps, 'anti-corruption/inquiry-notified'), ['not-applicable'])
  t.deepEqual(await states(deps, 'civil-service/inquiry-time'), ['past'])
  t.deepEqual(await states(deps, 'civil-service/inquiry-committee-composition'), ['met'])
})

test('appointing a new inquiry committee keeps the breaches for the first committee’s missed meeting and late notice', async (t) => {
  const {deps, record} = await setUpCaseSignedOnPaper(t, inquiry)
  await record([['nacc-told'], ...inquiryAppointmentSteps], '2027-01-10')
  t.deepEqual(await states(deps, 'civil-service/inquiry-time'), ['past', 'due'])
  t.deepEqual(await states(deps, 'anti-corruption/inquiry-notified'), ['late'])
})

test('restarting disciplinary proceedings keeps the breach for the original late penalty, which links to the form that corrects that penalty', async (t) => {
  const {deps, record, owner, page} = await setUpCaseSignedOnPaper(t, [...minorOffenceCaseSteps, confessionCaseStep])
  await record([['penalty-ordered', reprimandInput]], '2026-12-18')
  const {correct} = (await page()).steps[0]
  await record([['appealed'], quashingCaseStep, ['penalty-cancelled'], ['anew', {as: 'minor'}]], '2027-01-10')
  const results = await checkAndListRuleResults({deps}, 'civil-service/minor-case-time')
  t.like(results, [{state: 'late'}, {state: 'due'}])
  t.is((await owner.getJson(`/compliance/results/${results[0]?.id}`)).json().mend.href, correct)
})

test('an overlong suspension stays a breach after the official retires', async (t) => {
  const {deps, record} = await setUpCaseSignedOnPaper(t, [...seriousGroundsSteps, ['suspended', suspensionInput]])
  setToday(deps, '2027-12-01')
  await record([['accused-left', {how: 'retired'}]], '2027-11-03')
  t.deepEqual(await states(deps, 'civil-service/suspension-over-a-year'), ['past'])
})

test('required letters that were never sent remain outstanding after the case is closed, and can be recorded late', async (t) => {
  const extension: CaseStep = ['extended', {days: '60'}]
  const {deps, record} = await setUpCaseSignedOnPaper(t, [...inquiry, ...buildHearingSteps(), extension, extension])
  setToday(deps, '2027-05-10')
  await record(
    [
      seriousOffenceInquiryReportStep,
      ...expulsionCaseSteps,
      ['penalty-served', {way: 'hand'}],
      ['reported-up'],
      ['closed'],
    ],
    '2027-05-03',
  )
  for (const [rule, kind] of [
    ['civil-service/inquiry-time', 'delay-reported'],
    ['anti-corruption/inquiry-notified', 'nacc-told'],
  ] as const) {
    t.deepEqual(await states(deps, rule), ['open'])
    await record([[kind]], '2027-05-10')
    t.deepEqual(await states(deps, rule), ['late'])
  }
})

test('an order recorded from paper with a chair ranked below the accused stays a breach after the chair is replaced', async (t) => {
  const {deps, record, submit, colleague} = await setUpCaseSignedOnPaper(t, seriousGroundsSteps)
  const {name: chair} = await colleague('น้อย อาวุโส', [], {positionLevel: 'ปฏิบัติการ'})
  t.is((await submit(['inquiry-ordered', {...inquiryCommitteeInput, chair}])).status, 422)
  await record([
    ['inquiry-ordered', {...inquiryCommitteeInput, chair, asSigned: 'yes'}],
    ['members-changed', inquiryCommitteeInput],
  ])
  t.deepEqual((await states(deps, 'civil-service/inquiry-committee-composition')).sort(), ['met', 'past'])
})

test('the fact-finding deadline runs from the entered date on which the complaint reached the disciplinary authority', async (t) => {
  const {deps, submit} = await setUpCaseSignedOnPaper(t, [])
  for (const [proposedOn, status] of [
    ['2026-09-30', 422],
    ['2026-11-03', 422],
    ['2026-10-05', 303],
  ] as const)
    t.is((await submit(['screened', {...screeningCaseStep[1], proposedOn}])).status, status)
  t.like(await checkAndListRuleResults({deps}, 'civil-service/fact-finding-time'), [{dueOn: '2026-11-19'}])
})

test('a compliance result links to the overdue step only for users who may take it, and links to the approval request once the step is submitted', async (t) => {
  const {deps, owner, governor, chair, accused, send} = await setUpCaseSignedOnPaper(t, inquiry)
  const [result] = await checkAndListRuleResults({deps}, 'anti-corruption/inquiry-notified')
  const path = `/compliance/results/${result?.id}`
  for (const reader of [governor, chair]) t.is((await reader.getJson(path)).json().mend, null)
  t.is((await accused.get(path)).status, 404)
  await send('nacc-told', {to: 'เลขาธิการ'})
  const {href} = (await owner.getJson(path)).json().mend
  t.regex(href, /^\/decisions\//)
  t.is((await owner.get(href)).status, 200)
})
