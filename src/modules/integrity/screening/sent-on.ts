// The docket steps that refer a case, for all or some of its accused, to another authority: the referral letter and the
// record of its receipt.

import {conflict, pluckIds} from '#lib'
import {linesToBlocks} from '#services/approvals'
import {findAntiCorruptionFinding} from '../branch/basis.ts'
import type {ComplaintReferralRoute} from '../docket/details.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {
  deriveProceedingsState,
  findLastStep,
  isInquiryReportPending,
  isUndecidedCase,
  listStepsIncludingEarlierProceedings,
} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {findGovernorSubstitute, formatDisciplinaryAuthority, governorSuperiorTitle} from '../power/commander.ts'
import {isOutsideGovernorAuthority} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {
  buildAccusationQuestion,
  buildStepLabelledValuesBlock,
  describeAccusation,
  formatDocketDocumentDate,
  formatNamePositionAndAgency,
  signerNamePlaceholder,
  thai,
} from '../step/paper.ts'
import {
  type DocketSnapshot,
  type DocketStepContext,
  defineStepKind,
  markStepAsOptionalIf,
  markStepAsRequiredIf,
} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {mustGovernorDecide} from './screened.ts'

/**
 * Lists the accused people whose case can be referred to another authority now. A case under inquiry must wait until
 * the inquiry committee has reported (DP-24).
 */
const listReferableAccused = (now: DocketSnapshot): AccusedTable[] =>
  now.accused.filter((who) => {
    const state = deriveProceedingsState({...now, who})
    return state === 'to-send-on' || (isUndecidedCase(state) && !isInquiryReportPending({...now, who}))
  })

const listAccusedAwaitingReferral = (now: DocketSnapshot) =>
  listReferableAccused(now).filter(
    (who) => isOutsideGovernorAuthority(who) || deriveProceedingsState({...now, who}) === 'to-send-on',
  )

/** Returns the destination that screening chose for the whole complaint, or null if screening did not refer it. */
function getScreeningDestination(now: DocketSnapshot): ComplaintReferralRoute | null {
  const end = findLastStep(now, 'screened')?.details.end
  return end === undefined || end === 'ours' || end === 'closed' || now.docket.caseOn ? null : end
}

const listReferredAccused = ({accused}: DocketSnapshot, {accusedIds}: DocketStep<'sent-on'>['details']) =>
  accused.filter(({id}) => accusedIds?.includes(id) ?? true)

/**
 * Suggests who should receive the next letter that forwards a complaint, and which accused people it should cover. The
 * accused may fall under different disciplinary authorities, and each authority needs its own letter.
 */
async function suggestReferralLetter(at: DocketStepContext): Promise<{to: string; accused: AccusedTable[]}> {
  const route = getScreeningDestination(at) ?? 'other-commander'
  if (route !== 'other-commander')
    return {to: route === 'service' ? 'ผู้อำนวยการกลุ่มงานศูนย์ดำรงธรรมจังหวัด' : '', accused: listReferableAccused(at)}
  if (await findGovernorSubstitute(at)) return {to: governorSuperiorTitle, accused: listReferableAccused(at)}
  const commander = (who: AccusedTable) =>
    listStepsIncludingEarlierProceedings({...at, who}, 'accused-moved').at(-1)?.details.commander ??
    formatDisciplinaryAuthority(who, thai)
  const first = listAccusedAwaitingReferral(at).find(isOutsideGovernorAuthority)
  if (!first) return {to: '', accused: listAccusedAwaitingReferral(at)}
  const to = commander(first)
  return {
    to,
    accused: listAccusedAwaitingReferral(at).filter((who) => !isOutsideGovernorAuthority(who) || commander(who) === to),
  }
}

const titles: Record<ComplaintReferralRoute, string> = {
  'other-commander': 'ส่งเรื่องกล่าวหาเพื่อดำเนินการตามอำนาจหน้าที่',
  'anti-corruption': 'ส่งเรื่องกล่าวหาเจ้าหน้าที่ของรัฐ',
  service: 'ส่งเรื่องร้องเรียนเกี่ยวกับความเดือดร้อนหรือการให้บริการ',
}

