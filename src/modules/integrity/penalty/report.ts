// Every decision is reported to the ministry's อ.ก.พ. or to ก.พ., who may change it (s.103).

import {penalties} from '#modules/committee'
import {act} from '../acts.ts'
import {leftOn} from '../branch/basis.ts'
import type {Step} from '../docket/dossier.ts'
import {alertEnding} from '../docket/oversight.ts'
import {last, stateOf} from '../docket/standing.ts'
import {superiorOf} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {facts, matterAsk, matterOf, thai} from '../step/paper.ts'
import {type Now, next, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {
  appealOf,
  decisionOf,
  isAfter,
  isGone,
  isGrave,
  orderForPayer,
  owedToRuling,
  penaltyOf,
  reportOf,
  servingOf,
  suspensionOf,
} from './course.ts'
import {citedAs} from './filing.ts'
import * as say from './wording.ts'

const own = {area: 'penalty', about: 'accused', by: 'edit'} as const
const superiors = ask.worded('penalty.superior', ['ministry-subcommittee', 'ocsc'])
const addresseeOf = (now: Now) => superiorOf(now, last(now, 'resolved')?.details.by ?? null)

function resultOf(now: Now, step: Step): string {
  if (step.kind === 'discharged') return thai(`penalty.discharge.${step.details.way ?? 'no-guilt'}`)
  if (step.kind !== 'penalty-ordered') return 'ยุติเรื่อง เพราะกรณีไม่มีมูล'
  const since = last(now, 'penalty-ordered', 'penalty-cancelled')
  const later = since?.id === step.id || !since ? '' : ` (ต่อมายกเลิกโดยคำสั่ง${citedAs(since)})`
  return `ลงโทษ${say.penaltyText(step.details)} ${say.offenceText(step.details)}${later}`
}

export const reportedUp = stepKind({
  ...own,
  kind: 'reported-up',
  signed: true,
  when: (now) => next(decisionOf(now) && !reportOf(now) && !isGone(now) && stateOf(now) !== 'final'),
  letter: 'optional',
  words: 'optional',
  asks(at) {
    const to = addresseeOf(at)
    const help = `penalty.reported-up.${to === null ? 'unknown' : 'known'}`
    return {
      to: ask.one(
        superiors.filter(({value}) => to === null || value === to),
        {help, first: to ?? ''},
      ),
      matter: matterAsk(at),
    }
  },
  details: (_at, {to}) => ({to}),
  paper(at, {details: {to}, words: text}, {matter}) {
    const decision = decisionOf(at) as Step
    const ministry = at.who?.ministry?.replace(/^กระทรวง/, '') ?? ''
    return {
      form: 'letter',
      title: 'รายงานการดำเนินการทางวินัย',
      to: to === 'ocsc' ? 'เลขาธิการ ก.พ.' : `ประธาน อ.ก.พ.${ministry.startsWith('สำนัก') ? '' : 'กระทรวง'}${ministry}`,
      enclosed: 'สำเนาคำสั่งและสำนวนการดำเนินการทางวินัย',
      ...stepBody(at, 'reported-up', {
        shipped: `
          ด้วยจังหวัดได้ดำเนินการทางวินัยแก่ {ผู้ถูกกล่าวหา} เสร็จแล้ว จึงขอรายงานตามมาตรา 103 แห่ง${act} พร้อมส่งสำเนาคำสั่งและสำนวนมาด้วย ดังนี้
          {ผลการดำเนินการ}
          {รายละเอียด}
          จึงเรียนมาเพื่อโปรดพิจารณา`,
        required: {
          ผู้ถูกกล่าวหา: say.named(at),
          ผลการดำเนินการ: [
            facts({
              เรื่องที่กล่าวหา: matter ?? matterOf(at),
              ผลการดำเนินการ: resultOf(at, decision),
              คำสั่งหรือหนังสือ: citedAs(decision),
              สั่งตาม: say.describeGrounds(at).join(' และ'),
            }),
          ],
          รายละเอียด: say.paragraphs(text),
        },
      }),
    }
  },
})

const isAnswered = (now: Now) => isAfter(last(now, 'superior-answered'), reportOf(now))

/**
 * Lists the answers that the higher authority can give to a report. It cannot impose a penalty on someone who was never
 * charged without new proceedings.
 */
function answersOf(now: Now) {
  if (penaltyOf(now)) return ['stands', 'penalty', 'cancel', 'anew'] as const
  return last(now, 'discharged') ? (['stands', 'penalty', 'anew'] as const) : (['stands', 'anew'] as const)
}

/**
 * Lists, as form choices, the penalties that a higher body can impose on the accused. Only serious penalties apply
 * after leaving the service.
 */
export const rulable = (now: Now) =>
  penalties
    .filter((each) => leftOn(now) === null || isGrave(each))
    .map((value) => ({value, word: `penalty.name.${value}`}))

export const superiorAnswered = stepKind({
  ...own,
  kind: 'superior-answered',
  when(now) {
    if (!reportOf(now) || isAnswered(now) || isGone(now) || owedToRuling(now)) return false
    return stateOf(now) === 'reported-up' ? 'next' : 'possible'
  },
  earliest: (now) => reportOf(now)?.onDay,
  letter: 'required',
  words: 'optional',
  files: 'optional',
  own: ['onDay'],
  asks: (at) => ({
    answer: ask.one(ask.worded('penalty.answer', answersOf(at))),
    ...((answersOf(at).length > 2 && {penalty: ask.optionalOne(rulable(at))}) as {
      penalty: ask.Ask<(typeof penalties)[number] | null>
    }),
  }),
  details(_at, {answer, penalty = null}, refuse) {
    if (answer === 'penalty' && penalty === null) refuse('penalty', 'penalty.problem.ruled')
    if (answer !== 'penalty' && penalty !== null) refuse('penalty', 'penalty.problem.notForThis')
    return {changes: answer !== 'stands', penalty, anew: answer === 'anew'}
  },
})

/** The step that closes the case against one accused. A later appeal or ruling reopens the case. */
export const closed = stepKind({
  ...own,
  kind: 'closed',
  when(now) {
    const owed = owedToRuling(now)
    const isOpen = suspensionOf(now) || appealOf(now) || orderForPayer(now) || (penaltyOf(now) && !servingOf(now))
    if (!reportOf(now) || isOpen || (owed && owed !== 'anew') || isGone(now) || stateOf(now) === 'final') return false
    return !owed && (isAnswered(now) || last(now, 'appeal-decided')) ? 'next' : 'possible'
  },
  earliest: (now) => now.steps.findLast(({accusedId}) => accusedId === now.who?.id)?.onDay,
  words: 'optional',
  details(at, {words: text}, refuse) {
    if (owedToRuling(at) && text === null) refuse('words', 'penalty.problem.whyNotAnew')
    return {}
  },
  async done(tx, at, step) {
    // Raise an alert only if a ruling has not been carried out. Otherwise, closing merely files a decision that was
    // signed and reported.
    if (owedToRuling({...at, steps: at.steps.filter(({id}) => id !== step.id)})) await alertEnding(tx, at, step)
  },
})
