// What a witness or the accused said, one person at a time.
import type {Member} from '../docket/details.ts'
import * as ask from '../step/ask.ts'
import {facts, withPost} from '../step/paper.ts'
import {type Now, possible, stepKind} from '../step/step.ts'
import {keyed, memberChoices, problem, unfitMemberProblems} from './naming.ts'
import {attendanceProblems} from './quorum.ts'
import {factFindersOf, isInvestigating, isWithoutCommittee, meetingsOf, sittingOf} from './stage.ts'
import {blank, part, signing, underOrder} from './wording.ts'

/** Nobody, where the governor's own staff take it. */
const questionersOf = (now: Now): Member[] => sittingOf(now)?.members ?? factFindersOf(now)

const warned = {
  witness: 'ผู้สอบถามได้แจ้งให้พยานทราบแล้วว่า การให้ถ้อยคำอันเป็นเท็จอาจเป็นความผิดตามกฎหมาย',
  committee:
    'คณะกรรมการสอบสวนได้แจ้งให้พยานทราบแล้วว่า กรรมการสอบสวนมีฐานะเป็นเจ้าพนักงานตามประมวลกฎหมายอาญา และการให้ถ้อยคำอันเป็นเท็จอาจเป็นความผิดตามกฎหมาย',
}

export const statement = stepKind({
  kind: 'statement',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when(now) {
    const committee = sittingOf(now)
    if (committee) return possible(committee.fit && meetingsOf(committee, 'first').length > 0)
    const isOpen = isInvestigating(now) || now.accused.some((who) => isWithoutCommittee({...now, who}))
    return possible(now.docket.kind === 'complaint' && isOpen)
  },
  words: 'required',
  files: 'optional',
  own: ['words', 'files'],
  earliest: (now) => meetingsOf(sittingOf(now), 'first')[0]?.onDay,
  asks(at) {
    const accused = (sittingOf(at)?.accused ?? at.accused).map(({id, name}) => ({value: id, label: name}))
    const questioners = questionersOf(at)
    return {
      of: ask.one([{value: 'witness', word: 'inquiry.statement.witness'}, ...accused]),
      name: ask.optionalText(240, {help: 'inquiry.help.witness'}),
      post: ask.optionalText(240),
      address: ask.optionalText(500),
      place: ask.text(240, {label: 'inquiry.field.place'}),
      ...(questioners.length > 0 && {present: ask.some(memberChoices(questioners))}),
    }
  },
  details(_at, {of, name, post, address, present = []}, refuse) {
    if (of === 'witness' && name === null) refuse('name', 'inquiry.problem.noWitnessName')
    if (of !== 'witness' && (name ?? post ?? address) !== null) refuse('of', 'inquiry.problem.notAWitness')
    if (of !== 'witness') return {of: 'accused' as const, accusedId: of, present}
    return {of: 'witness' as const, witness: {name: name ?? '', post, address}, present}
  },
  whose: ({details}) => details.accusedId ?? null,
  async problems(at, {details: {present = []}, onDay}) {
    if (sittingOf(at)) return attendanceProblems(at, 'questioning', present, onDay)
    const finders = factFindersOf(at)
    return finders.length > 0 && present.length === 0
      ? [problem('present', 'nobodyAsked')]
      : unfitMemberProblems(at, finders, 'present')
  },
  async paper(at, {details: {witness, accusedId, present = []}, words: text}, {place}) {
    const committee = sittingOf(at)
    const questioners = questionersOf(at)
    const who = at.accused.find(({id}) => id === accusedId)
    const role = witness ? 'พยาน' : 'ผู้ถูกกล่าวหา'
    const signatures = signing(keyed(questioners, present), questioners)
    return {
      form: 'record',
      title: `บันทึกถ้อยคำของ${role}`,
      opening: `${committee ? `${await underOrder(at, committee.order)} ` : ''}${role}ได้มาให้ถ้อยคำ ดังนี้`,
      blocks: [
        facts({
          ผู้ให้ถ้อยคำ: who ? withPost(who) : witness?.name,
          ตำแหน่งหรืออาชีพ: witness?.post,
          ที่อยู่: witness?.address,
          สถานที่: place,
        }),
        ...part('ข้อที่แจ้งให้ทราบ', witness && warned[committee ? 'committee' : 'witness']),
        ...part('ถ้อยคำ', text),
      ],
      closing: 'ข้าพเจ้าให้ถ้อยคำโดยไม่มีผู้ใดให้คำมั่นสัญญา ขู่เข็ญ หลอกลวง หรือบังคับ ได้อ่านหรือฟังบันทึกนี้แล้ว รับรองว่าถูกต้อง จึงลงลายมือชื่อไว้',
      signers: [[`(${who?.name ?? witness?.name})`, role], [`(${blank})`, 'ผู้บันทึกถ้อยคำ'], ...signatures],
    }
  },
})
