// The docket steps that issue the notice of charges, serve it on the accused, and record the defence statement.

import {heading, text} from '#services/approvals'
import {addDays} from '#thai'
import {act} from '../acts.ts'
import type {Step} from '../docket/dossier.ts'
import {last} from '../docket/standing.ts'
import * as ask from '../step/ask.ts'
import {letterSigners} from '../step/letter-signers.ts'
import {facts, longDay, thai, withPost} from '../step/paper.ts'
import {served, servingAsks, servingSummary} from '../step/serving.ts'
import {type Now, next, possible, stepKind} from '../step/step.ts'
import {servedSince} from './informing.ts'
import {within} from './members.ts'
import {field, keyed, memberChoices, problem, unfitMemberProblems} from './naming.ts'
import {personsLastDay} from './numbers.ts'
import {hearingOf, isWithoutCommittee, meetingsOf, opinionMeetingOf, sittingOf} from './stage.ts'
import {unnamedProblems} from './unnamed.ts'
import {blank, gravity, part, provinceOf, signing, underOrder} from './wording.ts'

const isOpen = (now: Now): boolean => sittingOf(now)?.fit ?? isWithoutCommittee(now)

const lastOf = <K extends 'charged' | 'charge-served' | 'heard'>(now: Now, kind: K): Step<K> | undefined =>
  within(hearingOf(now), kind).at(-1)

export const charged = stepKind({
  kind: 'charged',
  area: 'inquiry',
  about: 'accused',
  by: 'inquire',
  when(now) {
    const committee = sittingOf(now)
    if (!isOpen(now)) return false
    if (committee && !(meetingsOf(committee, 'charge').length > 0 && servedSince(committee, now.who))) return false
    if (committee && !committee.working.some(({capacity}) => capacity === 'chair')) return false
    return next(!hearingOf(now).stage && !(committee && opinionMeetingOf(committee))) || 'possible'
  },
  letter: 'optional',
  own: ['words'],
  earliest: (now) => (meetingsOf(sittingOf(now), 'charge')[0] ?? last(now, 'grounds-decided', 'anew'))?.onDay,
  asks(at) {
    const others = sittingOf(at)?.working.filter(({capacity}) => capacity !== 'chair')
    return {
      act: ask.lines(8000, {help: 'inquiry.help.act'}),
      whenWhere: ask.text(500),
      section: ask.text(240, field('section')),
      words: ask.lines(20_000, {rows: 6}),
      namesChecked: ask.flag(field('namesChecked')),
      answerDays: ask.number(1, 90, {help: 'inquiry.help.answerDays'}),
      ...(others && {signers: ask.some(memberChoices(others), {first: others.map(({key}) => key)})}),
    }
  },
  details(at, {act, whenWhere, section, words: text, answerDays, signers, namesChecked}, refuse) {
    if (signers?.length === 0) refuse('signers', 'inquiry.problem.noSigner')
    for (const {field, message} of unnamedProblems(at, {act, whenWhere, section, words: text}, namesChecked))
      refuse(field, message.key, message.values)
    return {section, answerDays, act}
  },
  problems: (at) => unfitMemberProblems(at, sittingOf(at)?.members ?? []),
  async paper(at, {words: wording, details}, input) {
    const committee = sittingOf(at)
    const {governor} = await provinceOf(at)
    const who = at.who && withPost(at.who)
    const by = committee ? 'คณะกรรมการสอบสวน' : governor
    const from = committee
      ? await underOrder(at, committee.order)
      : `ด้วยกรณีมีมูลที่ควรกล่าวหาว่ามีการกระทำผิดวินัย${gravity(false)} อาศัยอำนาจตามความในมาตรา 92 แห่ง${act}`
    const members = committee?.members ?? []
    const signers = [...members.filter(({capacity}) => capacity === 'chair'), ...keyed(members, input.signers ?? [])]
    return {
      form: 'record',
      title: `บันทึกการแจ้งข้อกล่าวหาและสรุปพยานหลักฐานที่สนับสนุนข้อกล่าวหา${lastOf(at, 'charge-served') ? ' (เพิ่มเติม)' : ''}`,
      opening: `${from} ${by}จึงแจ้งข้อกล่าวหาและสรุปพยานหลักฐานให้ ${who} ทราบ ดังนี้`,
      blocks: [
        ...part('1. ข้อกล่าวหา', input.act),
        facts({'วัน เวลา และสถานที่': input.whenWhere, เป็นความผิดวินัยตาม: details.section}),
        ...part('2. สรุปพยานหลักฐานที่สนับสนุนข้อกล่าวหา', wording),
        heading('3. สิทธิของผู้ถูกกล่าวหา'),
        text(
          `ผู้ถูกกล่าวหามีสิทธิให้ถ้อยคำหรือยื่นคำชี้แจงแก้ข้อกล่าวหาเป็นหนังสือ และแสดงหรืออ้างพยานหลักฐานเพื่อขอให้เรียกมา ภายใน ${input.answerDays} วันนับแต่วันที่ทราบหรือถือว่าทราบข้อกล่าวหา ถ้าไม่ชี้แจงภายในกำหนด ให้ถือว่าไม่ประสงค์จะชี้แจงแก้ข้อกล่าวหา`,
        ),
      ],
      closing: 'บันทึกนี้ทำขึ้นสองฉบับ มีข้อความตรงกัน มอบให้ผู้ถูกกล่าวหาหนึ่งฉบับ และเก็บไว้ในสำนวนหนึ่งฉบับ',
      signers: [
        ...(committee ? signing(signers, members) : await letterSigners(at)),
        [`(${at.who?.name})`, 'ผู้ถูกกล่าวหา รับทราบและรับบันทึกไว้แล้ว', `วันที่ ${blank}`],
      ],
    }
  },
})

