// The steps for later correspondence with a complainant: the office's notifications and the complainant's further
// messages.

import {lines} from '#services/approvals'
import {type DocketState, docketStates, isEnd} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {guard} from '../docket/guard.ts'
import {alertNewBars, raiseAlert} from '../docket/oversight.ts'
import {ever} from '../docket/standing.ts'
import * as ask from '../step/ask.ts'
import {letterSigners} from '../step/letter-signers.ts'
import {longDay, thai} from '../step/paper.ts'
import {possible, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'

const toldIn = (dossier: Dossier) => ever({...dossier, who: null}, 'told').map(({details}) => details.what)

/** Returns the notification that the complainant is still owed, if any. A joined docket has no result of its own. */
export function owedWord(dossier: Dossier): 'receipt' | 'result' | null {
  const {state} = dossier.docket
  const told = toldIn(dossier)
  if (isEnd(state) && state !== 'joined') return told.includes('result') ? null : 'result'
  return told.length > 0 ? null : 'receipt'
}

/** Whether the case has a result to notify: a decision, or an order to refer it to another authority. */
const hasResult = (state: DocketState): boolean =>
  state === 'to-send-on' || docketStates.indexOf(state) >= docketStates.indexOf('no-grounds')

const sentence = 400

const payload = {
  receipt: 'ได้รับเรื่องของท่านไว้แล้ว และจะแจ้งความคืบหน้าให้ทราบต่อไป',
  progress: 'ขอแจ้งความคืบหน้าดังนี้',
  result: 'ขอแจ้งผลการพิจารณาดังนี้',
}

export const told = stepKind({
  kind: 'told',
  area: 'complainant',
  about: 'docket',
  by: 'edit',
  when: (now) =>
    possible(now.docket.kind === 'complaint' && !(isEnd(now.docket.state) && toldIn(now).includes('result'))),
  letter: 'optional',
  words: 'optional',
  own: ['words'],
  asks: (at) => ({
    what: ask.one(ask.worded('complainant.what', ['receipt', 'progress', 'result']), {
      first: owedWord(at) ?? 'progress',
    }),
  }),
  details(_at, {what, words: text}, refuse) {
    if (text === null && what !== 'receipt') refuse('words', 'complainant.problem.saySomething')
    if (text && (text.length > sentence || text.includes('\n')))
      refuse('words', 'complainant.problem.oneSentence', {most: sentence})
    return {what}
  },
  // The letter omits the complainant's name. The custodian writes it on the envelope.
  paper: async (at, {details: {what}, words: text}) => ({
    form: 'letter',
    title: thai(`complainant.what.${what}`),
    to: `ผู้ร้องเรียน เรื่องที่ ${at.docket.reference}`,
    signers: await letterSigners(at),
    ...stepBody(at, `told.${what}`, {
      shipped: `
          ตามที่ท่านได้ร้องเรียนต่อจังหวัด ซึ่งรับไว้เมื่อวันที่ {วันที่รับเรื่อง} นั้น จังหวัด${payload[what]}
          {ข้อความที่แจ้ง}
          จึงเรียนมาเพื่อทราบ`,
      required: {วันที่รับเรื่อง: longDay(at.docket.receivedOn), ข้อความที่แจ้ง: lines(text)},
    }),
  }),
  // A premature result raises an alert: the complainant would stop asking, which would let a case manager bury the
  // case.
  async done(tx, at, {details}) {
    if (details.what === 'result' && !hasResult(at.docket.state))
      await raiseAlert(tx, at, {key: 'dockets.alert.earlyResult'})
  },
  aside: true,
})

/**
 * The step for information that the complainant adds by letter or telephone. Additions through the public page are
 * recorded automatically.
 */
export const added = stepKind({
  kind: 'added',
  area: 'complainant',
  about: 'docket',
  by: 'edit',
  when: ({docket}) => possible(docket.kind === 'complaint' && !isEnd(docket.state)),
  words: 'required',
  files: 'optional',
  details: () => ({}),
  // Update the access bars, because the new text may name someone.
  async done(tx, at) {
    await guard(tx, at.docket.id)
    await alertNewBars(tx, at)
  },
  aside: true,
})
