// The docket step that screens a new complaint, with five possible outcomes.

import type {Problem} from '#lib'
import {type DocumentBlock, heading, lines} from '#services/approvals'
import {act} from '../acts.ts'
import type {ScreeningEnd} from '../docket/details.ts'
import {isUnscreened, last, statesIn} from '../docket/standing.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {aboveGovernor, commanderOf, pastGovernor} from '../power/commander.ts'
import {powerProblems} from '../power/post.ts'
import {isOutside, jointOf, powerOver} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {facts, longDay, thai, withPost} from '../step/paper.ts'
import {type At, type Now, possible, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'

const ends = ['ours', 'other-commander', 'anti-corruption', 'service', 'closed'] as const

/**
 * Lists the screening criteria (DP-03): the complaint is signed, identifies the accused and gives enough facts.
 * `signed` is omitted for an anonymous complaint.
 */
const marksOf = ({docket}: Now) => (['signed', 'identified', 'enough'] as const).slice(docket.anonymous)

const problem = (key: string): Problem[] => [{field: 'end', message: {key}}]

/**
 * Returns true if the governor must decide the case against these accused, and therefore may not refer it to another
 * authority.
 */
export const isHisOwn = async (at: At, accused: readonly AccusedTable[]): Promise<boolean> =>
  accused.length > 0 &&
  accused.every((who) => powerOver(who).holder === 'governor') &&
  jointOf({accused}).appointer === 'governor' &&
  !(await pastGovernor(at))

async function problemsOf(at: At, end: ScreeningEnd): Promise<Problem[]> {
  const {accused} = at
  if (end === 'other-commander') return (await isHisOwn(at, accused)) ? problem('triage.problem.hisOwn') : []
  if (end !== 'ours') return []
  if (await pastGovernor(at)) return problem('docket.problem.governorConcerned')
  if (accused.length === 0) return problem('triage.problem.nobody')
  const someOurs = !accused.every(isOutside)
  return accused.filter((who) => !(someOurs && isOutside(who))).flatMap((who) => powerProblems(who, 'end'))
}

const namesEvidence = ({docket, steps}: Now) =>
  docket.evidence !== null || docket.witnesses !== null || steps.some(({kind}) => ['added', 'evidence'].includes(kind))

const commanders = (accused: readonly AccusedTable[]) =>
  [...new Set(accused.map((who) => commanderOf(who, thai)))].join(' และ') || 'ผู้บังคับบัญชาผู้มีอำนาจ'

function proposalOf({accused}: At, end: ScreeningEnd, isPastGovernor: boolean): {title: string; proposal: string} {
  const others = accused.filter(isOutside)
  const rest = ` ส่วนกรณีของ ${others.map(({name}) => name).join(' และ ')} ให้ส่งเรื่องให้${commanders(others)}`
  const to = isPastGovernor ? aboveGovernor : commanders(others)
  const [title, proposal] = {
    ours: [
      'การรับเรื่องร้องเรียนไว้ดำเนินการ',
      `รับเรื่องไว้สืบสวนหรือพิจารณาว่ากรณีมีมูลหรือไม่ ตามมาตรา 91 แห่ง${act}${others.length > 0 ? rest : ''}`,
    ],
    'other-commander': ['การส่งเรื่องร้องเรียนให้ผู้บังคับบัญชาผู้มีอำนาจ', `ส่งเรื่องให้${to}ดำเนินการตามอำนาจหน้าที่`],
    'anti-corruption': [
      'การส่งเรื่องร้องเรียนให้ ป.ป.ช. หรือ ป.ป.ท.',
      'ส่งเรื่องให้สำนักงาน ป.ป.ช. หรือสำนักงาน ป.ป.ท. ดำเนินการตามหน้าที่และอำนาจ',
    ],
    service: [
      'การส่งเรื่องให้ศูนย์ดำรงธรรมจังหวัด',
      'ส่งเรื่องให้ศูนย์ดำรงธรรมจังหวัดดำเนินการ เนื่องจากเป็นเรื่องความเดือดร้อนหรือการให้บริการ มิใช่การกล่าวหาว่ากระทำผิดวินัย',
    ],
    closed: ['การไม่รับเรื่องร้องเรียนไว้พิจารณา', 'ไม่รับเรื่องไว้พิจารณาด้วยเหตุผลข้างต้น และแจ้งผู้ร้องหากติดต่อได้'],
  }[end] as [string, string]
  return {title, proposal}
}

function powerBlocks({accused}: At): DocumentBlock[] {
  if (accused.length === 0) return []
  const sentences = accused.map((who) => {
    const {holder, clause} = powerOver(who)
    if (holder === 'outside-act')
      return `${withPost(who)} เป็น${thai('power.outsideAct', {kind: who.personnelType ?? ''})}`
    if (holder === null) return `${withPost(who)} ยังไม่ทราบว่าผู้ใดเป็นผู้มีอำนาจ`
    return `${withPost(who)} อยู่ในอำนาจของ${commanderOf(who, thai)} ตามมาตรา 57 ${clause}`
  })
  return [heading('ผู้ถูกร้องเรียนและผู้มีอำนาจ'), ...lines(sentences.join('\n'))]
}

export const screened = stepKind({
  kind: 'screened',
  area: 'triage',
  about: 'docket',
  by: 'edit',
  signed: 'past-governor',
  when(now) {
    const {docket, accused} = now
    if (docket.kind !== 'complaint') return false
    if (statesIn(now).some(isUnscreened))
      return accused.some((who) => powerOver(who).holder === null) ? 'possible' : 'next'
    // A complaint can be screened again before it is referred elsewhere, or after closure if the complainant supplies
    // what was missing.
    const latest = last(now, 'screened', 'sent-on', 'added', 'evidence')
    if (docket.state === 'closed-no-accusation') return possible(latest?.kind !== 'screened')
    return possible(last(now, 'screened')?.details.end !== 'ours' && docket.state === 'to-send-on' && !docket.caseOn)
  },
  letter: 'optional',
  words: 'required',
  own: ['words'],
  async asks(at) {
    const offered = (await pastGovernor(at)) ? ends.filter((end) => end !== 'ours') : ends
    return {
      ...(at.fromPaper && {proposedOn: ask.optionalDay({help: 'triage.screened.proposedOnHelp'})}),
      marks: ask.some(ask.worded('triage.mark', marksOf(at)), {optional: true, help: 'triage.screened.marksHelp'}),
      end: ask.one(ask.worded('triage.end', offered)),
      unsigned: ask.optionalOne(ask.worded('triage.unsigned', ['evidence', 'suspicion']), {
        help: 'triage.screened.unsignedHelp',
      }),
    }
  },
  details(at, {end, marks, unsigned, proposedOn, onDay}, refuse) {
    const {receivedOn} = at.docket
    if (proposedOn && proposedOn < receivedOn) refuse('proposedOn', 'docket.problem.tooEarly', {day: receivedOn})
    if (proposedOn && proposedOn > onDay) refuse('proposedOn', 'triage.problem.proposedLater')
    const details = {end, proposedOn: proposedOn ?? at.today}
    if (end !== 'ours') return details
    if (!marks.includes('identified') || !marks.includes('enough')) refuse('marks', 'triage.problem.unclear')
    if (marks.includes('signed')) return details
    if (unsigned === null) refuse('unsigned', 'triage.problem.unsigned')
    if (unsigned === 'evidence' && !namesEvidence(at)) refuse('unsigned', 'triage.problem.noEvidence')
    return {...details, ...(unsigned && {unsigned})}
  },
  problems: (at, {details}) => problemsOf(at, details.end),
  says: (_at, {details}, answers) => answers.filter(({label}) => details.unsigned || !label.endsWith('.unsigned')),
  async paper(at, {details: {end, unsigned}, words: text}, {marks}) {
    const {docket} = at
    const signer = await pastGovernor(at)
    const is = (mark: (typeof marks)[number]) => (marks.includes(mark) ? 'ใช่' : 'ไม่ใช่')
    const {title, proposal} = proposalOf(at, end, signer !== null)
    return {
      form: 'memo',
      title,
      to: thai(`docket.desk.${signer ?? 'governor'}`),
      ...stepBody(at, 'screened', {
        shipped: `
          จังหวัดได้รับเรื่องร้องเรียน เรื่อง {เรื่องที่ร้องเรียน} เมื่อวันที่ {วันที่รับเรื่อง} (ช่องทาง: {ช่องทาง}) และได้กลั่นกรองแล้ว ดังนี้
          {ผู้ถูกร้องเรียนและผู้มีอำนาจ}
          # ผลการตรวจคำร้อง
          {ผลการตรวจคำร้อง}
          # เหตุผล
          {เหตุผล}
          จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบ โปรดสั่งการให้{ข้อเสนอ}`,
        required: {
          วันที่รับเรื่อง: longDay(docket.receivedOn),
          ผู้ถูกร้องเรียนและผู้มีอำนาจ: powerBlocks(at),
          ผลการตรวจคำร้อง: [
            facts({
              มีชื่อและลายมือชื่อผู้ร้อง: is('signed'),
              ทราบว่ากล่าวหาผู้ใด: is('identified'),
              มีข้อเท็จจริงเพียงพอ: is('enough'),
              เหตุที่รับเรื่องซึ่งไม่ลงชื่อ: unsigned && thai(`triage.unsigned.${unsigned}`),
            }),
          ],
          เหตุผล: [...lines(signer && 'เรื่องนี้เกี่ยวข้องกับผู้ว่าราชการจังหวัด จึงไม่เสนอผู้ว่าราชการจังหวัด'), ...lines(text)],
          ข้อเสนอ: proposal,
        },
        optional: {เรื่องที่ร้องเรียน: docket.title, ช่องทาง: thai(`docket.channel.${docket.channel}`)},
      }),
    }
  },
})