const dayed = (day: string) => ({key: 'docket.day', values: {day}})

export const chargeServed = stepKind({
  kind: 'charge-served',
  area: 'inquiry',
  about: 'accused',
  by: 'inquire',
  when: (now) => next(isOpen(now) && hearingOf(now).stage === 'charged'),
  files: 'optional',
  own: ['onDay', 'files'],
  earliest: (now) => lastOf(now, 'charged')?.onDay,
  recounted: true,
  asks: servingAsks,
  async details(at, input, refuse) {
    const {way, knownOn} = served('charge', input, refuse)
    const days = lastOf(at, 'charged')?.details.answerDays ?? 0
    return {way, knownOn, answerBy: await personsLastDay(at, addDays(knownOn, days))}
  },
  says: (at, draft, answers) => [
    ...servingSummary(at, draft, answers),
    {label: 'inquiry.charge-served.answerBy', value: dayed(draft.details.answerBy ?? draft.details.knownOn)},
  ],
})

export const heard = stepKind({
  kind: 'heard',
  area: 'inquiry',
  about: 'accused',
  by: 'inquire',
  when(now) {
    const {stage} = hearingOf(now)
    return isOpen(now) && (next(stage === 'charge-served') || possible(stage === 'heard'))
  },
  words: 'optional',
  files: 'optional',
  own: ['words', 'files'],
  earliest: (now) => lastOf(now, 'charge-served')?.onDay,
  asks: (at) => ({
    answer: ask.one(
      ask.worded('inquiry.answer', [
        'denies',
        'admits',
        ...(hearingOf(at).stage === 'heard' ? [] : (['waived'] as const)),
      ]),
    ),
  }),
  details(_at, {answer, words: text, uploads}, refuse) {
    if (answer !== 'waived' && text === null && uploads.length === 0) refuse('words', 'inquiry.problem.noExplanation')
    return {answer}
  },
  async problems(at, {details, onDay}) {
    const serving = lastOf(at, 'charge-served')?.details
    const day = serving?.answerBy ?? serving?.knownOn ?? onDay
    return details.answer === 'waived' && onDay <= day ? [problem('answer', 'stillTime', {day})] : []
  },
  async paper(at, {details: {answer}, words: text, onDay}, {uploads}) {
    const serving = (lastOf(at, 'charge-served') as Step<'charge-served'>).details
    const known = `ตามที่ ${at.who && withPost(at.who)} ได้ทราบหรือถือว่าทราบข้อกล่าวหาและสรุปพยานหลักฐานเมื่อวันที่ ${longDay(serving.knownOn)} นั้น`
    const waived = answer === 'waived'
    const message = waived
      ? `ผู้ถูกกล่าวหาไม่ได้ชี้แจงภายในวันที่ ${longDay(serving.answerBy ?? serving.knownOn)} จึงถือว่าไม่ประสงค์จะชี้แจงแก้ข้อกล่าวหา`
      : `ผู้ถูกกล่าวหาได้ชี้แจงเมื่อวันที่ ${longDay(onDay)} โดย${thai(`inquiry.answer.${answer}`)}${uploads.length > 0 ? ' รายละเอียดตามหนังสือชี้แจงในสำนวน' : ''}`
    return {
      form: 'record',
      title: waived ? 'บันทึกการไม่ชี้แจงแก้ข้อกล่าวหา' : 'บันทึกคำชี้แจงแก้ข้อกล่าวหา',
      opening: `${known} ${message}`,
      blocks: part(waived ? 'หมายเหตุ' : 'คำชี้แจง', text),
      closing: 'จึงบันทึกไว้เป็นหลักฐานในสำนวน',
      signers: [...(waived ? [] : [[`(${at.who?.name})`, 'ผู้ถูกกล่าวหา']]), [`(${blank})`, 'ผู้บันทึก']],
    }
  },
})
