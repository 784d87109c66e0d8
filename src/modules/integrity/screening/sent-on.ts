// The docket steps that refer a case, for all or some of its accused, to another authority: the referral letter and the
// record of its receipt.

import {conflict, idsOf} from '#lib'
import {lines} from '#services/approvals'
import {findingOf} from '../branch/basis.ts'
import type {Route} from '../docket/details.ts'
import type {Step} from '../docket/dossier.ts'
import {ever, isCommitteeAtWork, isUndecided, last, stateOf} from '../docket/standing.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {aboveGovernor, commanderOf, pastGovernor} from '../power/commander.ts'
import {isOutside} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {facts, longDay, matterAsk, matterOf, pen, thai, withPost} from '../step/paper.ts'
import {type At, type Now, next, possible, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {isHisOwn} from './screened.ts'

/** Lists the accused whose case can be referred. An active committee must finish its work first (DP-24). */
const sendable = (now: Now): AccusedTable[] =>
  now.accused.filter((who) => {
    const state = stateOf({...now, who})
    return state === 'to-send-on' || (isUndecided(state) && !isCommitteeAtWork({...now, who}))
  })

const due = (now: Now) => sendable(now).filter((who) => isOutside(who) || stateOf({...now, who}) === 'to-send-on')

/** Returns the destination that screening chose for the whole complaint, or null if screening did not refer it. */
function screenedTo(now: Now): Route | null {
  const end = last(now, 'screened')?.details.end
  return end === undefined || end === 'ours' || end === 'closed' || now.docket.caseOn ? null : end
}

const sentIn = ({accused}: Now, {accusedIds}: Step<'sent-on'>['details']) =>
  accused.filter(({id}) => accusedIds?.includes(id) ?? true)

/**
 * Suggests the addressee and the accused for the next referral letter. Each letter goes to a single disciplinary
 * authority.
 */
async function firstLetter(at: At): Promise<{to: string; accused: AccusedTable[]}> {
  const route = screenedTo(at) ?? 'other-commander'
  if (route !== 'other-commander')
    return {to: route === 'service' ? 'ผู้อำนวยการกลุ่มงานศูนย์ดำรงธรรมจังหวัด' : '', accused: sendable(at)}
  if (await pastGovernor(at)) return {to: aboveGovernor, accused: sendable(at)}
  const commander = (who: AccusedTable) =>
    ever({...at, who}, 'accused-moved').at(-1)?.details.commander ?? commanderOf(who, thai)
  const first = due(at).find(isOutside)
  if (!first) return {to: '', accused: due(at)}
  const to = commander(first)
  return {to, accused: due(at).filter((who) => !isOutside(who) || commander(who) === to)}
}

const titles: Record<Route, string> = {
  'other-commander': 'ส่งเรื่องกล่าวหาเพื่อดำเนินการตามอำนาจหน้าที่',
  'anti-corruption': 'ส่งเรื่องกล่าวหาเจ้าหน้าที่ของรัฐ',
  service: 'ส่งเรื่องร้องเรียนเกี่ยวกับความเดือดร้อนหรือการให้บริการ',
}

/** Summarises the steps already taken against an accused, for the authority that takes over the case. */
function doneHere(at: At, who: AccusedTable): string {
  const whose = {...at, who}
  const done = [
    findingOf(whose),
    last(whose, 'fact-finding-reported', 'inquiry-reported'),
    last(whose, 'accused-moved'),
  ]
  const stepsDone = done.flatMap((step) =>
    step ? `${thai(`docket.step.${step.kind}`)} เมื่อวันที่ ${longDay(step.onDay)}` : [],
  )
  return [`ผู้ถูกกล่าวหา ${withPost(who)}`, stepsDone.length > 0 && `(${stepsDone.join(', ')})`].filter(Boolean).join(' ')
}

export const sentOn = stepKind({
  kind: 'sent-on',
  area: 'triage',
  about: 'docket',
  by: 'edit',
  signed: 'past-governor',
  when: (now) =>
    now.docket.kind === 'complaint' &&
    (next(now.docket.state === 'to-send-on' || due(now).length > 0) || possible(sendable(now).length > 0)),
  letter: 'optional',
  words: 'optional',
  own: ['words'],
  async asks(at) {
    const first = await firstLetter(at)
    const route = screenedTo(at)
    const people = sendable(at).map((who) => ({value: who.id, label: who.name, help: commanderOf(who, thai)}))
    const routes = route ? [route] : (['other-commander', 'anti-corruption'] as const)
    const suggestions = ['เลขาธิการคณะกรรมการ ป.ป.ช.', 'เลขาธิการคณะกรรมการ ป.ป.ท.', aboveGovernor]
    const whom = people.length > 1 && routes.includes('other-commander')
    return {
      ...(!route && {route: ask.one<Route>(ask.worded('triage.end', routes), {first: 'other-commander'})}),
      to: ask.text(240, {first: first.to, suggestions}),
      matter: matterAsk({...at, who: first.accused[0] ?? null}),
      ...(whom && {whom: ask.some(people, {first: idsOf(first.accused)})}),
    } as {
      route: ask.Ask<Route | undefined>
      to: ask.Ask<string>
      matter: ask.Ask<string | null>
      whom: ask.Ask<string[] | undefined>
    }
  },
  details(at, {to, route, whom}, refuse) {
    const accusedIds = whom ?? sendable(at).map(({id}) => id)
    if (whom?.length === 0) refuse('whom', 'triage.problem.whom')
    const isPart = accusedIds.length < at.accused.length
    return {to, route: route ?? screenedTo(at) ?? 'other-commander', ...(isPart && {accusedIds})}
  },
  async problems(at, {details}) {
    const sent = sentIn(at, details)
    const route = screenedTo(at)
    const problem = (field: string, key: string) => [{field, message: {key}}]
    if (!sent.every((who) => sendable(at).includes(who)) || (route && route !== details.route))
      return problem('to', 'docket.problem.overtaken')
    const mayGo = route !== null || details.route !== 'other-commander' || sent.every((who) => due(at).includes(who))
    const together = at.accused.filter((who) => sent.includes(who) || stateOf({...at, who}) === 'handed-over')
    return mayGo || !(await isHisOwn(at, together)) ? [] : problem('route', 'triage.problem.hisOwn')
  },
  async revert(_tx, at, {details}) {
    if (details.route === 'service' && !at.isCorrection) throw conflict('docket.problem.withCentre')
  },
  paper(at, {details, words: text}, {matter}) {
    const {docket} = at
    const {to, route = 'other-commander'} = details
    const accused = route === 'service' ? [] : sentIn(at, details)
    return {
      form: route === 'service' ? 'memo' : 'letter',
      title: titles[route],
      to,
      enclosed: 'สำเนาเรื่องและเอกสารที่เกี่ยวข้อง ซึ่งปกปิดชื่อผู้ร้องแล้ว',
      ...stepBody(at, 'sent-on', {
        shipped: `
          ด้วยจังหวัดได้รับเรื่องร้องเรียน เรื่อง {เรื่องที่ร้องเรียน} เมื่อวันที่ {วันที่รับเรื่อง} พิจารณาแล้วเห็นว่าเป็นเรื่องที่อยู่ในหน้าที่และอำนาจของท่าน จึงขอส่งเรื่องมาพร้อมหนังสือนี้
          {ผู้ถูกกล่าวหาและการดำเนินการ}
          {รายละเอียด}
          ทั้งนี้ จังหวัดไม่ได้ระบุชื่อและที่ติดต่อของผู้ร้อง โปรดเก็บเรื่องเป็นความลับและคุ้มครองผู้ร้องและพยานด้วย
          จึงเรียนมาเพื่อโปรดพิจารณาดำเนินการต่อไป และโปรดแจ้งเลขรับและวันที่รับเรื่องให้จังหวัดทราบ`,
        required: {
          เรื่องที่ร้องเรียน: matter ?? matterOf({...at, who: accused[0] ?? null}),
          วันที่รับเรื่อง: longDay(docket.receivedOn),
          ผู้ถูกกล่าวหาและการดำเนินการ: lines(accused.map((who) => doneHere(at, who)).join('\n')),
          รายละเอียด: lines(text),
        },
      }),
    }
  },
})

const unanswered = (now: Now) =>
  ever(now, 'sent-on').filter(({id}) => !ever(now, 'hand-over-received').some(({details}) => details.sentStepId === id))

export const handOverReceived = stepKind({
  kind: 'hand-over-received',
  area: 'triage',
  about: 'docket',
  by: 'edit',
  when: (now) => next(unanswered(now).length),
  files: 'optional',
  own: ['onDay', 'files'],
  earliest: (now) => unanswered(now)[0]?.onDay,
  asks: (at) => ({
    sent: ask.one(
      unanswered(at).map(({id, details}) => ({value: id, label: details.to})),
      {first: unanswered(at)[0]?.id ?? ''},
    ),
    receipt: ask.text(120, {width: 'medium', help: 'triage.hand-over-received.receiptHelp'}),
    receiver: ask.optionalText(240),
  }),
  details(at, {sent, receipt, onDay}, refuse) {
    const day = at.steps.find(({id}) => id === sent)?.onDay ?? onDay
    if (onDay < day && sent !== unanswered(at)[0]?.id) refuse('onDay', 'docket.problem.tooEarly', {day})
    return {sentStepId: sent, receipt}
  },
  paper(at, {details, onDay}, {receiver}) {
    const sent = at.steps.find(({id}) => id === details.sentStepId) as Step<'sent-on'>
    return {
      form: 'record',
      title: 'บันทึกการส่งมอบเรื่อง',
      opening: `จังหวัดได้ส่งมอบเรื่องที่ ${at.docket.reference} และผู้รับได้รับเรื่องไว้แล้ว ดังนี้`,
      blocks: [
        facts({
          ส่งถึง: sent.details.to,
          หนังสือที่: sent.letter,
          ลงวันที่: longDay(sent.onDay),
          วันที่รับ: longDay(onDay),
          เลขรับ: details.receipt,
        }),
      ],
      closing: 'บันทึกไว้เป็นหลักฐาน',
      signers: [
        [pen, 'ผู้ส่งมอบ'],
        [receiver ? `(${receiver})` : pen, 'ผู้รับมอบ'],
      ],
    }
  },
})