/** Summarises the steps already taken against an accused, for the authority that takes over the case. */
function describeStepsTaken(at: DocketStepContext, who: AccusedTable): string {
  const whose = {...at, who}
  const done = [
    findAntiCorruptionFinding(whose),
    findLastStep(whose, 'fact-finding-reported', 'inquiry-reported'),
    findLastStep(whose, 'accused-moved'),
  ]
  const stepsDone = done.flatMap((step) =>
    step ? `${thai(`docket.step.${step.kind}`)} เมื่อวันที่ ${formatDocketDocumentDate(step.onDay)}` : [],
  )
  return [`ผู้ถูกกล่าวหา ${formatNamePositionAndAgency(who)}`, stepsDone.length > 0 && `(${stepsDone.join(', ')})`]
    .filter(Boolean)
    .join(' ')
}

export const caseReferredStep = defineStepKind({
  kind: 'sent-on',
  area: 'triage',
  about: 'docket',
  by: 'edit',
  signed: 'past-governor',
  when: (now) =>
    now.docket.kind === 'complaint' &&
    (markStepAsRequiredIf(now.docket.state === 'to-send-on' || listAccusedAwaitingReferral(now).length > 0) ||
      markStepAsOptionalIf(listReferableAccused(now).length > 0)),
  letter: 'optional',
  words: 'optional',
  own: ['words'],
  async asks(at) {
    const first = await suggestReferralLetter(at)
    const route = getScreeningDestination(at)
    const people = listReferableAccused(at).map((who) => ({
      value: who.id,
      label: who.name,
      help: formatDisciplinaryAuthority(who, thai),
    }))
    const routes = route ? [route] : (['other-commander', 'anti-corruption'] as const)
    const suggestions = ['เลขาธิการคณะกรรมการ ป.ป.ช.', 'เลขาธิการคณะกรรมการ ป.ป.ท.', governorSuperiorTitle]
    const whom = people.length > 1 && routes.includes('other-commander')
    return {
      ...(!route && {
        route: ask.singleChoice<ComplaintReferralRoute>(ask.translatedChoices('triage.end', routes), {
          first: 'other-commander',
        }),
      }),
      to: ask.text(240, {first: first.to, suggestions}),
      matter: buildAccusationQuestion({...at, who: first.accused[0] ?? null}),
      ...(whom && {whom: ask.multipleChoice(people, {first: pluckIds(first.accused)})}),
    } as {
      route: ask.StepQuestion<ComplaintReferralRoute | undefined>
      to: ask.StepQuestion<string>
      matter: ask.StepQuestion<string | null>
      whom: ask.StepQuestion<string[] | undefined>
    }
  },
  details(at, {to, route, whom}, refuse) {
    const accusedIds = whom ?? listReferableAccused(at).map(({id}) => id)
    if (whom?.length === 0) refuse('whom', 'triage.problem.whom')
    const isPart = accusedIds.length < at.accused.length
    return {to, route: route ?? getScreeningDestination(at) ?? 'other-commander', ...(isPart && {accusedIds})}
  },
  async problems(at, {details}) {
    const sent = listReferredAccused(at, details)
    const route = getScreeningDestination(at)
    const problem = (field: string, key: string) => [{field, message: {key}}]
    if (!sent.every((who) => listReferableAccused(at).includes(who)) || (route && route !== details.route))
      return problem('to', 'docket.problem.overtaken')
    const mayGo =
      route !== null ||
      details.route !== 'other-commander' ||
      sent.every((who) => listAccusedAwaitingReferral(at).includes(who))
    const together = at.accused.filter(
      (who) => sent.includes(who) || deriveProceedingsState({...at, who}) === 'handed-over',
    )
    return mayGo || !(await mustGovernorDecide(at, together)) ? [] : problem('route', 'triage.problem.hisOwn')
  },
  async revert(_tx, at, {details}) {
    if (details.route === 'service' && !at.isCorrection) throw conflict('docket.problem.withCentre')
  },
  paper(at, {details, words: text}, {matter}) {
    const {docket} = at
    const {to, route = 'other-commander'} = details
    const accused = route === 'service' ? [] : listReferredAccused(at, details)
    return {
      form: route === 'service' ? 'memo' : 'letter',
      title: titles[route],
      to,
      enclosed: 'สำเนาเรื่องและเอกสารที่เกี่ยวข้อง ซึ่งปกปิดชื่อผู้ร้องแล้ว',
      ...buildStepDocumentBody(at, 'sent-on', {
        shipped: `
          ด้วยจังหวัดได้รับเรื่องร้องเรียน เรื่อง {เรื่องที่ร้องเรียน} เมื่อวันที่ {วันที่รับเรื่อง} พิจารณาแล้วเห็นว่าเป็นเรื่องที่อยู่ในหน้าที่และอำนาจของท่าน จึงขอส่งเรื่องมาพร้อมหนังสือนี้
          {ผู้ถูกกล่าวหาและการดำเนินการ}
          {รายละเอียด}
          ทั้งนี้ จังหวัดไม่ได้ระบุชื่อและที่ติดต่อของผู้ร้อง โปรดเก็บเรื่องเป็นความลับและคุ้มครองผู้ร้องและพยานด้วย
          จึงเรียนมาเพื่อโปรดพิจารณาดำเนินการต่อไป และโปรดแจ้งเลขรับและวันที่รับเรื่องให้จังหวัดทราบ`,
        required: {
          เรื่องที่ร้องเรียน: matter ?? describeAccusation({...at, who: accused[0] ?? null}),
          วันที่รับเรื่อง: formatDocketDocumentDate(docket.receivedOn),
          ผู้ถูกกล่าวหาและการดำเนินการ: linesToBlocks(accused.map((who) => describeStepsTaken(at, who)).join('\n')),
          รายละเอียด: linesToBlocks(text),
        },
      }),
    }
  },
})

