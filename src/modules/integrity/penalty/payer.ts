// Whoever pays the salary is told of a cut or a reduction, and of the order that ends one. He learns nothing of the case.
import {payerOf} from '#modules/personnel'
import {ever, stateOf} from '../docket/standing.ts'
import * as ask from '../step/ask.ts'
import {stepKind} from '../step/step.ts'
import {orderForPayer} from './course.ts'
import {citedAs} from './filing.ts'
import * as say from './wording.ts'

export const payerTold = stepKind({
  kind: 'payer-told',
  area: 'penalty',
  about: 'accused',
  by: 'edit',
  // a docket that was closed before there was this step is not opened for it
  when: (now) => orderForPayer(now) !== undefined && (stateOf(now) === 'final' ? 'possible' : 'next'),
  earliest: (now) => orderForPayer(now)?.onDay,
  letter: 'optional',
  async asks({db, who, today}) {
    const payer = who?.officialId ? await payerOf(db, who.officialId, today) : null
    return {to: ask.text(240, {help: 'penalty.payer-told.toHelp', first: payer ?? ''})}
  },
  details: (_at, {to}) => ({to}),
  paper(at, {details: {to}}) {
    const [order, earlier] = ever(at, 'penalty-ordered', 'penalty-cancelled').toReversed()
    const pay = order?.kind === 'penalty-ordered' && say.payText(order.details, order.onDay)
    const ended = earlier?.kind === 'penalty-ordered' && earlier.details.cutAMonth ? earlier : null
    return {
      form: 'letter',
      title: 'แจ้งคำสั่งที่มีผลต่อการจ่ายเงินเดือน',
      to,
      opening: `ด้วยจังหวัดได้มีคำสั่ง${order && citedAs(order)} ซึ่งมีผลต่อการจ่ายเงินเดือนของ ${say.named(at)} ดังนี้`,
      blocks: say.paragraphs(
        ended &&
          `ยกเลิกการ${ended.details.penalty}ตามคำสั่ง${citedAs(ended)} และให้คืนเงินที่หักไว้แล้ว${pay ? ' โดยหักกลบกับเงินตามคำสั่งใหม่' : ''}`,
        pay && `ให้${order.details.penalty} ${pay}`,
      ),
      closing: 'จึงเรียนมาเพื่อโปรดดำเนินการเบิกจ่ายให้เป็นไปตามคำสั่งต่อไป',
    }
  },
})
