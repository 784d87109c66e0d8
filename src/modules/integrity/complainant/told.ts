// What passes between the office and the complainant after the first letter.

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

/** What the complainant still has to be told. A docket that was joined has no result of its own. */
export function owedWord(dossier: Dossier): 'receipt' | 'result' | null {
  const {state} = dossier.docket
  const told = toldIn(dossier)
  if (isEnd(state) && state !== 'joined') return told.includes('result') ? null : 'result'
  return told.length > 0 ? null : 'receipt'
}

/** Whether the case has a result that can be told: a decision, or the order to send it to another authority. */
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
  // the name is for the envelope, which the custodian writes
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
  // a complainant who believes that the case is over stops asking, so a keeper could bury it this way
  async done(tx, at, {details}) {
    if (details.what === 'result' && !hasResult(at.docket.state))
      await raiseAlert(tx, at, {key: 'dockets.alert.earlyResult'})
  },
  aside: true,
})

/** By letter or telephone. What comes through the public page is written by the program. */
export const added = stepKind({
  kind: 'added',
  area: 'complainant',
  about: 'docket',
  by: 'edit',
  when: ({docket}) => possible(docket.kind === 'complaint' && !isEnd(docket.state)),
  words: 'required',
  files: 'optional',
  details: () => ({}),
  // it may name somebody
  async done(tx, at) {
    await guard(tx, at.docket.id)
    await alertNewBars(tx, at)
  },
  aside: true,
})
