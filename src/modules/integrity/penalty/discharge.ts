// The docket step that ends a case without a penalty, because the accused is not guilty or the penalty is remitted
// (งดโทษ).
import {findingOf, isSerious, isUncharged, leftOn} from '../branch/basis.ts'
import {isUndecided, last, stateOf} from '../docket/standing.ts'
import {resolutionForSigner, resolutionProblems, resolvedPenalty} from '../resolution/resolved.ts'
import * as ask from '../step/ask.ts'
import {type Now, next, possible, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {isRipe, isSpared, suspensionOf} from './course.ts'
import * as filing from './filing.ts'
import {lastDayAfterLeaving} from './penalty.ts'
import * as say from './wording.ts'

const orders = {
  'no-guilt': ['มาตรา 92', 'จึงให้ยุติเรื่อง เนื่องจากฟังไม่ได้ว่ากระทำผิดวินัย'],
  pledge: ['มาตรา 96', 'เห็นว่าเป็นความผิดวินัยเล็กน้อยและมีเหตุอันควรงดโทษ จึงให้งดโทษ โดยให้ทำทัณฑ์บนเป็นหนังสือ'],
  warning: ['มาตรา 96', 'เห็นว่าเป็นความผิดวินัยเล็กน้อยและมีเหตุอันควรงดโทษ จึงให้งดโทษ โดยว่ากล่าวตักเตือน'],
  left: ['มาตรา 100', 'จึงให้งดโทษ เนื่องจากเป็นความผิดวินัยอย่างไม่ร้ายแรงและผู้นี้ออกจากราชการแล้ว'],
  lapsed: ['มาตรา 100', 'จึงให้ยุติการดำเนินการโดยไม่ลงโทษ เนื่องจากพ้นกำหนดเวลาที่จะสั่งลงโทษผู้ซึ่งออกจากราชการแล้ว'],
} as const
type Ground = keyof typeof orders

/**
 * Lists the grounds on which the accused can be discharged. A sub-commission's resolution is binding, as is a finding
 * of guilt by ป.ป.ช. or ป.ป.ท.
 */
function groundsOf(now: Now): Ground[] {
  const resolved = last(now, 'resolved')?.details
  if (resolved?.guilt === 'none' || isUncharged(now)) return ['no-guilt']
  if (isSerious(now)) return leftOn(now) !== null && !findingOf(now) ? ['lapsed'] : []
  const innocent: Ground[] = resolved || findingOf(now) ? [] : ['no-guilt']
  if (isSpared(now)) return [...innocent, 'left']
  return resolvedPenalty(now) ? [] : [...innocent, 'pledge', 'warning']
}

export const discharged = stepKind({
  kind: 'discharged',
  area: 'penalty',
  about: 'accused',
  by: 'edit',
  signed: true,
  handed: true,
  when(now) {
    const [first] = groundsOf(now)
    // The time limit for punishment can expire at any stage of an undecided case.
    return first === 'lapsed' ? possible(isUndecided(stateOf(now))) : next(first && isRipe(now))
  },
  letter: 'optional',
  isOrder: true,
  words: 'required',
  own: ['words'],
  asks: async (at) => ({
    way: ask.one(ask.worded('penalty.discharge', groundsOf(at))),
    ...(await filing.returnAsks(at)),
  }),
  async details(at, input, refuse) {
    const {way, letter} = input
    if (letter !== null && !at.fromPaper && suspensionOf(at)) refuse('letter', 'penalty.problem.numbersItself')
    const effect = suspensionOf(at) && (await filing.releaseOf(at, input))
    return {outcome: way === 'no-guilt' ? way : 'remitted', way, ...(effect && {effect})}
  },
  async problems(at, {details: {way, effect}, onDay}) {
    const isOvertaken = !groundsOf(at).some((each) => each === way) || !effect !== !suspensionOf(at)
    if (isOvertaken) return [{field: '', message: {key: 'docket.problem.overtaken'}}]
    const misread = resolutionProblems(at)
    if (misread.length > 0) return misread
    const lastDay = way === 'lapsed' ? await lastDayAfterLeaving(at) : null
    if (lastDay !== null && onDay <= lastDay) return [filing.problemAt('way', 'notLapsed', {day: lastDay})]
    return effect ? filing.problemsOfEffect(at, onDay, {kind: 'bring-back', effect}, filing.afterwards(at)) : []
  },
  paper(at, {details, words: text}, {way}) {
    const [section, order] = orders[way]
    const sections =
      way !== 'no-guilt'
        ? section
        : last(at, 'resolved')
          ? 'มาตรา 97'
          : last(at, 'inquiry-ordered')?.details.serious
            ? 'มาตรา 93'
            : section
    return {
      form: 'order',
      ...resolutionForSigner(at),
      title: way === 'no-guilt' || way === 'lapsed' ? 'ยุติเรื่องการดำเนินการทางวินัย' : 'งดโทษทางวินัย',
      ...stepBody(at, 'discharged', {
        shipped: `
          ตามที่ได้ดำเนินการทางวินัยแก่ {ผู้ถูกกล่าวหา} นั้น ผลการพิจารณาปรากฏดังนี้
          {เหตุผล}
          {การอ้างอำนาจ} {ข้อสั่งการ} {การกลับเข้ารับราชการ}`,
        required: {
          ผู้ถูกกล่าวหา: say.named(at),
          เหตุผล: say.paragraphs(text),
          การอ้างอำนาจ: say.byVirtueOf(sections, say.describeGrounds(at)),
          ข้อสั่งการ: order,
          การกลับเข้ารับราชการ: filing.returnText(at, details.effect) ?? '',
        },
      }),
    }
  },
  revert: filing.revert,
  done: (tx, at, step) => filing.release(tx, at, step),
})
