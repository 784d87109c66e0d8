// The docket step that screens a new complaint, with five possible outcomes.

import type {Problem} from '#lib'
import {headingBlock, linesToBlocks} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {civilServiceAct} from '../acts.ts'
import type {ScreeningOutcome} from '../docket/details.ts'
import {findLastStep, isAwaitingScreening, listAccusedStates} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {findGovernorSubstitute, formatDisciplinaryAuthority, governorSuperiorTitle} from '../power/commander.ts'
import {validateGovernorAuthority} from '../power/post.ts'
import {findDisciplinaryAuthority, findJointInquiryAuthority, isOutsideGovernorAuthority} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {
  buildStepLabelledValuesBlock,
  formatDocketDocumentDate,
  formatNamePositionAndAgency,
  thai,
} from '../step/paper.ts'
import {type DocketSnapshot, type DocketStepContext, defineStepKind, markStepAsOptionalIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'

const screeningOutcomes = ['ours', 'other-commander', 'anti-corruption', 'service', 'closed'] as const

/**
 * Lists the screening criteria (DP-03): the complaint is signed, identifies the accused and gives enough facts.
 * `signed` is omitted for an anonymous complaint.
 */
const listScreeningCriteria = ({docket}: DocketSnapshot) =>
  (['signed', 'identified', 'enough'] as const).slice(docket.anonymous)

const problem = (key: string): Problem[] => [{field: 'end', message: {key}}]

/**
 * Returns true if the governor must decide the case against these accused, and therefore may not refer it to another
 * authority.
 */
export const mustGovernorDecide = async (at: DocketStepContext, accused: readonly AccusedTable[]): Promise<boolean> =>
  accused.length > 0 &&
  accused.every((who) => findDisciplinaryAuthority(who).holder === 'governor') &&
  findJointInquiryAuthority({accused}).appointer === 'governor' &&
  !(await findGovernorSubstitute(at))

async function validateScreeningOutcome(at: DocketStepContext, end: ScreeningOutcome): Promise<Problem[]> {
  const {accused} = at
  if (end === 'other-commander') return (await mustGovernorDecide(at, accused)) ? problem('triage.problem.hisOwn') : []
  if (end !== 'ours') return []
  if (await findGovernorSubstitute(at)) return problem('docket.problem.governorConcerned')
  if (accused.length === 0) return problem('triage.problem.nobody')
  const someOurs = !accused.every(isOutsideGovernorAuthority)
  return accused
    .filter((who) => !(someOurs && isOutsideGovernorAuthority(who)))
    .flatMap((who) => validateGovernorAuthority(who, 'end'))
}

const namesEvidence = ({docket, steps}: DocketSnapshot) =>
  docket.evidence !== null || docket.witnesses !== null || steps.some(({kind}) => ['added', 'evidence'].includes(kind))

const formatAuthorities = (accused: readonly AccusedTable[]) =>
  [...new Set(accused.map((who) => formatDisciplinaryAuthority(who, thai)))].join(' และ') || 'ผู้บังคับบัญชาผู้มีอำนาจ'

function buildScreeningProposal(
  {accused}: DocketStepContext,
  end: ScreeningOutcome,
  isPastGovernor: boolean,
): {title: string; proposal: string} {
  const others = accused.filter(isOutsideGovernorAuthority)
  const rest = ` ส่วนกรณีของ ${others.map(({name}) => name).join(' และ ')} ให้ส่งเรื่องให้${formatAuthorities(others)}`
  const to = isPastGovernor ? governorSuperiorTitle : formatAuthorities(others)
  const [title, proposal] = {
    ours: [
      'การรับเรื่องร้องเรียนไว้ดำเนินการ',
      `รับเรื่องไว้สืบสวนหรือพิจารณาว่ากรณีมีมูลหรือไม่ ตามมาตรา 91 แห่ง${civilServiceAct}${others.length > 0 ? rest : ''}`,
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

function buildAuthorityBlocks({accused}: DocketStepContext): DocumentBlock[] {
  if (accused.length === 0) return []
  const sentences = accused.map((who) => {
    const {holder, clause} = findDisciplinaryAuthority(who)
    if (holder === 'outside-act')
      return `${formatNamePositionAndAgency(who)} เป็น${thai('power.outsideAct', {kind: who.personnelType ?? ''})}`
    if (holder === null) return `${formatNamePositionAndAgency(who)} ยังไม่ทราบว่าผู้ใดเป็นผู้มีอำนาจ`
    return `${formatNamePositionAndAgency(who)} อยู่ในอำนาจของ${formatDisciplinaryAuthority(who, thai)} ตามมาตรา 57 ${clause}`
  })
  return [headingBlock('ผู้ถูกร้องเรียนและผู้มีอำนาจ'), ...linesToBlocks(sentences.join('\n'))]
}

export const complaintScreenedStep = defineStepKind({
  kind: 'screened',
  area: 'triage',
  about: 'docket',
  by: 'edit',
  signed: 'past-governor',
  when(now) {
    const {docket, accused} = now
    if (docket.kind !== 'complaint') return false
    if (listAccusedStates(now).some(isAwaitingScreening))
      return accused.some((who) => findDisciplinaryAuthority(who).holder === null) ? 'possible' : 'next'
    // A complaint can be screened a second time in two cases. Either it has not yet been referred elsewhere as decided,
    // or it was closed and the complainant has since supplied the missing details.
    const latest = findLastStep(now, 'screened', 'sent-on', 'added', 'evidence')
    if (docket.state === 'closed-no-accusation') return markStepAsOptionalIf(latest?.kind !== 'screened')
    return markStepAsOptionalIf(
      findLastStep(now, 'screened')?.details.end !== 'ours' && docket.state === 'to-send-on' && !docket.caseOn,
    )
  },
  letter: 'optional',
  words: 'required',
  own: ['words'],
  async asks(at) {
    const offered = (await findGovernorSubstitute(at))
      ? screeningOutcomes.filter((end) => end !== 'ours')
      : screeningOutcomes
    return {
      ...(at.fromPaper && {proposedOn: ask.optionalDateQuestion({help: 'triage.screened.proposedOnHelp'})}),
      marks: ask.multipleChoice(ask.translatedChoices('triage.mark', listScreeningCriteria(at)), {
        optional: true,
        help: 'triage.screened.marksHelp',
      }),
      end: ask.singleChoice(ask.translatedChoices('triage.end', offered)),
      unsigned: ask.optionalSingleChoice(ask.translatedChoices('triage.unsigned', ['evidence', 'suspicion']), {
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
  problems: (at, {details}) => validateScreeningOutcome(at, details.end),
  says: (_at, {details}, answers) => answers.filter(({label}) => details.unsigned || !label.endsWith('.unsigned')),
  async paper(at, {details: {end, unsigned}, words: text}, {marks}) {
    const {docket} = at
    const signer = await findGovernorSubstitute(at)
    const is = (mark: (typeof marks)[number]) => (marks.includes(mark) ? 'ใช่' : 'ไม่ใช่')
    const {title, proposal} = buildScreeningProposal(at, end, signer !== null)
    return {
      form: 'memo',
      title,
      to: thai(`docket.desk.${signer ?? 'governor'}`),
      ...buildStepDocumentBody(at, 'screened', {
        shipped: `
          จังหวัดได้รับเรื่องร้องเรียน เรื่อง {เรื่องที่ร้องเรียน} เมื่อวันที่ {วันที่รับเรื่อง} (ช่องทาง: {ช่องทาง}) และได้กลั่นกรองแล้ว ดังนี้
          {ผู้ถูกร้องเรียนและผู้มีอำนาจ}
          # ผลการตรวจคำร้อง
          {ผลการตรวจคำร้อง}
          # เหตุผล
          {เหตุผล}
          จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบ โปรดสั่งการให้{ข้อเสนอ}`,
        required: {
          วันที่รับเรื่อง: formatDocketDocumentDate(docket.receivedOn),
          ผู้ถูกร้องเรียนและผู้มีอำนาจ: buildAuthorityBlocks(at),
          ผลการตรวจคำร้อง: [
            buildStepLabelledValuesBlock({
              มีชื่อและลายมือชื่อผู้ร้อง: is('signed'),
              ทราบว่ากล่าวหาผู้ใด: is('identified'),
              มีข้อเท็จจริงเพียงพอ: is('enough'),
              เหตุที่รับเรื่องซึ่งไม่ลงชื่อ: unsigned && thai(`triage.unsigned.${unsigned}`),
            }),
          ],
          เหตุผล: [
            ...linesToBlocks(signer && 'เรื่องนี้เกี่ยวข้องกับผู้ว่าราชการจังหวัด จึงไม่เสนอผู้ว่าราชการจังหวัด'),
            ...linesToBlocks(text),
          ],
          ข้อเสนอ: proposal,
        },
        optional: {เรื่องที่ร้องเรียน: docket.title, ช่องทาง: thai(`docket.channel.${docket.channel}`)},
      }),
    }
  },
})
