// The steps after a penalty is quashed: an order cancels the penalty and, if only the procedure was faulty, the
// proceedings restart.
import {act} from '../acts.ts'
import {leftOn} from '../branch/basis.ts'
import {ever} from '../docket/standing.ts'
import {lastRuling, owedToRuling, penaltyOf} from '../penalty/course.ts'
import * as filing from '../penalty/filing.ts'
import {moneyText} from '../penalty/penalty.paper.ts'
import {lastDayAfterLeaving} from '../penalty/penalty.ts'
import * as say from '../penalty/wording.ts'
import * as ask from '../step/ask.ts'
import {next, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'

const own = {area: 'appeal', about: 'accused', by: 'edit', words: 'optional'} as const

export const penaltyCancelled = stepKind({
  ...own,
  kind: 'penalty-cancelled',
  signed: true,
  handed: true,
  when: (now) => next(owedToRuling(now) === 'penalty-cancelled'),
  asks: filing.returnAsks,
  details: async (at, input) => ({
    penaltyStepId: penaltyOf(at)?.id ?? '',
    orderId: null,
    effect: await filing.releaseOf(at, input),
  }),
  problems: (at, {details: {effect}, onDay}) =>
    filing.problemsOfEffect(at, onDay, {kind: 'annul-penalty', effect}, filing.afterwards(at)),
  paper(at, {details: {effect}, words: text}) {
    const old = penaltyOf(at)
    const ruling = lastRuling(at)
    const order = `คำสั่งลงโทษ${old && `${say.penaltyName(old.details.penalty)} ${filing.citedAs(old)}`}`
    const grounds = ruling ? [say.rulingText(at, ruling)] : []
    return {
      form: 'order',
      title: `ยกเลิกคำสั่งลงโทษ${effect?.returns ? 'และให้กลับเข้ารับราชการ' : ''}`,
      ...stepBody(at, 'penalty-cancelled', {
        shipped: `
          ตามที่ได้มี{คำสั่งเดิม} แก่ {ผู้ถูกลงโทษ} นั้น บัดนี้มี{คำวินิจฉัย} ให้ยกเลิกการลงโทษดังกล่าว {การดำเนินการใหม่}
          {เหตุผล}
          ${say.byVirtueOf('มาตรา 105', [])} จึงให้{ข้อสั่งการ}
          {การกลับเข้ารับราชการ}
          {ผลต่อเงินเดือน}
          ทั้งนี้ ให้ลบรายการโทษดังกล่าวออกจากทะเบียนประวัติ`,
        required: {
          ผู้ถูกลงโทษ: say.named(at),
          คำวินิจฉัย: grounds.join(''),
          การดำเนินการใหม่: ruling?.anew ? 'และให้ดำเนินการใหม่ให้ถูกต้อง' : '',
          เหตุผล: say.paragraphs(text),
          ข้อสั่งการ: `ยกเลิก${order}`,
          การกลับเข้ารับราชการ: filing.returnText(at, effect) ?? '',
          ผลต่อเงินเดือน: moneyText(at, false) ?? '',
        },
        optional: {คำสั่งเดิม: order},
      }),
    }
  },
  revert: filing.revert,
  async done(tx, at, step) {
    const {effect, penaltyStepId} = step.details
    const cancels = ever(at, 'penalty-ordered').find(({id}) => id === penaltyStepId)?.details.orderId ?? null
    const payload = {subject: 'ยกเลิกคำสั่งลงโทษ', cites: `มาตรา 105 แห่ง${act}`}
    return {orderId: await filing.enter(tx, at, step, {kind: 'annul-penalty', effect, cancels, ...payload})}
  },
})

export const anew = stepKind({
  ...own,
  kind: 'anew',
  when: (now) => next(owedToRuling(now) === 'anew'),
  earliest: (now) => lastRuling(now)?.step.onDay,
  asks: (at) => ({as: ask.one(ask.worded('appeal.as', leftOn(at) === null ? ['minor', 'serious'] : ['serious']))}),
  details: (_at, {as}) => ({serious: as === 'serious'}),
  async problems(at, {onDay}) {
    const day = await lastDayAfterLeaving(at)
    return day !== null && onDay > day
      ? [{field: 'onDay', message: {key: 'appeal.problem.tooLate', values: {day}}}]
      : []
  },
})
