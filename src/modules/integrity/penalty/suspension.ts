// The docket steps that suspend an official during a disciplinary case (s.101), review the suspension, and reinstate
// the official.
import {act} from '../acts.ts'
import {isSerious, leftOn} from '../branch/basis.ts'
import {ever, isUndecided, stateOf, type Whose} from '../docket/standing.ts'
import * as ask from '../step/ask.ts'
import {thai} from '../step/paper.ts'
import {type At, possible, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {isAfter, suspensionOf} from './course.ts'
import * as filing from './filing.ts'
import {numbersOn} from './numbers.ts'
import * as say from './wording.ts'

const own = {area: 'penalty', about: 'accused', by: 'edit', own: ['words']} as const

const isRunning = (now: Whose) => isUndecided(stateOf(now))
const verbOf = (removed: boolean | undefined) => (removed ? 'ออกจากราชการไว้ก่อน' : 'พักราชการ')
const titleOf = (removed: boolean | undefined) => `ให้${verbOf(removed)}`
const orderOf = ({removed, effect}: {removed?: boolean; effect?: filing.Order['effect']}) =>
  ({kind: removed ? 'remove-pending' : 'suspend', effect}) as const

/**
 * Builds the form question for the cause of a suspension. The value `criminal` covers both criminal grounds; it is
 * accepted from API clients and stored forms, but not offered for a new order.
 */
function causeAsk(at: At): ask.Ask<string> {
  const offered = [...(isSerious(at) ? ['serious'] : []), 'prosecuted', 'suspected']
  const accepted = ask.one(ask.worded('penalty.cause', [...offered, 'criminal']))
  return at.isCorrection ? accepted : {...accepted, widget: ask.one(ask.worded('penalty.cause', offered)).widget}
}

export const suspended = stepKind({
  ...own,
  kind: 'suspended',
  signed: true,
  handed: true,
  when: (now) => possible(isRunning(now) && !suspensionOf(now) && leftOn(now) === null),
  words: 'required',
  asks: (at) => ({
    how: ask.one(ask.worded('penalty.how', ['suspended', 'removed']), {first: 'suspended'}),
    cause: causeAsk(at),
    ground: ask.one(ask.worded('penalty.ground', ['disturbs', 'held', 'other'])),
    otherGround: ask.optionalText(500),
    effectiveOn: filing.effectiveOnAsk('penalty.suspended.effectiveOn'),
  }),
  details(_at, {how, ground, otherGround, effectiveOn}, refuse) {
    if (ground === 'other' && otherGround === null) refuse('otherGround', 'penalty.problem.otherGround')
    return {orderId: null, removed: how === 'removed', effect: {becomes: how, from: effectiveOn}}
  },
  problems: (at, {details, onDay}) =>
    filing.problemsOfEffect(at, onDay, orderOf(details), details.effect?.becomes ?? null),
  async paper(at, {details: {removed, effect}, words: text}, {cause, ground, otherGround}) {
    const why = ground === 'other' ? otherGround : thai(`penalty.ground.${ground}`)
    const {grievance} = await numbersOn(at, at.today)
    const wasNameless = at.proposedText?.includes(`จึง${titleOf(removed)}เพื่อรอฟังผล`)
    return {
      form: 'order',
      title: titleOf(removed),
      ...stepBody(at, 'suspended', {
        shipped: `
          ด้วย {ผู้ถูกสั่ง} {กรณี} ในเรื่องดังต่อไปนี้
          {ข้อเท็จจริง}
          และมีเหตุที่จะสั่ง คือ {เหตุที่สั่ง}
          ${say.byVirtueOf('มาตรา 101', [])} จึง{ข้อสั่งการ}เพื่อรอฟังผลการสอบสวนพิจารณาหรือผลแห่งคดี {วันที่มีผล}
          {สิทธิร้องทุกข์}`,
        required: {
          ผู้ถูกสั่ง: say.named(at),
          กรณี: thai(`penalty.cause.${cause}`),
          ข้อเท็จจริง: say.paragraphs(text),
          เหตุที่สั่ง: why ?? '',
          ข้อสั่งการ: wasNameless ? titleOf(removed) : `ให้ ${at.who?.name} ${verbOf(removed)}`,
          วันที่มีผล: effect ? filing.effectiveFromText(effect) : '',
          สิทธิร้องทุกข์: `ผู้ถูกสั่งมีสิทธิร้องทุกข์ได้ภายใน ${grievance} วัน นับแต่วันทราบคำสั่ง ตามมาตรา 122 แห่ง${act}`,
        },
      }),
    }
  },
  revert: filing.revert,
  async done(tx, at, step) {
    const payload = {subject: titleOf(step.details.removed), cites: `มาตรา 101 แห่ง${act}`}
    return {orderId: await filing.enter(tx, at, step, {...orderOf(step.details), ...payload})}
  },
})

/**
 * Returns true if the suspension no longer has a reason and must be ended. A suspension remains justified when the case
 * passes to another disciplinary authority.
 */
export function mustReturn(now: Whose): boolean {
  const review = ever(now, 'suspension-reviewed').at(-1)
  if (review?.details.stillNeeded === false && isAfter(review, suspensionOf(now))) return true
  return leftOn(now) !== null || (!isRunning(now) && !['to-send-on', 'handed-over'].includes(stateOf(now)))
}

export const suspensionReviewed = stepKind({
  ...own,
  kind: 'suspension-reviewed',
  when: (now) => possible(suspensionOf(now) && isRunning(now)),
  earliest: (now) => suspensionOf(now)?.onDay,
  words: 'required',
  files: 'optional',
  asks: () => ({need: ask.one(ask.worded('penalty.need', ['still', 'no-more']))}),
  details: (_at, {need}) => ({stillNeeded: need === 'still'}),
})

const suspensionClause = (at: At) =>
  at.proposedText?.includes(`"opening":"ตามที่ได้สั่ง${titleOf(suspensionOf(at)?.details.removed)}แก่ `)
    ? '{ข้อสั่งการเดิม}แก่ {ผู้ถูกสั่ง}'
    : ' {ผู้ถูกสั่ง} {ข้อสั่งการเดิม}'

/**
 * Returns the phrase that introduces the reason for a reinstatement. An order submitted by an earlier release keeps its
 * shorter phrase.
 */
const reasonLeadIn = ({proposedText}: At) => (proposedText?.includes(' นั้น บัดนี้"') ? 'บัดนี้' : 'บัดนี้ปรากฏข้อเท็จจริงดังต่อไปนี้')

export const broughtBack = stepKind({
  ...own,
  kind: 'brought-back',
  signed: true,
  handed: true,
  when: (now) => suspensionOf(now) !== undefined && (mustReturn(now) ? 'next' : 'possible'),
  words: 'required',
  asks: filing.returnAsks,
  async details(at, input) {
    const effect = await filing.releaseOf(at, input)
    return {backOn: effect.from ?? at.today, orderId: null, effect}
  },
  problems: (at, {details: {effect}, onDay}) =>
    filing.problemsOfEffect(at, onDay, {kind: 'bring-back', effect}, filing.afterwards(at)),
  paper: (at, {details: {effect}, words: text}) => ({
    form: 'order',
    title: effect ? filing.describeReturn(effect).subject : '',
    ...stepBody(at, 'brought-back', {
      shipped: `
          ตามที่ได้สั่งให้${suspensionClause(at)} นั้น ${reasonLeadIn(at)}
          {เหตุผล}
          ${say.byVirtueOf('มาตรา 101', [])} จึง{ข้อสั่งการ}`,
      required: {ผู้ถูกสั่ง: say.named(at), เหตุผล: say.paragraphs(text), ข้อสั่งการ: filing.returnText(at, effect) ?? ''},
      optional: {ข้อสั่งการเดิม: verbOf(suspensionOf(at)?.details.removed)},
    }),
  }),
  revert: filing.revert,
  async done(tx, at, step) {
    const {effect} = step.details
    if (!effect) return
    const orderId = await filing.enter(tx, at, step, {kind: 'bring-back', effect, ...filing.describeReturn(effect)})
    return {orderId, backOn: effect.from ?? step.onDay}
  },
})
