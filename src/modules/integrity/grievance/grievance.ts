// The docket steps of a grievance (ร้องทุกข์). A grievance is decided one level above the superior who caused it
// (s.122, s.123).
import {act} from '../acts.ts'
import {type Details, grievanceCauses} from '../docket/details.ts'
import {last, stateOf} from '../docket/standing.ts'
import {paragraphs} from '../penalty/wording.ts'
import * as ask from '../step/ask.ts'
import {facts, longDay, thai} from '../step/paper.ts'
import {type Now, next, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'

export const newGrievancePath = '/integrity/grievances/new'

type Cause = (typeof grievanceCauses)[number]

export const causes = ask.worded('grievance.cause', grievanceCauses)

/**
 * The authority that decides a grievance, by the level of the superior who caused it. The rule that a grievance against
 * the governor goes to the permanent secretary is from memory and unconfirmed (DP-33).
 */
export const deciders = {
  below: 'governor',
  governor: 'interior',
  'director-general': 'permanent-secretary',
  highest: 'commission',
} as const satisfies Record<Cause, string>

const filed = (now: Now): Partial<Details['grievance-filed']> => last(now, 'grievance-filed')?.details ?? {}
const deciderOf = (now: Now) => deciders[filed(now).cause ?? 'below']
const isOpen = (now: Now) =>
  stateOf(now) === 'grieved' && now.proposed.every(({kind}) => !kind.startsWith('grievance-'))

/**
 * Returns true if the grievance is open for a step of this kind. A pending proposal of the same kind is ignored, so
 * that the proposal can be validated again when it is signed.
 */
const waitsFor = (now: Now, kind: string) =>
  isOpen({...now, proposed: now.proposed.filter((step) => step.kind !== kind)})

function factsOf(now: Now) {
  const {aggrieved, causeKnownOn} = filed(now)
  return facts({
    ผู้ร้องทุกข์: aggrieved?.name,
    ผู้เป็นเหตุแห่งการร้องทุกข์: now.docket.against,
    เรื่อง: now.docket.title,
    วันทราบเหตุ: causeKnownOn && longDay(causeKnownOn),
    วันยื่นคำร้องทุกข์: longDay(now.docket.receivedOn),
  })
}

const own = {area: 'grievance', about: 'docket', by: 'edit', letter: 'optional'} as const

export const grievanceSent = stepKind({
  ...own,
  kind: 'grievance-sent',
  signed: 'past-governor',
  when: (now) => waitsFor(now, 'grievance-sent') && (deciderOf(now) === 'governor' ? 'possible' : 'next'),
  words: 'optional',
  asks(at) {
    const decider = deciderOf(at)
    const first = decider === 'governor' ? '' : thai(`grievance.addressee.${decider}`)
    return {to: ask.text(200, {first, ...(decider === 'interior' && {help: 'grievance.recalled'})})}
  },
  details: (_at, {to}) => ({to}),
  paper: (at, {details: {to}, words: text}) => ({
    form: 'letter',
    title: 'ส่งคำร้องทุกข์',
    to,
    enclosed: 'คำร้องทุกข์และเอกสารประกอบ',
    ...stepBody(at, 'grievance-sent', {
      shipped: `
          ด้วยจังหวัดได้รับคำร้องทุกข์ซึ่งอยู่ในอำนาจพิจารณาของท่านตามมาตรา 123 แห่ง${act} จึงขอส่งคำร้องทุกข์พร้อมเอกสารประกอบมา ดังนี้
          {คำร้องทุกข์}
          {รายละเอียด}
          จึงเรียนมาเพื่อโปรดพิจารณา`,
      required: {คำร้องทุกข์: [factsOf(at)], รายละเอียด: paragraphs(text)},
    }),
  }),
})

export const grievanceDecided = stepKind({
  ...own,
  kind: 'grievance-decided',
  signed: true,
  when: (now) => next(waitsFor(now, 'grievance-decided') && deciderOf(now) === 'governor'),
  words: 'required',
  own: ['words'],
  asks: (at) => ({
    outcome: ask.one(
      ask.worded('grievance.outcome', [
        'upheld',
        'dismissed',
        ...(filed(at).late !== false ? (['late'] as const) : []),
        'withdrawn',
      ]),
    ),
    remedy: ask.optionalLines(4000, {rows: 3}),
  }),
  details(_at, {outcome, remedy}, refuse) {
    if (outcome === 'upheld' && remedy === null) refuse('remedy', 'grievance.problem.remedy')
    return {outcome}
  },
  paper: (at, {details: {outcome}, words: text}, {remedy}) => ({
    form: 'record',
    title: 'คำวินิจฉัยร้องทุกข์',
    ...stepBody(at, 'grievance-decided', {
      shipped: `
          ผู้ว่าราชการจังหวัดได้พิจารณาคำร้องทุกข์ตามมาตรา 122 และมาตรา 123 แห่ง${act} แล้ว ดังนี้
          {คำร้องทุกข์}
          {เหตุผล}
          จึงวินิจฉัยว่า {คำวินิจฉัย} {การเยียวยา}`,
      required: {
        คำร้องทุกข์: [factsOf(at)],
        เหตุผล: paragraphs(text),
        คำวินิจฉัย: thai(`grievance.outcome.${outcome}`),
        การเยียวยา: remedy ?? '',
      },
    }),
  }),
})
