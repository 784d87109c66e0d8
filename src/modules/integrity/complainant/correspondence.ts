// The steps for later correspondence with a complainant: the office's notifications and the complainant's further
// messages.

import {linesToBlocks} from '#services/approvals'
import {type DocketState, docketStates, isFinalDocketState} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {refreshDocketAccess} from '../docket/guard.ts'
import {raiseAlertsForNewAccessBars, raiseDocketAlert} from '../docket/oversight.ts'
import {listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import * as ask from '../step/ask.ts'
import {formatDocketDocumentDate, thai} from '../step/paper.ts'
import {defineStepKind, markStepAsOptionalIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'

const listNotifiedTopics = (dossier: Dossier) =>
  listStepsIncludingEarlierProceedings({...dossier, who: null}, 'told').map(({details}) => details.what)

/**
 * Returns what the complainant has yet to be told: that the complaint was received, or its result. Returns null if
 * nothing is due. A docket that was merged into another has no result of its own to report.
 */
export function findPendingComplainantNotice(dossier: Dossier): 'receipt' | 'result' | null {
  const {state} = dossier.docket
  const told = listNotifiedTopics(dossier)
  if (isFinalDocketState(state) && state !== 'joined') return told.includes('result') ? null : 'result'
  return told.length > 0 ? null : 'receipt'
}

/** Whether the case has a result to notify: a decision, or an order to refer it to another authority. */
const hasResult = (state: DocketState): boolean =>
  state === 'to-send-on' || docketStates.indexOf(state) >= docketStates.indexOf('no-grounds')

const maxSentenceLength = 400

const noticePhrases = {
  receipt: 'ได้รับเรื่องของท่านไว้แล้ว และจะแจ้งความคืบหน้าให้ทราบต่อไป',
  progress: 'ขอแจ้งความคืบหน้าดังนี้',
  result: 'ขอแจ้งผลการพิจารณาดังนี้',
}

export const complainantNotifiedStep = defineStepKind({
  kind: 'told',
  asksSigner: () => true,
  area: 'complainant',
  about: 'docket',
  by: 'edit',
  when: (now) =>
    markStepAsOptionalIf(
      now.docket.kind === 'complaint' &&
        !(isFinalDocketState(now.docket.state) && listNotifiedTopics(now).includes('result')),
    ),
  letter: 'optional',
  words: 'optional',
  own: ['words'],
  asks: (at) => ({
    what: ask.singleChoice(ask.translatedChoices('complainant.what', ['receipt', 'progress', 'result']), {
      first: findPendingComplainantNotice(at) ?? 'progress',
    }),
  }),
  details(_at, {what, words: text}, refuse) {
    if (text === null && what !== 'receipt') refuse('words', 'complainant.problem.saySomething')
    if (text && (text.length > maxSentenceLength || text.includes('\n')))
      refuse('words', 'complainant.problem.oneSentence', {most: maxSentenceLength})
    return {what}
  },
  // The letter does not name the complainant. The officer who guards the complainant's identity (the custodian) writes
  // the name on the envelope.
  paper: (at, {details: {what}, words: text}) => ({
    form: 'letter',
    title: thai(`complainant.what.${what}`),
    to: `ผู้ร้องเรียน เรื่องที่ ${at.docket.reference}`,
    isSignedForGovernor: true,
    ...buildStepDocumentBody(at, `told.${what}`, {
      shipped: `
          ตามที่ท่านได้ร้องเรียนต่อจังหวัด ซึ่งรับไว้เมื่อวันที่ {วันที่รับเรื่อง} นั้น จังหวัด${noticePhrases[what]}
          {ข้อความที่แจ้ง}
          จึงเรียนมาเพื่อทราบ`,
      required: {วันที่รับเรื่อง: formatDocketDocumentDate(at.docket.receivedOn), ข้อความที่แจ้ง: linesToBlocks(text)},
    }),
  }),
  // Raise an alert if the complainant is notified of a result before the case has been decided. The complainant would
  // stop following up, so a case manager could then quietly drop the case.
  async done(tx, at, {details}) {
    if (details.what === 'result' && !hasResult(at.docket.state))
      await raiseDocketAlert(tx, at, {key: 'dockets.alert.earlyResult'})
  },
  aside: true,
})

/**
 * The step for information that the complainant adds by letter or telephone. Additions through the public page are
 * recorded automatically.
 */
export const complainantAddedInformationStep = defineStepKind({
  kind: 'added',
  area: 'complainant',
  about: 'docket',
  by: 'edit',
  when: ({docket}) => markStepAsOptionalIf(docket.kind === 'complaint' && !isFinalDocketState(docket.state)),
  words: 'required',
  files: 'optional',
  details: () => ({}),
  // Recalculate who is barred from the docket, because the new text may name further people.
  async done(tx, at) {
    await refreshDocketAccess(tx, at.docket.id)
    await raiseAlertsForNewAccessBars(tx, at)
  },
  aside: true,
})