const listUnacknowledgedReferrals = (now: DocketSnapshot) =>
  listStepsIncludingEarlierProceedings(now, 'sent-on').filter(
    ({id}) =>
      !listStepsIncludingEarlierProceedings(now, 'hand-over-received').some(({details}) => details.sentStepId === id),
  )

export const referralReceivedStep = defineStepKind({
  kind: 'hand-over-received',
  area: 'triage',
  about: 'docket',
  by: 'edit',
  when: (now) => markStepAsRequiredIf(listUnacknowledgedReferrals(now).length),
  files: 'optional',
  own: ['onDay', 'files'],
  earliest: (now) => listUnacknowledgedReferrals(now)[0]?.onDay,
  asks: (at) => ({
    sent: ask.singleChoice(
      listUnacknowledgedReferrals(at).map(({id, details}) => ({value: id, label: details.to})),
      {first: listUnacknowledgedReferrals(at)[0]?.id ?? ''},
    ),
    receipt: ask.text(120, {width: 'medium', help: 'triage.hand-over-received.receiptHelp'}),
    receiver: ask.optionalText(240),
  }),
  details(at, {sent, receipt, onDay}, refuse) {
    const day = at.steps.find(({id}) => id === sent)?.onDay ?? onDay
    if (onDay < day && sent !== listUnacknowledgedReferrals(at)[0]?.id)
      refuse('onDay', 'docket.problem.tooEarly', {day})
    return {sentStepId: sent, receipt}
  },
  paper(at, {details, onDay}, {receiver}) {
    const sent = at.steps.find(({id}) => id === details.sentStepId) as DocketStep<'sent-on'>
    return {
      form: 'record',
      title: 'บันทึกการส่งมอบเรื่อง',
      opening: `จังหวัดได้ส่งมอบเรื่องที่ ${at.docket.reference} และผู้รับได้รับเรื่องไว้แล้ว ดังนี้`,
      blocks: [
        buildStepLabelledValuesBlock({
          ส่งถึง: sent.details.to,
          หนังสือที่: sent.letter,
          ลงวันที่: formatDocketDocumentDate(sent.onDay),
          วันที่รับ: formatDocketDocumentDate(onDay),
          เลขรับ: details.receipt,
        }),
      ],
      closing: 'บันทึกไว้เป็นหลักฐาน',
      signers: [
        [signerNamePlaceholder, 'ผู้ส่งมอบ'],
        [receiver ? `(${receiver})` : signerNamePlaceholder, 'ผู้รับมอบ'],
      ],
    }
  },
})
